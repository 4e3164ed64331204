import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { select } from "../ui/field.js";
import {
  conditionTitle, describeTest, elementOf, likelyCondition, mainFilter, parseCondition, spellCondition, testsFor,
} from "./conditions.js";

/**
 * @typedef {import("./conditions.js").Condition} Condition
 * @typedef {import("./conditions.js").Filter} Filter
 * @typedef {{conditions: Condition[], judge: string | null}} Selection `judge` stands in where people gave no label
 */

/** "Which rows?": conditions on the labels, and whether a judge's verdicts count as labels. */
export class RowsStep {
  #project;
  #onChange;
  #useJudge = /** @type {HTMLInputElement} */ (byId("use-judge"));
  /** @type {Filter[]} */
  #filters = [];
  /** @type {string[]} */
  #models = [];
  /**
   * A chat model learns from the good chats alone, but a grader must see every answer, so each has its own selection.
   *
   * @type {Map<boolean, Selection>} by whether the rows are the chats themselves
   */
  #selections = new Map();
  /** @type {Selection} */
  #current = { conditions: [], judge: null };
  /** The key of the selection that was shown last. */
  #isForChats = false;

  /**
   * @param {import("../tasks/questions.js").Project} project
   * @param {() => void} onChange called when the user has changed the selection
   */
  constructor(project, onChange) {
    this.#project = project;
    this.#onChange = onChange;
    byId("add-condition").addEventListener("click", () => this.#add());
    this.#useJudge.addEventListener("change", () => this.#chooseJudge(this.#useJudge.checked ? this.#models[0] : null));
  }

  /** The conditions, in the order in which the server lists them. */
  get keep() {
    return [...new Set(this.#current.conditions.map(spellCondition))].sort();
  }

  get judge() {
    return this.#current.judge;
  }

  /** Whether a judge's verdicts could stand in for the missing labels, but do not. */
  get mayAddJudge() {
    return !byId("rows-step").hidden && this.#models.length > 0 && this.judge === null;
  }

  addJudge() {
    this.#chooseJudge(this.#models[0]);
    this.#useJudge.focus();
  }

  /** @type {(isForChats: boolean, keep: string[], judge: string | null) => void} */
  preselect(isForChats, keep, judge) {
    this.#isForChats = isForChats;
    this.#selections.set(isForChats, { conditions: keep.map(parseCondition), judge });
  }

  /**
   * @param {{filters: Filter[], models: string[]}} options the project's export options
   * @param {import("./format-step.js").Choice} choice
   * @param {boolean} isEarlier whether the rows are those of a version, whose verdicts are frozen
   */
  show({ filters, models }, { request, isForChats, isFormat, teachesVerdict }, isEarlier) {
    this.#filters = filters;
    this.#models = models;
    const isShown = request !== null && filters.length > 0;
    // A format such as Parquet says nothing about the rows, so it keeps those that were chosen.
    if (isShown && (isForChats || teachesVerdict || !isFormat)) this.#isForChats = isForChats;
    byId("rows-step").hidden = !isShown;
    this.#current = isShown ? this.#selection(this.#isForChats) : { conditions: [], judge: null };
    const { conditions, judge } = this.#current;
    renderIfChanged(byId("conditions"), [conditions, filters, isForChats], () =>
      conditions.length === 0 ? element("p", { class: "muted" }, t("export.keep.none")) : conditions.map((_, index) => this.#row(index)));
    byId("judge-choice").hidden = isEarlier || (models.length === 0 && judge === null);
    this.#useJudge.checked = judge !== null;
    renderIfChanged(byId("judge-name"), [models, judge], () => judge !== null && models.join() !== judge &&
      picker(t("export.keep.judge-name"), models, judge, modelTitle, (name) => this.#chooseJudge(name)));
  }

  /** @param {boolean} isForChats */
  #selection(isForChats) {
    const conditions = isForChats ? [likelyCondition(this.#project, mainFilter(this.#project, this.#filters))] : [];
    const selection = this.#selections.get(isForChats) ?? { conditions, judge: null };
    this.#selections.set(isForChats, selection);
    return selection;
  }

  /** @param {number} index */
  #row(index) {
    const project = this.#project;
    const { question, test } = this.#current.conditions[index];
    const number = index + 1;
    const filterOf = (/** @type {string} */ name) => this.#filters.find((each) => each.question === name);
    const filter = filterOf(question);
    const questions = picker(
      t("export.keep.question", { number }), this.#filters.map((each) => each.question), question,
      (name) => conditionTitle(project, name),
      (name) => this.#replace(index, likelyCondition(project, /** @type {Filter} */ (filterOf(name)))),
    );
    const tests = picker(
      t("export.keep.answer", { number }), filter ? testsFor(project, filter) : [], test,
      (each) => describeTest(project, { question, test: each }),
      (each) => this.#replace(index, { question, test: each }),
    );
    const remove = actionButton("button icon quiet small", "×", () => this.#remove(index), {
      "aria-label": t("export.keep.remove", { number }),
    });
    const opening = t(index === 0 ? "export.keep.where" : "export.keep.and");
    const part = elementOf(project, question);
    const scope = part && word(`${t(`export.keep.every.${part}`)}${t("export.keep.or-none")}`);
    return element("div", { class: "row condition" }, word(opening), questions, word(t("export.keep.is")), tests, scope, remove);
  }

  #add() {
    const { conditions } = this.#current;
    const unused = this.#filters.filter(({ question }) => !conditions.some((each) => each.question === question));
    conditions.push(likelyCondition(this.#project, mainFilter(this.#project, unused.length > 0 ? unused : this.#filters)));
    this.#onChange();
    byId("conditions").lastElementChild?.querySelector("select")?.focus();
  }

  /** @type {(index: number, condition: Condition) => void} */
  #replace(index, condition) {
    this.#current.conditions[index] = condition;
    this.#onChange();
  }

  /** @param {number} index */
  #remove(index) {
    this.#current.conditions.splice(index, 1);
    this.#onChange();
    byId("add-condition").focus();
  }

  /** @param {string | null} name */
  #chooseJudge(name) {
    this.#current.judge = name;
    this.#onChange();
  }
}

/** @param {string} text */
function word(text) {
  return element("span", {}, text);
}

/**
 * A list to choose from. A chosen value that is not offered, such as one from a link, is listed too.
 *
 * @param {string} label
 * @param {string[]} offered
 * @param {string} chosen
 * @param {(value: string) => string} describe
 * @param {(value: string) => void} onChange
 */
function picker(label, offered, chosen, describe, onChange) {
  const values = offered.includes(chosen) ? offered : [...offered, chosen];
  const list = /** @type {HTMLSelectElement} */ (select("", values.map((value) => [value, describe(value)]), chosen));
  list.className = "input small";
  list.ariaLabel = label;
  list.addEventListener("change", () => onChange(list.value));
  return list;
}
