// Ranges of a text. All offsets count Unicode code points.

/**
 * @typedef {{start: number, end: number}} TextRange
 * @typedef {TextRange & {label: string}} Span
 */

/** @type {(a: TextRange, b: TextRange) => boolean} */
export const overlaps = (a, b) => a.start < b.end && b.start < a.end;

/** @type {(outer: TextRange, inner: TextRange) => boolean} */
export const contains = (outer, inner) => outer.start <= inner.start && inner.end <= outer.end;

/** @type {(a: TextRange, b: TextRange | null) => boolean} */
export const isSameRange = (a, b) => a.start === b?.start && a.end === b.end;

/** @type {(span: Span) => string} */
export const spanKey = ({ start, end, label }) => JSON.stringify({ start, end, label });

/** @type {(a: Span, b: Span) => number} the order in which spans are stored */
export const byPosition = (a, b) => a.start - b.start || a.end - b.end || (a.label < b.label ? -1 : 1);

/** @type {(a: TextRange, b: TextRange) => number} */
export const outerFirst = (a, b) => a.start - b.start || b.end - a.end;

/** @type {(a: TextRange, b: TextRange) => number} their intersection over union, or at most 0 if they are apart */
export function sharedPart(a, b) {
  return (Math.min(a.end, b.end) - Math.max(a.start, b.start)) / (Math.max(a.end, b.end) - Math.min(a.start, b.start));
}

/** @type {(ranges: TextRange[]) => TextRange[]} joins those that overlap */
export function merged(ranges) {
  /** @type {TextRange[]} */
  const result = [];
  for (const { start, end } of [...ranges].sort(outerFirst)) {
    const last = result.at(-1);
    if (last && start < last.end) last.end = Math.max(last.end, end);
    else result.push({ start, end });
  }
  return result;
}

/** @type {(ranges: TextRange[]) => number[]} each offset at which one starts or ends, in order */
export function edgesOf(ranges) {
  return [...new Set(ranges.flatMap(({ start, end }) => [start, end]))].sort((a, b) => a - b);
}
