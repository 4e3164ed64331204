import { t } from "../i18n/messages.js";
import { focusChoice } from "./choice-focus.js";
import { ChosenLabels } from "./chosen-labels.js";
import { LabelList } from "./label-list.js";
import { option, question } from "./option.js";

/** The input for any number of labels. "None fits" is the empty set; with nothing checked there is no answer. */
export class LabelSetAnswer {
  static shape = "labels";
  static isJSON = true;
  static hasLabelList = true;

  static describe(project, answer) {
    return LabelSetAnswer.labelsIn(answer).join(", ") || t("answers.no-labels");
  }

  /** @returns {string[]} */
  static labelsIn(answer) {
    return JSON.parse(answer);
  }

  parts;
  missingMessage = t("answers.missing.labels");
  #list;
  #boxes;
  #none;
  #chosen;
  #onChange;

  constructor(project, { onChange }) {
    this.#onChange = onChange;
    this.#list = new LabelList(project.labels, {
      row: ({ label, ...item }) => option({ type: "checkbox", value: label, fullText: label, ...item }),
      descriptions: project.label_descriptions,
      onChoose: (label) => this.#toggle(this.#boxOf(label)),
    });
    this.#chosen = new ChosenLabels((label) => {
      this.#toggle(this.#boxOf(label));
      this.focus();
    });
    const code = this.#list.hasDigits ? "0" : null;
    const none = option({ type: "checkbox", value: "", text: t("answers.none-fits"), code });
    this.#boxes = [...this.#list.element.querySelectorAll("[type='checkbox']")];
    this.#none = none.control;
    for (const box of [...this.#boxes, this.#none]) box.addEventListener("change", () => this.#changed(box));
    this.parts = [question(project, t("answers.question.labels"), this.#list.element)];
    if (this.#list.isLong) {
      this.#chosen.element.append(none);
      this.parts.push(this.#chosen.element);
    } else this.#list.element.querySelector(".label-group").append(none);
  }

  get value() {
    if (this.#none.checked) return "[]";
    return this.#labels.length > 0 ? JSON.stringify(this.#labels.sort(byCodePoint)) : "";
  }

  show(task, value) {
    const labels = value === "" ? null : JSON.parse(value);
    for (const box of this.#boxes) box.checked = labels?.includes(box.value) ?? false;
    this.#none.checked = labels?.length === 0;
    this.#list.reset();
    this.#chosen.show(this.#labels);
  }

  focus() {
    if (this.#list.isLong) return this.#list.focus();
    focusChoice(this.#boxes.find((box) => box.checked) ?? this.#boxes[0] ?? this.#none);
  }

  press(digit) {
    if (digit !== "0" || !this.#list.hasDigits || this.#list.awaitsDigit) return this.#list.press(digit);
    this.#toggle(this.#none);
    return true;
  }

  get #labels() {
    return this.#boxes.filter((box) => box.checked).map((box) => box.value);
  }

  #boxOf(label) {
    return this.#boxes.find((box) => box.value === label);
  }

  #toggle(box) {
    box.checked = !box.checked;
    this.#changed(box);
  }

  #changed(box) {
    if (!this.#list.isLong) focusChoice(box);
    else if (box.matches(":focus:not(:focus-visible)") && matchMedia("(pointer: fine)").matches) this.#list.focus();
    if (box.checked) for (const other of box === this.#none ? this.#boxes : [this.#none]) other.checked = false;
    this.#chosen.show(this.#labels);
    this.#onChange();
  }
}

/** Compares by code point, which is the UTF-8 byte order in which an answer's labels are stored. */
export function byCodePoint(left, right) {
  const [a, b] = [Array.from(left), Array.from(right)];
  const mismatch = a.findIndex((character, index) => character !== b[index]);
  if (mismatch < 0) return a.length - b.length;
  return mismatch >= b.length ? 1 : a[mismatch].codePointAt(0) - b[mismatch].codePointAt(0);
}
