/** @typedef {{start: number, end: number}} Range */

/**
 * The brackets around a piece of a text that is cut at every edge. Only spans within or around another get them.
 *
 * @type {(spans: Range[]) => (piece: Range) => {opens: string, closes: string}}
 */
export function bracketsOf(spans) {
  const nested = new Set();
  /** @type {Range[]} */
  let open = [];
  for (const span of [...spans].sort((a, b) => a.start - b.start || b.end - a.end)) {
    open = open.filter(({ end }) => end > span.start);
    for (const outer of open) if (outer.end >= span.end) nested.add(outer).add(span);
    open.push(span);
  }
  const [opens, closes] = [new Map(), new Map()];
  for (const { start, end } of nested) {
    opens.set(start, `${opens.get(start) ?? ""}[`);
    closes.set(end, `${closes.get(end) ?? ""}]`);
  }
  return ({ start, end }) => ({ opens: opens.get(start) ?? "", closes: closes.get(end) ?? "" });
}
