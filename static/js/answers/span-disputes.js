import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { voteCount } from "../review/vote-count.js";
import { said } from "../ui/said.js";

/** @typedef {{start: number, end: number, label: string}} Span */

/** For a reviewer, the spans on which the answers disagree, with a button that takes each of them. */
export class SpanDisputes {
  element = element("div", { class: "row disputed-parts", role: "group", "aria-label": t("review.disputed"), hidden: true });
  /** @type {Span[]} those that have a quorum */
  #agreed = [];
  /** @type {{part: Span, votes: number}[]} */
  #undecided = [];
  #options;

  /** @param {{describe: (span: Span) => string, onChange: (spans: Span[]) => void}} options */
  constructor(options) {
    this.#options = options;
  }

  /** @param {{draft: Span[], undecided: {part: Span, votes: number}[]}} [details] of a contested question */
  show(details) {
    this.#agreed = details?.draft ?? [];
    this.#undecided = [...details?.undecided ?? []].sort(({ part: a }, { part: b }) => a.start - b.start || a.end - b.end);
    this.element.hidden = this.#undecided.length === 0;
  }

  /**
   * Returns the disputed spans at the places where the reviewer has not added a span yet.
   *
   * @param {Span[]} spans the reviewer's
   */
  remaining(spans) {
    const added = spans.filter((span) => !includes(this.#agreed, span));
    return this.#undecided.map(({ part }) => part).filter((part) => !added.some((span) => overlap(span, part)));
  }

  /** @param {Span[]} spans the reviewer's */
  draw(spans) {
    const parts = this.#undecided.map(({ part }) => part);
    const buttons = this.#undecided.map(({ part, votes }) => {
      const isTaken = includes(spans, part);
      const click = () => {
        const others = spans.filter((span) => !includes(parts, span) || !overlap(span, part));
        this.#options.onChange(isTaken ? others : [...others, part]);
      };
      const properties = { class: "button small disputed-part", type: "button", "aria-pressed": String(isTaken), on: { click } };
      return element("button", properties, voteCount(votes), said(this.#options.describe(part)));
    });
    this.element.replaceChildren(element("b", {}, t("review.disputed")), ...buttons);
  }
}

/** @type {(spans: Span[], span: Span) => boolean} */
function includes(spans, { start, end, label }) {
  return spans.some((span) => span.start === start && span.end === end && span.label === label);
}

/** @type {(a: Span, b: Span) => boolean} */
function overlap(a, b) {
  return a.start < b.end && b.start < a.end;
}
