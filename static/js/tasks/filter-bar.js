import { questionAsProject } from "../answers/forms.js";
import { kindOf, labelChoices } from "../answers/kinds.js";
import { shapeOf } from "../answers/shapes.js";
import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { taskState } from "../ui/status.js";
import { furtherConditions } from "./conditions.js";
import { openFilterDialog } from "./filter-dialog.js";
import { splitLabel, questionTitle, votedQuestions } from "./questions.js";
import { openViewDialog } from "./view-dialog.js";

const STATES = ["settled", "open", "contested", "discarded"];
const TYPING_PAUSE_MS = 250;

/** The number of matches in a state, or in all if it is "". null while they are not counted. */
export function matchCount(counts, state) {
  return counts && (state === "" ? STATES : [state]).reduce((sum, each) => sum + (counts[each] ?? 0), 0);
}

/** The search field, the facets, the pickers, and a chip for each further condition. */
export class FilterBar {
  /** What the project's tasks can be filtered by. */
  choices = { columns: [], sources: [], annotators: [], models: [] };
  #page;
  #address;
  #search = byId("search");
  #typingTimer = 0;

  constructor(page, address) {
    this.#page = page;
    this.#address = address;
    byId("facets").append(...["", ...STATES].map((state) => this.#facet(state)));
    this.#search.addEventListener("input", (event) => this.#searchSoon(event.isComposing ? null : TYPING_PAUSE_MS));
    this.#search.addEventListener("compositionend", () => this.#searchSoon(TYPING_PAUSE_MS));
    this.#search.addEventListener("keydown", (event) => {
      if (event.key === "Enter" && !event.isComposing) this.#searchSoon(0);
    });
    addEventListener("popstate", () => (this.#search.value = address.get("q")));
  }

  async loadChoices() {
    this.choices = await this.#page.api.get(`${this.#page.path}/task-search/choices`);
    this.#showPicks();
    this.#showChips();
  }

  /** @param {object | null} counts the matches by state */
  show(counts) {
    if (document.activeElement !== this.#search) this.#search.value = this.#address.get("q");
    for (const facet of byId("facets").children) {
      const count = matchCount(counts, facet.value);
      facet.ariaPressed = String(facet.value === this.#address.get("state"));
      // The old number keeps its place until the new one arrives, so that nothing moves.
      facet.classList.toggle("counting", count === null);
      if (count !== null) facet.firstChild.textContent = formatCount(count);
    }
    this.#showPicks();
    this.#showChips();
  }

  #showChips() {
    const chips = furtherConditions(this.#address.filter, this.choices.annotators);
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

  #facet(state) {
    const content = [element("b", {}, "\u00a0"), " ", state === "" ? t("tasks.all") : taskState(state)];
    return actionButton("facet", content, () => this.#address.change({ state }), { value: state });
  }

  /** Those of a form have names such as "safe/yes". */
  #labels(project = this.#page.project) {
    if (shapeOf(project).hasQuestions) {
      return votedQuestions(project).flatMap((question) =>
        this.#labels(questionAsProject(project, question)).map(({ id, name }) => ({
          id: `${question.name}/${id}`,
          name: t("versions.named-value", { name: questionTitle(project, question.name), value: name }),
        })),
      );
    }
    const { lowest = 1, highest = 0 } = project.scale ?? {};
    const ratings = Array.from({ length: highest - lowest + 1 }, (_, index) => String(lowest + index));
    return [...labelChoices(project), ...ratings].map((id) => ({ id, name: kindOf(project).fixedLabels?.[id] ?? id }));
  }

  #showPicks() {
    const picks = { label: this.#labels(), source: this.choices.sources, annotator: this.choices.annotators };
    const values = Object.keys(picks).map((name) => this.#picked(name));
    const button = (key, open) => actionButton("button quiet", t(key), open, { "aria-label": t(key) });
    renderIfChanged(byId("picks"), [picks, values], () => [
      ...Object.entries(picks).flatMap(([name, options]) => this.#pick(name, options)),
      button("tasks.filter.open", () => openFilterDialog(this.#address, this.choices)),
      button("tasks.view.open", () => openViewDialog(this.#page.project, this.#address, this.choices)),
    ]);
  }

  #picked(name) {
    const [value, question] = [this.#address.get(name), this.#address.get("question")];
    return name === "label" && value && question ? `${question}/${value}` : value;
  }

  #pick(name, options) {
    const value = this.#picked(name);
    const isQualified = name === "label" && shapeOf(this.#page.project).hasQuestions;
    // An address may name something that is not offered, such as a label that was renamed.
    const isOffered = value === "" || options.some(({ id }) => String(id) === value);
    if (!isOffered) options = [...options, { id: value, name: value }];
    if (options.length === 0) return [];
    const change = ({ target }) =>
      this.#address.change(isQualified ? splitLabel(target.value) : { [name]: target.value });
    return element(
      "select",
      { class: value === "" ? "pick" : "pick chosen", "aria-label": t(`tasks.column.${name}`), on: { change } },
      element("option", { value: "" }, t(`tasks.any.${name}`)),
      options.map(({ id, name }) => element("option", { value: id, selected: String(id) === value }, name)),
    );
  }

  #chip({ text, removal }) {
    const remove = () => {
      this.#address.change(removal);
      this.#search.focus();
    };
    return actionButton("button small chip", text, remove, { "aria-label": t("tasks.chip.remove", { text }) });
  }
}
