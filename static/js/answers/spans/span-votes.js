import { counted, groupVotes } from "../votes/dispute-cursor.js";
import { DEFAULT_OVERLAP, EXACT_OVERLAP } from "./names.js";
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
    for (const { annotator, spans } of votes) {
      for (const span of spans) this.#voters.set(spanKey(span), [...this.voters(span), annotator]);
    }
    // Whoever checks a settled label also sees the other edges that it has absorbed.
    this.#compare(votes, details && match === "overlap" ? overlap : EXACT_OVERLAP);
    if (!details) return;
    for (const place of this.places) place.isDisputed = details.undecided.some(({ part }) => overlaps(part, place));
    if (this.places.some(({ isDisputed }) => isDisputed)) return;
    // Every span has its quorum, so the whole answers differ too much. Then each difference is a reason.
    this.#compare(votes, EXACT_OVERLAP, this.agreed.filter((span) => votes.some(({ spans }) => !includes(spans, span))));
    for (const place of this.places) place.isDisputed = true;
  }

  /** @type {(span: Span) => string[]} those who gave it these very edges */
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
 * Gives a label to the edges that most people chose. In a tie, those with that label win, then the fewest and shortest.
 *
 * @type {(place: Place, label: string) => Span[]}
 */
export function bestEdges({ proposals }, label) {
  const given = proposals.filter(({ parts }) => parts.length > 0).flatMap(({ parts, voters }) => {
    const relabeled = new Map(parts.map((span) => [spanKey({ ...span, label }), { ...span, label }]));
    return voters.map((annotator) => ({ annotator, parts: [...relabeled.values()] }));
  });
  const hasLabel = (/** @type {Proposal} */ { parts }) =>
    Number(proposals.some((own) => parts.every((span) => includes(own.parts, span))));
  const length = (/** @type {Proposal} */ { parts }) => parts.reduce((sum, { start, end }) => sum + end - start, 0);
  return groupVotes(given, spanKey).sort((a, b) =>
    b.voters.length - a.voters.length || hasLabel(b) - hasLabel(a) || a.parts.length - b.parts.length || length(a) - length(b),
  )[0].parts;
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
