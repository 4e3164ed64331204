import { returnAnswer } from "../annotate/return-answer.js";
import { digitHint } from "../answers/option.js";
import { answerText, shapeOf } from "../answers/shapes.js";
import { actionButton, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindDigits } from "../keys/keys.js";
import { answerGroups, groupAnswers } from "./answer-groups.js";
import { disputedParts } from "./disputed-parts.js";

const SHOWS_NAMES = "quorum.review.shows-names";

/** The answers to the task that an expert is looking at. Names are hidden until asked for, so that they sway nobody. */
export class AnswerPanel {
  #api;
  #project;
  #onChoose;
  #onReturn;
  #takesDigits;
  #isRepeated;
  #heading = element("h2");
  #list = element("div");
  #showsNames = element("input", { type: "checkbox", checked: localStorage.getItem(SHOWS_NAMES) !== null });
  #task = null;
  #reference = "";

  /**
   * @param {object} options
   * @param {(answer: string) => void} options.onChoose
   * @param {() => void} options.onReturn called when an answer has gone back to its author
   * @param {boolean} [options.isRepeated] the input lists the answers that count, so this only has to add the rest
   */
  constructor(container, { api, project, onChoose, onReturn, isRepeated = false }) {
    this.#isRepeated = isRepeated;
    this.#api = api;
    this.#project = project;
    this.#onChoose = onChoose;
    this.#onReturn = onReturn;
    // The inputs for other shapes show digits on their own choices.
    this.#takesDigits = Boolean(shapeOf(project).isTyped);
    if (this.#takesDigits) bindDigits(this.#list, (digit) => this.#press(digit));
    this.#showsNames.addEventListener("change", () => {
      if (this.#showsNames.checked) localStorage.setItem(SHOWS_NAMES, "");
      else localStorage.removeItem(SHOWS_NAMES);
      this.#render();
    });
    const toggle = element("label", { class: "check push note" }, this.#showsNames, t("review.show-names"));
    container.classList.add("answer-panel");
    container.replaceChildren(flexRow(this.#heading, toggle), this.#list);
  }

  /** @param {string} reference the answer against which differences are marked, or "" to compare all with each other */
  show(task, reference) {
    this.#task = task;
    this.#reference = reference;
    const count = task.annotations.length;
    this.#heading.textContent = t("review.answer-count", { count, different: groupAnswers(task.annotations).length });
    this.#render();
  }

  #press(digit) {
    const group = groupAnswers(this.#task.annotations)[digit - 1];
    if (group) this.#onChoose(group.answer);
    return group !== undefined;
  }

  #render() {
    const addsDetail = this.#showsNames.checked || this.#task.annotations.some((each) => each.set_aside);
    this.#list.hidden = this.#isRepeated && !addsDetail;
    const hint = (index) => this.#takesDigits && digitHint(index);
    this.#list.replaceChildren(
      answerGroups(this.#project, this.#task, {
        describe: answerText,
        showNames: this.#showsNames.checked,
        actions: (annotation) => this.#returnButton(annotation),
        reference: this.#reference,
        onChoose: this.#onChoose,
        hint,
      }),
      disputedParts(this.#project, this.#task.details, this.#task.chunk) ?? "",
    );
  }

  #returnButton(annotation) {
    const click = async () => (await returnAnswer(this.#api, this.#project, annotation)) && this.#onReturn();
    const name = t("review.return-to", { name: annotation.annotator });
    return actionButton("button quiet small", t("review.return"), click, { title: name });
  }
}
