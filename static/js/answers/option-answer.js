import { element } from "../dom.js";
import { optionAt, optionText } from "../fields/options.js";
import { t } from "../i18n/messages.js";
import { ChoiceAnswer } from "./choice-answer.js";
import { LabelSetAnswer } from "./label-set-answer.js";

/** @typedef {import("../fields/options.js").Option} Option */

/** The input for one or several of a task's own options. They become the labels of a new list for each task. */
export class OptionAnswer {
  static isJSON = true;

  /** @type {(project: any, answer: string, part: {options?: Option[]}) => string} */
  static describe(project, answer, { options = [] }) {
    const texts = [JSON.parse(answer)].flat().map((position) => optionText(optionAt(options, position)));
    return texts.sort().join("; ") || t("answers.options.none");
  }

  parts = [element("div", { class: "option-answer" })];
  missingMessage = t("answers.missing.option");
  #takesSeveral;
  #makeList;
  #list;
  /** @type {Map<string, number>} by label */
  #positions = new Map();

  /**
   * @param {any} project
   * @param {any} options
   */
  constructor(project, options) {
    this.#takesSeveral = project.kind === "multilabel";
    const List = this.#takesSeveral ? LabelSetAnswer : ChoiceAnswer;
    this.#makeList = () => new List({ ...project, labels: [...this.#positions.keys()] }, options);
    this.#list = this.#makeList();
  }

  get value() {
    const { value } = this.#list;
    if (value === "" || !this.#takesSeveral) return String(this.#positions.get(value) ?? "");
    const positions = LabelSetAnswer.labelsIn(value).map((label) => Number(this.#positions.get(label)));
    return JSON.stringify(positions.sort((a, b) => a - b));
  }

  /** @type {(task: {options: Option[]}, value: string) => void} */
  show(task, value) {
    this.#positions.clear();
    for (const option of task.options) {
      const text = optionText(option);
      // Two fields may have the same title and text.
      this.#positions.set(this.#positions.has(text) ? `${text} (${this.#positions.size + 1})` : text, option.position);
    }
    const chosen = [JSON.parse(value || "[]")].flat();
    const labels = [...this.#positions].filter(([, position]) => chosen.includes(position)).map(([label]) => label);
    this.#list = this.#makeList();
    this.#list.show(task, value && this.#takesSeveral ? JSON.stringify(labels) : (labels[0] ?? ""));
    this.parts[0].replaceChildren(...this.#list.parts);
  }

  /** @param {string | number} position */
  controlValue(position) {
    return position === "" ? "" : [...this.#positions].find(([, own]) => own === Number(position))?.[0];
  }

  focus() {
    this.#list.focus();
  }

  /** @param {string} digit */
  press(digit) {
    return this.#list.press(digit);
  }
}
