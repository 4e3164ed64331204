import { element } from "../dom.js";
import { t, tNodes } from "../i18n/messages.js";
import { SCROLLING_KEYS } from "../keys/actions.js";
import { isComposing, keyLabel, keyOf } from "../keys/key-names.js";
import { addSideTabs } from "./side-tabs.js";

/** Beneath the task, these would leave too little room for it, or push the options up as they grow. */
const TALL_INPUTS =
  ".label-list.long, .label-tree, .option-answer, [data-option], .form-slot:not(.comment) .written, .form-questions.grows";
const MAX_QUESTIONS_BENEATH = 7;

/** The two panes of the labeling screen: the task, which scrolls, and the questions, which stay in view. */
export class Dock {
  reading = element("div", { class: "reading", tabindex: 0, role: "region", "aria-label": t("fields.all") });
  questions = element("div", { class: "dock", "data-stays-in-view": true });
  #content = element("div", { class: "reading-content" });

  constructor() {
    const key = element("kbd", {}, keyLabel("Space"));
    const hint = element("p", { class: "caption digits-hint scroll-hint", hidden: true }, tNodes("desk.scrolls", { key }));
    this.reading.append(hint, this.#content);
    const observer = new ResizeObserver(() => (hint.hidden = !this.#overflows));
    for (const each of [this.reading, this.#content]) observer.observe(each);
    this.questions.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => this.#scroll(event));
  }

  /** @type {(parts: HTMLElement[], questions: HTMLElement[]) => void} the questions are taken out of the parts */
  fill(parts, questions) {
    this.#content.replaceChildren(...parts);
    this.questions.prepend(...questions);
  }

  /** Fits the panes to the task that was just put into them. */
  arrange() {
    const isCrowded = this.questions.querySelectorAll(".form-slot:not(.about-call)").length > MAX_QUESTIONS_BENEATH;
    this.questions.classList.toggle("beside", isCrowded || this.questions.querySelector(TALL_INPUTS) !== null);
    for (const sides of this.reading.querySelectorAll(".sides, .pair")) addSideTabs(sides);
  }

  get #overflows() {
    return this.reading.scrollHeight > this.reading.clientHeight;
  }

  /**
   * Scrolls the task for a key that the focused control has no use for, such as Space in an empty field.
   *
   * @param {KeyboardEvent} event
   */
  #scroll(event) {
    const target = /** @type {HTMLInputElement} */ (event.target);
    const share = /** @type {Record<string, number>} */ (SCROLLING_KEYS)[keyOf(event) ?? ""];
    if (!share || event.defaultPrevented || isComposing(event) || !this.#overflows) return;
    const isField = target.matches("textarea, .input");
    const isNeeded = isField ? target.value !== "" : target.matches("input, button, summary");
    const plays = event.key === " " && this.reading.querySelector("audio") !== null;
    if (plays || (isNeeded && !event.key.startsWith("Page"))) return;
    event.preventDefault();
    this.reading.scrollBy({ top: share * this.reading.clientHeight });
  }
}
