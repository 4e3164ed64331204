const PREFIX = "quorum.draft.";

/** Unsubmitted answers, kept in local storage so that they survive a reload, a crash, an expired session or lease. */
export class Drafts {
  #user;
  /** Stands in for the storage when that is full. */
  #unstored = new Map();

  /** @param {number} user the user's id, which keeps drafts apart on a shared computer */
  constructor(user) {
    this.#user = user;
  }

  read(task) {
    return this.#unstored.get(task) ?? localStorage.getItem(this.#key(task)) ?? "";
  }

  save(task, answer) {
    this.discard(task);
    if (answer === "") return;
    try {
      localStorage.setItem(this.#key(task), answer);
    } catch {
      this.#unstored.set(task, answer);
    }
  }

  discard(task) {
    this.#unstored.delete(task);
    localStorage.removeItem(this.#key(task));
  }

  #key(task) {
    return `${PREFIX}${this.#user}.${task}`;
  }
}
