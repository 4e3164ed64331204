import { counted, groupVotes } from "../votes/dispute-cursor.js";
import { byPosition, contains, merged, overlaps, sharedPart, spanKey } from "./ranges.js";

/**
 * @typedef {import("./ranges.js").Span} Span
 * @typedef {import("../votes/dispute-cursor.js").Proposal<Span>} Proposal
 *
 * @typedef {object} Place words that the answers mark differently
 * @property {string} key
 * @property {number} start
 * @property {number} end
 * @property {Proposal[]} proposals
 * @property {boolean} isDisputed whether it needs a decision; otherwise the difference was outvoted
 *
 * @typedef {{annotator: string, spans: Span[]}} Vote
 */

const DEFAULT_OVERLAP = 0.5;

/** Compares the spans of a task's answers with the agreed ones. */
export class SpanVotes {
  /** @type {Place[]} in reading order */
  places = [];
  /** The number of answers. */
  count;
  /** @type {Span[]} */
  agreed;
  /** @type {Map<string, string[]>} */
  #voters = new Map();

  /**
   * @param {{match?: string, overlap?: number}} question
   * @param {{annotations?: any[], details?: {draft: Span[], undecided: {part: Span}[]}}} task
   * @param {Span[]} label what the answers are compared with, unless the task is contested
   */
  constructor({ match, overlap = DEFAULT_OVERLAP }, { annotations = [], details }, label) {
    const votes = counted(annotations).map(({ annotator, answer }) => ({ annotator, spans: JSON.parse(answer) }));
    this.count = votes.length;
    this.agreed = details?.draft ?? label;
    this.#compare(votes, match === "overlap" ? overlap : 1);
    if (!details) return;
    for (const place of this.places) place.isDisputed = details.undecided.some(({ part }) => overlaps(part, place));
    if (this.places.some(({ isDisputed }) => isDisputed)) return;
    // Every span has its quorum, so the whole answers differ too much. Then each difference is a reason.
    this.#compare(votes, 1, this.agreed.filter((span) => votes.some(({ spans }) => !includes(spans, span))));
    for (const place of this.places) place.isDisputed = true;
  }

  /** @type {(span: Span) => string[]} those who marked it */
  voters(span) {
    return this.#voters.get(spanKey(span)) ?? [];
  }

  /**
   * @param {Vote[]} votes
   * @param {number} minOverlap from which a span counts as an agreed one
   * @param {Span[]} [doubted] agreed spans that get a place although nobody has marked something else there
   */
  #compare(votes, minOverlap, doubted = []) {
    const aligned = votes.map(({ annotator, spans }) => ({ annotator, ...align(spans, this.agreed, minOverlap) }));
    const replaced = aligned.flatMap(({ own, lacking }) =>
      lacking.filter((span) => own.some((other) => overlaps(span, other))),
    );
    const rivals = new Set([...replaced, ...doubted]);
    this.#voters = new Map();
    for (const { annotator, own, shared } of aligned) {
      for (const span of [...own, ...shared]) this.#voters.set(spanKey(span), [...this.voters(span), annotator]);
    }
    const differing = aligned.map(({ annotator, own, shared }) => (
      { annotator, spans: [...own, ...shared.filter((span) => rivals.has(span))].sort(byPosition) }
    ));
    this.places = merged([...rivals, ...aligned.flatMap(({ own }) => own)]).map((range) => {
      const given = differing.map(({ annotator, spans }) => (
        { annotator, parts: spans.filter((span) => contains(range, span)) }
      ));
      return { ...range, key: `${range.start}-${range.end}`, proposals: groupVotes(given, spanKey), isDisputed: false };
    });
  }
}

/** @type {(spans: Span[], span: Span) => boolean} */
export function includes(spans, { start, end, label }) {
  return spans.some((span) => span.start === start && span.end === end && span.label === label);
}

/**
 * Pairs somebody's spans with the agreed ones of the same label, starting with those that overlap most.
 *
 * @type {(spans: Span[], agreed: Span[], minOverlap: number) => {shared: Span[], lacking: Span[], own: Span[]}}
 */
function align(spans, agreed, minOverlap) {
  const pairs = spans.flatMap((span) => agreed
    .filter((other) => other.label === span.label && overlaps(span, other) && sharedPart(span, other) >= minOverlap)
    .map((other) => ({ span, other })));
  const [own, lacking] = [new Set(spans), new Set(agreed)];
  for (const { span, other } of pairs.sort((a, b) => sharedPart(b.span, b.other) - sharedPart(a.span, a.other))) {
    if (own.has(span) && lacking.delete(other)) own.delete(span);
  }
  return { shared: agreed.filter((span) => !lacking.has(span)), lacking: [...lacking], own: [...own] };
}
