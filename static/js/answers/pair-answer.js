import { element, tightStack, uniqueID } from "../dom.js";
import { optionAt, withExcerpts } from "../fields/options.js";
import { fieldTitle } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { PAIR_LABELS, swapSides } from "./kinds.js";
import { question, segment } from "./option.js";
import { RadioGroup } from "./radio-group.js";

const SIDE_NAMES = { a: t("fields.first"), b: t("fields.second") };

/**
 * The input for a comparison: two texts side by side, and a choice between them.
 *
 * The texts are named by their position. For a swapped task the first is the imported `b`, but `value` always refers to the
 * imported `a` and `b`. A form shows the sides itself, as the options of a ranking.
 */
export class PairAnswer {
  static shape = "label";

  static describe(project, answer, { options }, { swapped }) {
    const position = ["a", "b"].indexOf(answer);
    if (position < 0) return PAIR_LABELS[answer] ?? answer;
    // Where the texts are not shown in some order, their positions say nothing.
    const plain = swapped === undefined ? fieldTitle(project.form, answer) : SIDE_NAMES[swapped ? swapSides(answer) : answer];
    return t("answers.form.better", { name: options ? optionAt(options, position).title : plain });
  }

  parts;
  missingMessage = t("answers.missing.pair");
  text = element("div", { class: "pair", tabindex: -1 });
  #project;
  #choices;
  #radios;
  #isSwapped = false;

  constructor(project, options) {
    const name = uniqueID("answer-choice");
    this.#project = project;
    this.#choices = Object.entries(PAIR_LABELS).map(([value, text], index) =>
      segment({ name, value, text, code: String(index + 1) }),
    );
    // On a reviewer's phone the texts stand one below the other, so each choice quotes from its own.
    for (const choice of this.#choices) choice.querySelector("bdi").after(element("span", { class: "side-start" }));
    const list = element("div", { class: "segments" }, this.#choices);
    this.#radios = new RadioGroup(list, options);
    this.parts = options.isInForm
      ? [question(project, t("answers.question.sides"), list)]
      : [this.text, question(project, t("answers.question.pair"), list)];
  }

  get dockedParts() {
    return this.parts.filter((part) => part !== this.text);
  }

  get value() {
    return this.#swapped(this.#radios.value);
  }

  show({ chunk, swapped, language, options }, value) {
    this.#isSwapped = options ? options[0]?.position === 1 : Boolean(swapped);
    const side = (name) =>
      tightStack(
        element("p", { class: "field-title", "data-field": this.#swapped(name) }, SIDE_NAMES[name]),
        said(chunk[this.#swapped(name)] ?? "", { language, tag: "p" }),
      );
    this.text.replaceChildren(side("a"), side("b"));
    const sides = options ?? withExcerpts([chunk.a, chunk.b].map((text, position) => ({ position, text: text ?? "" })));
    for (const choice of this.#choices) {
      const answer = this.#swapped(choice.control.value);
      const shown = optionAt(sides, ["a", "b"].indexOf(answer));
      const sentence = PairAnswer.describe(this.#project, answer, { options }, { swapped: Boolean(swapped) });
      const name = answer === "tie" ? t("answers.neither") : options ? shown.title : SIDE_NAMES[choice.control.value];
      choice.control.ariaLabel = sentence;
      choice.querySelector("bdi").textContent = name;
      choice.querySelector(".side-start").dataset.text = shown.text;
    }
    this.#radios.value = this.#swapped(value);
  }

  /** @param {string} answer */
  controlValue(answer) {
    return this.#swapped(answer);
  }

  focus() {
    this.#radios.focus();
  }

  press(digit) {
    const choice = Object.keys(PAIR_LABELS)[Number(digit) - 1];
    if (choice) this.#radios.choose(choice);
    return Boolean(choice);
  }

  #swapped(choice) {
    return this.#isSwapped ? swapSides(choice) : choice;
  }
}
