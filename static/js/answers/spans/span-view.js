import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { colorAt, question } from "../option.js";
import { spanKey } from "./ranges.js";

/**
 * @typedef {import("./ranges.js").Span} Span
 * @typedef {import("./ranges.js").TextRange} TextRange
 *
 * @typedef {object} State
 * @property {Span[] | null} answer
 * @property {TextRange | null} selection
 * @property {Span | undefined} subject the selected span, or without a selection the latest one
 * @property {Span[]} repeats the other occurrences of the subject
 * @property {string | null} picked the label that the mouse gives to all it selects
 * @property {boolean} canUnmark whether 0 is about some words, rather than the whole text
 * @property {Span[]} replaced those of the same label whose place the subject has just taken
 * @property {boolean} lacksWords whether a label has just been chosen for no words
 */

export const isTouchOnly = () => matchMedia("(hover: none) and (pointer: coarse)").matches;

/** Shows the state of a `SpanAnswer`: the question with its text, and the tools. */
export class SpanView {
  element;
  #hint = element("p", { class: "caption span-hint" });
  #status = element("p", { class: "visually-hidden", role: "status" });
  #labels;
  #text;
  #tools;
  #review;

  /**
   * @param {any} project
   * @param {import("./marked-text.js").MarkedText} text
   * @param {import("./span-tools.js").SpanTools} tools
   * @param {import("./span-review.js").SpanReview} review
   */
  constructor(project, text, tools, review) {
    this.#labels = project.labels;
    this.#text = text;
    this.#tools = tools;
    this.#review = review;
    const none = tools.isNoneApart && tools.noneRow;
    this.element = question(project, t("answers.question.spans"), text.frame, none, this.#status);
    this.element.classList.add("span-question");
    this.element.querySelector("legend").after(this.#hint);
    text.onLayout = () => (tools.isInText = Boolean(this.currentDispute?.matches(":not(.flowing)")));
  }

  /** @returns {Element | null} */
  get currentDispute() {
    return this.#text.element.querySelector(".span-dispute.current");
  }

  /** @param {string} message for screen readers */
  announce(message) {
    this.#status.textContent = message;
  }

  /** @param {TextRange & {label?: string}} span */
  describe({ label, ...range }) {
    const text = this.#text.units.slice(range);
    return label ? t("answers.span", { text, label }) : t("answers.spans.marked", { text });
  }

  /** @param {Span[]} spans */
  describeReplaced(spans) {
    return t("answers.spans.replaced", { text: spans.map((span) => this.#text.units.slice(span)).join(" … ") });
  }

  /**
   * Returns what is drawn as one thing, and so is selected as a whole.
   *
   * @type {(state: State) => TextRange[]}
   */
  draw(state) {
    const { answer, selection, subject, repeats } = state;
    const spans = (answer ?? []).filter((span) => !this.#review.isInDispute(span));
    const outvoted = this.#review.outvoted(answer ?? []);
    const chosen = selection && subject;
    this.#text.draw({
      tints: [
        ...spans.map((span) => ({ ...span, className: `tagged ${this.#colorOf(span)}`, isMark: true })),
        ...repeats.map((span) => ({ ...span, className: `again ${this.#colorOf(span)}` })),
        ...(selection ? [{ ...selection, className: chosen ? "chosen" : "selected" }] : []),
      ],
      notes: [
        ...spans.map((span) => this.#note(span, "", this.describe(span))),
        ...outvoted.map((span) => this.#note(span, "outvoted", t("answers.spans.outvoted", { span: this.describe(span) }))),
      ],
      chosen: chosen ? spanKey(chosen) : "",
      insets: this.#review.insets(spans, selection),
    });
    this.drawTools(state);
    return [...spans, ...this.#review.cursor.open, ...outvoted];
  }

  /** @param {State} state */
  drawTools({ answer, selection, subject, repeats, picked, canUnmark, replaced, lacksWords }) {
    const range = selection ?? subject;
    const otherEnd = selection && this.#text.units.otherEnd(selection);
    const about = range && {
      words: this.#text.units.slice(range), isSelected: selection !== null, isSpan: Boolean(subject), others: repeats.length,
      replaced: replaced.length > 0 ? this.describeReplaced(replaced) : "",
      hasPossessive: otherEnd ? otherEnd < range.end : null,
    };
    const place = this.#review.placeFor(selection);
    const isNone = canUnmark ? null : answer?.length === 0;
    const outvoted = this.#review.lost(answer ?? []).length;
    this.#tools.show({ subject: about ?? null, isNone, canUnmark, lacksWords, outvoted });
    this.#tools.element.classList.toggle("picking", !(selection && subject));
    this.#tools.showProposals(this.#review.rows(place), this.#review.position(place));
    this.#tools.palette.pressed = (selection && subject?.label) ?? (isTouchOnly() ? null : picked);
    this.#hint.textContent = this.#hintFor(picked);
  }

  /** @param {Span} span */
  #colorOf({ label }) {
    return `color-${colorAt(this.#labels.indexOf(label))}`;
  }

  /** @type {(span: Span, className: string, description: string) => import("./mark-layer.js").Note} */
  #note(span, className, description) {
    return { ...span, className: `${this.#colorOf(span)} ${className}`, description, votes: this.#review.votesOn(span) };
  }

  /** @param {string | null} picked */
  #hintFor(picked) {
    if (isTouchOnly()) return this.#review.hasVotes ? "" : t("answers.spans.hint-touch");
    if (picked !== null) return t("answers.spans.picked", { label: picked });
    if (this.#review.hasVotes) return "";
    return this.#tools.palette.list.isLong ? t("answers.spans.hint-search") : t("answers.spans.hint");
  }
}
