import { byId, element, renderIfChanged, stack } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { gradedQuestions, holdsChats } from "../judge/subject.js";
import { protocolsOf } from "../protocols.js";
import { builtInPanel } from "./built-in-panel.js";
import { filePanel } from "./file-panel.js";
import { judgePanel } from "./judge-panel.js";

/**
 * @typedef {"built-in" | "judge" | "file" | "suggestions"} Way
 *
 * @typedef {object} Situation
 * @property {any} classifierStatus the response of `GET …/classifier`
 * @property {any} sampleStatus that of `GET …/sample`
 * @property {boolean} isConnected whether the project has a model on a server
 * @property {import("../takeover.js").TaskCounts} counts
 *
 * @typedef {{element: HTMLElement, show?: (situation: Situation) => void}} Panel
 *
 * @typedef {object} Actions
 * @property {import("../actions.js").ModelActions} model
 * @property {import("../judge/judge-actions.js").JudgeActions} judge
 * @property {import("../learning-view.js").Change} change
 */

/** The choice of a model. Beside the options stands what the chosen one needs. */
export class ModelChooser {
  #page;
  #actions;
  #options = element("div");
  #panel = element("div");
  /** @type {Map<Way, Panel>} a panel is kept, with what was typed in it */
  #panels = new Map();
  /** @type {Way | null} */
  #chosen = null;

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {Actions} actions
   */
  constructor(page, actions) {
    this.#page = page;
    this.#actions = actions;
    byId("connect").append(this.#options, this.#panel);
  }

  /** @type {(situation: Situation) => Way[]} those that the project can still take */
  waysIn({ classifierStatus: { classifier, questions }, isConnected }) {
    const { project } = this.#page;
    const isGraded = gradedQuestions(project).length > 0;
    const applies = {
      "built-in": classifier === null && questions.length > 0,
      judge: !isConnected && isGraded && protocolsOf(project).includes("chat"),
      file: isGraded,
      suggestions: !isConnected,
    };
    return /** @type {Way[]} */ (Object.keys(applies)).filter((way) => applies[way]);
  }

  /** @param {Situation} situation */
  show(situation) {
    const ways = this.waysIn(situation);
    for (const way of this.#panels.keys()) if (!ways.includes(way)) this.#panels.delete(way);
    const usual = holdsChats(this.#page.project.form) && ways.includes("judge") ? "judge" : ways[0];
    const chosen = ways.find((way) => way === this.#chosen) ?? usual;
    byId("connect").hidden = ways.length === 0;
    this.#options.hidden = ways.length < 2;
    renderIfChanged(this.#options, ways, () => this.#optionList(ways, chosen));
    this.#options.onchange = (/** @type {any} */ { target }) => {
      this.#chosen = target.value;
      this.show(situation);
    };
    if (ways.length === 0) return this.#panel.replaceChildren();
    const panel = this.#panels.get(chosen) ?? this.#build(chosen);
    this.#panels.set(chosen, panel);
    panel.show?.(situation);
    if (panel.element.parentNode !== this.#panel) this.#panel.replaceChildren(panel.element);
  }

  /** @type {(ways: Way[], chosen: Way) => HTMLElement} */
  #optionList(ways, chosen) {
    const options = ways.map((way) => element(
      "label",
      { class: "option" },
      element("input", { type: "radio", name: "way", value: way, checked: way === chosen }),
      element("b", {}, t(`choice.${way}`)),
      element("span", { class: "caption" }, t(`choice.${way}.needs`)),
      element("small", {}, t(`choice.${way}.text`)),
    ));
    const group = element("div", { class: "options", role: "radiogroup", "aria-labelledby": "choice-title" }, options);
    return stack(element("h2", { id: "choice-title" }, t("choice.title")), group);
  }

  /** @type {(way: Way) => Panel} */
  #build(way) {
    const { model, judge, change } = this.#actions;
    switch (way) {
      case "built-in": return builtInPanel(change);
      case "judge": return judgePanel(this.#page, judge);
      case "file": return filePanel(this.#page, judge);
      default: return { element: stack(element("h2", {}, t("model.connect-title")), model.connectForm()) };
    }
  }
}
