/**
 * @typedef {object} OutboxEntry
 * @property {string} key its key in the storage; keys sort in the order of sending
 * @property {"submit" | "correct" | "withdraw" | "skip" | "unskip"} action
 * @property {number} project
 * @property {number} assignment
 * @property {object} task
 * @property {string} [answer]
 * @property {boolean} [isAttempted] whether the server may have received it
 * @property {{status: number, message: string}} [refusal] why the server did not accept it
 */

const SEQUENCE_DIGITS = 16;

/** A user's outbox in local storage. Each entry has its own key, so that tabs never overwrite one another's. */
export class OutboxStorage {
  #prefix;
  /** Stands in for the storage when that is full. */
  #unstored = new Map();

  /** @param {number} user */
  constructor(user) {
    this.#prefix = `quorum.outbox.${user}.`;
  }

  /** @returns {OutboxEntry[]} oldest first */
  get entries() {
    return this.#keys.map((key) => this.#unstored.get(key) ?? JSON.parse(localStorage.getItem(key))).filter(Boolean);
  }

  /** The entries that have yet to be sent. */
  get pending() {
    return this.entries.filter((entry) => !entry.refusal);
  }

  append(fields) {
    const last = Number(this.#keys.at(-1)?.slice(this.#prefix.length).split("-")[0] ?? 0);
    // The clock may be set back, and another tab may append in the same millisecond.
    const sequence = String(Math.max(Date.now(), last + 1)).padStart(SEQUENCE_DIGITS, "0");
    this.save({ ...fields, key: `${this.#prefix}${sequence}-${Math.random().toString(36).slice(2)}` });
  }

  save(entry) {
    try {
      localStorage.setItem(entry.key, JSON.stringify(entry));
      this.#unstored.delete(entry.key);
    } catch {
      this.#unstored.set(entry.key, entry);
    }
  }

  remove({ key }) {
    this.#unstored.delete(key);
    localStorage.removeItem(key);
  }

  /** Calls the listener when another tab changes this outbox. */
  observe(listener) {
    addEventListener("storage", ({ key }) => key?.startsWith(this.#prefix) && listener());
  }

  get #keys() {
    const stored = Object.keys(localStorage).filter((key) => key.startsWith(this.#prefix));
    return [...new Set([...stored, ...this.#unstored.keys()])].sort();
  }
}

/** How many of the entries carry an answer. */
export function answerCount(entries) {
  return entries.filter((entry) => entry.answer !== undefined).length;
}
