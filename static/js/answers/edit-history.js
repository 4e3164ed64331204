/**
 * Every state of an answer to one task, for undoing and redoing.
 *
 * @template State
 */
export class EditHistory {
  #states;
  #position = 0;

  /** @param {State} first */
  constructor(first) {
    this.#states = [first];
  }

  get current() {
    return this.#states[this.#position];
  }

  /** Whether there has been a change, even one that was undone. */
  get isEdited() {
    return this.#states.length > 1;
  }

  /** @param {State} state */
  push(state) {
    this.#position += 1;
    this.#states.splice(this.#position, Infinity, state);
  }

  /**
   * Undoes a change (`step` -1) or redoes one. Returns whether there was one.
   *
   * @param {number} step
   */
  travel(step) {
    const exists = this.#position + step in this.#states;
    if (exists) this.#position += step;
    return exists;
  }
}
