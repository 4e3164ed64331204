import { element, uniqueID } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { question, segment } from "./option.js";
import { RadioGroup } from "./radio-group.js";

/** The input for a rating on the project's scale. A digit chooses that number, and 0 is 10 on a scale without 0. */
export class RatingAnswer {
  static shape = "number";
  static isJSON = true;

  parts;
  missingMessage = t("answers.missing.rating");
  #points;
  #radios;

  constructor(project, options) {
    const { lowest, highest } = project.scale;
    const ends = { [lowest]: project.scale_ends?.lowest, [highest]: project.scale_ends?.highest };
    const name = uniqueID("answer-choice");
    this.#points = Array.from({ length: highest - lowest + 1 }, (_, index) => lowest + index);
    const choices = this.#points.map((point) => {
      const code = point === 10 && lowest > 0 ? "0" : null;
      const text = formatCount(point);
      return segment({ name, value: String(point), text, code, description: ends[point] });
    });
    const list = element("div", { class: "segments points" }, choices);
    this.#radios = new RadioGroup(list, options);
    this.parts = [question(project, t("answers.question.rating", { lowest, highest }), list)];
    const described = [lowest, highest].filter((point) => ends[point]);
    const meanings = described.map((point) => t("answers.scale-end", { point, meaning: ends[point] }));
    this.parts[0].querySelector("legend").append(element("small", { "aria-hidden": "true" }, meanings.join(" · ")));
  }

  get value() {
    return this.#radios.value;
  }

  show(task, value) {
    this.#radios.value = value;
  }

  focus() {
    this.#radios.focus();
  }

  press(digit) {
    const point = (digit === "0" ? [0, 10] : [Number(digit)]).find((each) => this.#points.includes(each));
    if (point !== undefined) this.#radios.choose(String(point));
    return point !== undefined;
  }
}
