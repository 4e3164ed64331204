// Recognises the ends of relations in another answer, or after an edit.

/**
 * @typedef {{start: number, end: number, label?: string}} Region a span or a segment
 * @typedef {import("../../fields/options.js").Option & {key?: string, region?: Region}} End
 */

/**
 * Pairs regions one to one, starting with those of the same label that overlap most. Whoever gave a span another label
 * has still linked its words.
 *
 * @param {End[]} ends
 * @param {End[]} others
 * @param {number} minOverlap
 * @returns {Map<End, End>}
 */
export function matchEnds(ends, others, minOverlap) {
  const pairs = [];
  for (const end of ends) {
    for (const other of others) {
      const [share, isAlike] = [overlap(end, other), end.region?.label === other.region?.label];
      if (share > 0 && share >= minOverlap) pairs.push({ end, other, rank: share + Number(isAlike) });
    }
  }
  const [matches, taken] = [new Map(), new Set()];
  for (const { end, other } of pairs.sort((a, b) => b.rank - a.rank)) {
    if (matches.has(end) || taken.has(other)) continue;
    matches.set(end, other);
    taken.add(other);
  }
  return matches;
}

/** @type {(a: End, b: End) => number} their intersection over union */
function overlap({ region: a }, { region: b }) {
  if (!a || !b) return 0;
  return (Math.min(a.end, b.end) - Math.max(a.start, b.start)) / (Math.max(a.end, b.end) - Math.min(a.start, b.start));
}

/** @type {(end: End, others: End[]) => End | undefined} */
function mostOverlapping(end, others) {
  return others.filter((other) => overlap(end, other) > 0).sort((a, b) => overlap(end, b) - overlap(end, a))[0];
}

/** @param {End} end */
function lengthOf({ region }) {
  return region && region.end - region.start;
}

/** Gives each end an id that lasts while others come and go, and knows which region has replaced a removed one. */
export class EndIDs {
  /** @type {Map<string | number, number>} by key, also for removed ends, which undoing may bring back */
  #ids = new Map();
  /** @type {Map<number, number>} */
  #heirs = new Map();
  /** @type {End[]} */
  #ends = [];
  /** @type {End[]} what the last change removed */
  #removed = [];
  /** @type {End[]} what it added */
  #added = [];

  /**
   * Returns the ids by position.
   *
   * @param {End[]} ends
   * @param {boolean} areSpans correcting a span takes two changes: another is marked before or after it is removed
   */
  follow(ends, areSpans) {
    if (!areSpans) this.settle();
    const [before, now] = [this.#ends, ends].map((list) => new Set(list.map((end) => this.#id(end))));
    const removed = this.#ends.filter((end) => !now.has(this.#id(end)));
    const added = ends.filter((end) => !before.has(this.#id(end)));
    const fresh = [...added, ...this.#added].filter((end) => now.has(this.#id(end)));
    const isMove = !areSpans && removed.length === 1 && added.length === 1 && lengthOf(removed[0]) === lengthOf(added[0]);
    for (const end of [...removed, ...this.#removed]) {
      const heir = isMove ? added[0] : mostOverlapping(end, fresh);
      if (heir && !this.#heirs.has(this.#id(end))) this.#heirs.set(this.#id(end), this.#id(heir));
    }
    for (const id of now) this.#heirs.delete(id);
    [this.#ends, this.#removed, this.#added] = [ends, removed, added];
    return [...ends].sort((a, b) => a.position - b.position).map((end) => this.#id(end));
  }

  /** @type {(id: number) => number} the id of what has taken its place, or else its own */
  latest(id) {
    while (this.#heirs.has(id)) id = Number(this.#heirs.get(id));
    return id;
  }

  /** Keeps the last change from counting as the first half of a correction. */
  settle() {
    [this.#removed, this.#added] = [[], []];
  }

  /** @param {End} end */
  #id({ key, position }) {
    const id = this.#ids.get(key ?? position) ?? this.#ids.size;
    this.#ids.set(key ?? position, id);
    return id;
  }
}
