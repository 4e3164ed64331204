import { kindOf } from "../answers/kinds.js";
import { shapeOf } from "../answers/shapes.js";
import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
import { saidInOneLine } from "../ui/said.js";
import { emptyState } from "../ui/status.js";
import { onPlainClick } from "../ui/plain-click.js";
import { taskSummary } from "./task-summary.js";

const PAGE_SIZE = 20;

/** The project's groups, and the form that searches for new ones. */
export class GroupList {
  #page;
  #navigate;
  #state = "";
  #next = null;
  /** Counts requests, so that a late response does not replace a newer one. */
  #requests = 0;

  /**
   * @param {ProjectPage} page
   * @param {(query: object) => Promise<void>} navigate
   */
  constructor(page, navigate) {
    this.#page = page;
    this.#navigate = navigate;
    // Recordings have no text to compare.
    if (shapeOf(page.project).isTyped) byId("basis").value = "answer";
    const { shape, hasTextPair } = kindOf(page.project);
    // These answers depend on the exact wording.
    if (hasTextPair || shape === "text" || shape === "spans") byId("by-meaning").remove();
    this.#updateSimilarityField();
    new Form(byId("search"), { submit: () => this.#search() });
    byId("basis").addEventListener("change", () => this.#updateSimilarityField());
    byId("more").addEventListener("click", () => this.#load(this.#next));
    for (const button of byId("state-filter").children) {
      button.addEventListener("click", () => navigate(button.value ? { state: button.value } : {}));
    }
  }

  /** @param {string} state "" for all groups */
  show(state) {
    this.#state = state;
    for (const button of byId("state-filter").children) button.setAttribute("aria-pressed", button.value === state);
    if (byId("overview").hidden) {
      byId("overview").hidden = false;
      byId("overview-title").focus();
    }
    return this.#load(null);
  }

  hide() {
    byId("overview").hidden = true;
  }

  /** The similarity threshold only applies to text. Other answers must be equal. */
  #updateSimilarityField() {
    byId("likeness-field").hidden = byId("basis").value !== "text" && !shapeOf(this.#page.project).isTyped;
  }

  async #search() {
    const { api, path, notice } = this.#page;
    const [basis, likeness] = [byId("basis").value, byId("likeness").value];
    const draft = { basis, ...(likeness === "meaning" ? { by_meaning: basis === "text" } : { likeness: +likeness }) };
    const { groups, compared, is_partial: isPartial } = await api.post(`${path}/groups`, draft);
    const found = t("groups.found", { count: groups.length, compared });
    notice.show(isPartial ? "warn" : "good", isPartial ? `${found} ${t("groups.partial")}` : found);
    await this.#load(null);
  }

  async #load(after) {
    const { api, path, notice } = this.#page;
    const state = this.#state;
    const query = new URLSearchParams({ limit: PAGE_SIZE, ...(state && { state }), ...(after && { after }) });
    const request = ++this.#requests;
    const page = await api.get(`${path}/groups?${query}`).catch((error) => notice.showError(error, () => this.#load(after)));
    if (!page || request !== this.#requests) return;
    this.#next = page.next;
    if (after === null) byId("groups").replaceChildren();
    byId("groups").append(...page.groups.map((summary) => this.#row(summary)));
    byId("more").hidden = page.next === null;
    byId("none").hidden = byId("groups").childElementCount > 0;
    byId("none").replaceChildren(emptyState(t("groups.none"), t(state ? "groups.none-filtered" : "groups.none-text")));
  }

  #row({ group, example, waiting }) {
    const { project, notice } = this.#page;
    const link = element(
      "a",
      { class: "group-row", href: pageURL(project, "groups", { group: group.id }) },
      saidInOneLine(taskSummary(example, group.basis, project)),
      element("span", { class: "muted number" }, t("groups.size", { count: group.tasks, waiting })),
      element("span", { class: `state ${group.state}` }, t(`groups.state.${group.state}`)),
    );
    onPlainClick(link, () => {
      notice.clear();
      this.#navigate({ group: group.id });
    });
    return element("li", {}, link);
  }
}
