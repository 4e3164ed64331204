import { actionButton, byId, element, renderIfChanged } from "../../dom.js";
import { questionTitle } from "../../fields/values.js";
import { pageURL } from "../../frame/project-nav.js";
import { t } from "../../i18n/messages.js";
import { votedQuestions } from "../../tasks/questions.js";
import { select } from "../../ui/field.js";
import { openGroupHistory } from "../groups/group-history.js";
import { openGroupSearch } from "../groups/group-search.js";
import { readAddress } from "./address.js";
import { KINDS } from "./kinds.js";

/** @typedef {import("./source.js").Filter} Filter */

/** What a filter offers besides its items: menus above the list that narrow it, and buttons below it. */
export class ListTools {
  #page;
  #inbox;
  /** @type {Filter} */
  #filter = {};
  /** @type {string[] | null} the names of those who have answered, once they were asked for */
  #annotators = null;

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {import("../inbox.js").Inbox} inbox
   */
  constructor(page, inbox) {
    this.#page = page;
    this.#inbox = inbox;
  }

  /** @param {Filter} filter */
  show(filter) {
    this.#filter = filter;
    if (filter.kind === "contested" && this.#annotators === null) this.#loadAnnotators();
    renderIfChanged(byId("narrowing"), [filter, this.#annotators], () => this.#menus());
    renderIfChanged(byId("list-tools"), [filter.kind], () => this.#buttons());
  }

  async #loadAnnotators() {
    const { api, path } = this.#page;
    this.#annotators = [];
    // The list works without this menu, and reports a lost connection itself.
    const { annotators } = await api.get(`${path}/task-search/choices`).catch(() => ({ annotators: [] }));
    this.#annotators = annotators.map((/** @type {{name: string}} */ { name }) => name);
    this.show(this.#filter);
  }

  #menus() {
    const { project } = this.#page;
    const { kind, annotator } = this.#filter;
    if (kind === "contested") {
      const questions = votedQuestions(project).map((/** @type {any} */ each) => [each.name, questionTitle(project.form, each)]);
      const people = [...new Set([...(this.#annotators ?? []), annotator])].filter(Boolean).map((name) => [name, name]);
      return [
        questions.length > 1 && this.#menu("question", t("contested.question"), [["", t("tasks.any.question")], ...questions]),
        this.#menu("annotator", t("tasks.column.annotator"), [["", t("inbox.any-annotator")], ...people]),
      ];
    }
    const finished = kind && KINDS[kind].finished;
    const states = () => [["", t("inbox.state.waiting")], ["true", t(`inbox.state.${finished}`)]];
    return finished ? this.#menu("isFinished", t("inbox.state.title"), states()) : null;
  }

  /** @type {(name: "question" | "annotator" | "isFinished", label: string, options: any[]) => HTMLElement} */
  #menu(name, label, options) {
    const menu = Object.assign(select(name, options, String(this.#filter[name] || "")), { className: "pick", ariaLabel: label });
    // The address has the latest choice of another menu, even before the list has loaded and shown it.
    menu.addEventListener("change", () => this.#inbox.filterBy({ ...readAddress().filter, [name]: menu.value }));
    return menu;
  }

  #buttons() {
    const [page, inbox, quiet] = [this.#page, this.#inbox, "button quiet small"];
    if (this.#filter.kind === "spot_check") {
      return element("a", { class: quiet, href: `${pageURL(page.project, "quality")}#spot-checks` }, t("spot-checks.finish"));
    }
    return this.#filter.kind === "group" && [
      actionButton(quiet, t("groups.look"), () => openGroupSearch(page, inbox)),
      actionButton(quiet, t("groups.history"), () => openGroupHistory(page, inbox)),
    ];
  }
}
