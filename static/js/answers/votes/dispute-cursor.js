// The disputes within one answer, such as those about its spans or relations.

/**
 * @template Part
 * @typedef {{parts: Part[], voters: string[]}} Proposal what some people have given in a dispute, which may be nothing
 */

/** @type {(votes: import("./tally.js").Vote[]) => import("./tally.js").Vote[]} */
export const counted = (votes) => votes.filter(({ set_aside }) => !set_aside);

/**
 * Joins the votes that have the same parts. The strongest proposal comes first, and the one without parts last.
 *
 * @template Part
 * @param {{annotator: string, parts: Part[]}[]} votes
 * @param {(part: Part) => string} keyOf
 * @returns {Proposal<Part>[]}
 */
export function groupVotes(votes, keyOf) {
  /** @type {Map<string, Proposal<Part>>} */
  const proposals = new Map();
  for (const { annotator, parts } of votes) {
    const key = parts.map(keyOf).sort().join();
    proposals.set(key, { parts, voters: [...proposals.get(key)?.voters ?? [], annotator] });
  }
  const rank = (/** @type {Proposal<Part>} */ { parts, voters }) => (parts.length > 0 ? voters.length : 0);
  return [...proposals.values()].sort((a, b) => rank(b) - rank(a));
}

/**
 * Knows which disputes are still open, and which of them the keys act on.
 *
 * @template {{key: string}} Dispute
 */
export class DisputeCursor {
  /** @type {Dispute[]} */
  all = [];
  /** @type {Set<string>} */
  #decided = new Set();
  #currentKey = "";
  /** @type {string[]} what was decided after the last step; a form starts its inputs again before it undoes one */
  #lastStep = [];

  get open() {
    return this.all.filter(({ key }) => !this.#decided.has(key));
  }

  /** @returns {Dispute | undefined} */
  get current() {
    const { open } = this;
    return open.find(({ key }) => key === this.#currentKey) ?? open[0];
  }

  /** The keys of the decided ones. Setting them goes to the first dispute that this opens again. */
  get decided() {
    return [...this.#decided];
  }

  set decided(keys) {
    this.#currentKey = this.#lastStep.find((key) => !keys.includes(key)) ?? this.#currentKey;
    [this.#decided, this.#lastStep] = [new Set(keys), keys];
  }

  /** @type {(all: Dispute[], decided?: Dispute[]) => void} */
  start(all, decided = []) {
    [this.all, this.#decided, this.#currentKey] = [all, new Set(decided.map(({ key }) => key)), ""];
  }

  /** @param {Dispute} dispute */
  goTo({ key }) {
    this.#currentKey = key;
  }

  /**
   * Closes a dispute and goes to the next open one, or else back to the first.
   *
   * @param {Dispute} dispute
   */
  decide(dispute) {
    if (!this.open.includes(dispute)) return;
    this.#currentKey = this.open[this.open.indexOf(dispute) + 1]?.key ?? "";
    this.#lastStep = [...this.#decided.add(dispute.key)];
  }

  /**
   * Returns whether there is an open dispute in that direction.
   *
   * @param {1 | -1} step
   */
  step(step) {
    const { open, current } = this;
    const next = current && open[open.indexOf(current) + step];
    if (next) this.goTo(next);
    return Boolean(next);
  }
}
