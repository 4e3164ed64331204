/**
 * What a reviewer has entered for items that are not sent yet. It stays in this tab, so it survives Later and a reload.
 *
 * @template T
 */
export class KeptDrafts {
  #prefix;
  /** The ids of the items for which something was entered on this visit. */
  #edited = new Set();

  /** @param {string} kind of the items */
  constructor(kind) {
    this.#prefix = `quorum.draft.${kind}.`;
  }

  get isEdited() {
    return this.#edited.size > 0;
  }

  /** @type {(id: number) => T | null} */
  get(id) {
    return JSON.parse(sessionStorage.getItem(this.#prefix + id) ?? "null");
  }

  /** @type {(id: number, draft: T | null) => void} null if nothing is entered, or it was sent */
  set(id, draft) {
    if (draft === null) {
      this.#edited.delete(id);
      sessionStorage.removeItem(this.#prefix + id);
    } else {
      this.#edited.add(id);
      sessionStorage.setItem(this.#prefix + id, JSON.stringify(draft));
    }
  }
}
