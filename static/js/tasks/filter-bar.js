import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { furtherConditions } from "./conditions.js";
import { openFilterDialog } from "./filter-dialog.js";
import { picksOf } from "./picks.js";

const STATES = ["settled", "open", "contested", "discarded"];
const TYPING_PAUSE_MS = 250;

/** The number of matches in a state, or in all if it is "". null while they are not counted. */
export function matchCount(counts, state) {
  return counts && (state === "" ? STATES : [state]).reduce((sum, each) => sum + (counts[each] ?? 0), 0);
}

/** The choice of a state, the search field, and a chip for each further condition. */
export class FilterBar {
  /** What the project's tasks can be filtered by. */
  choices = { columns: [], sources: [], annotators: [], models: [], column_names: {} };
  #page;
  #address;
  #search = byId("search");
  #typingTimer = 0;
  #loading = null;

  constructor(page, address) {
    this.#page = page;
    this.#address = address;
    byId("state").append(...["", ...STATES].map((value) => element("option", { value })));
    byId("state").addEventListener("change", ({ target }) => address.change({ state: target.value }));
    byId("filter").addEventListener("click", () => page.notice.attempt(async () => {
      await this.#loading;
      openFilterDialog(address, this.choices, this.#picks, page.project.form);
    }));
    this.#search.addEventListener("input", (event) => this.#searchSoon(event.isComposing ? null : TYPING_PAUSE_MS));
    this.#search.addEventListener("compositionend", () => this.#searchSoon(TYPING_PAUSE_MS));
    this.#search.addEventListener("keydown", (event) => {
      if (event.key === "Enter" && !event.isComposing) this.#searchSoon(0);
    });
    addEventListener("popstate", () => (this.#search.value = address.get("q")));
  }

  async loadChoices() {
    this.#loading = this.#page.api.get(`${this.#page.path}/task-search/choices`);
    this.choices = await this.#loading;
    this.#showChips();
  }

  /** @param {object | null} counts the matches by state */
  show(counts) {
    if (document.activeElement !== this.#search) this.#search.value = this.#address.get("q");
    for (const option of byId("state").options) {
      const count = matchCount(counts, option.value);
      const name = option.value === "" ? t("tasks.all") : t(`state.${option.value}`);
      option.textContent = count === null || (count === 0 && option.value === "") ? name : t(`tasks.in-state.${option.value || "all"}`, { count });
    }
    byId("state").value = this.#address.get("state");
    this.#showChips();
  }

  get #picks() {
    return picksOf(this.#page.project, this.#address, this.choices);
  }

  #showChips() {
    const picked = this.#picks.filter(({ value }) => value !== "").map(({ name, value, options, change }) => ({
      text: t("versions.named-value", { name: t(`tasks.column.${name}`), value: new Map(options).get(value) }),
      removal: change(""),
    }));
    const chips = [...picked, ...furtherConditions(this.#address.filter, this.choices.annotators)];
    renderIfChanged(byId("chips"), chips, () => chips.map((chip) => this.#chip(chip)));
  }

  /** Refining a search replaces its step in the history. `delay` null waits for the end of a composition. */
  #searchSoon(delay) {
    clearTimeout(this.#typingTimer);
    const run = () => {
      const q = this.#search.value.trim();
      const previous = this.#address.get("q");
      if (q !== previous) this.#address.change({ q }, { replace: q !== "" && previous !== "" });
    };
    if (delay !== null) this.#typingTimer = setTimeout(run, delay);
  }

  #chip({ text, removal }) {
    const remove = () => {
      this.#address.change(removal);
      this.#search.focus();
    };
    return actionButton("button small chip", text, remove, { "aria-label": t("tasks.chip.remove", { text }) });
  }
}
