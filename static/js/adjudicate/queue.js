/**
 * The contested tasks that wait for this expert. Each is fetched only to be shown, because the server then counts its
 * answers as seen, and the expert can no longer answer it as an annotator.
 *
 * An entry is an item of `GET /projects/:project/adjudication`. It gets a `draft` when it is put back.
 */
export class Queue {
  /** The number of contested tasks in the project. */
  remaining = 0;
  #api;
  #path;
  #isSending;
  /** Entries that were put back, and the one that was just fetched. */
  #entries = [];
  /** The ids of the tasks that were queued already. */
  #seen = new Set();
  #after = null;
  #fetching = null;
  /** The ids of the tasks that are still to be fetched, or null for all that wait. */
  #listed = null;
  /** Loads the tasks of a filter, or is null. */
  #list;

  /** @param {() => boolean} isSending whether a decision is on its way, which the server's count may or may not have */
  constructor(api, projectPath, isSending, list) {
    this.#list = list;
    this.#api = api;
    this.#path = `${projectPath}/adjudication`;
    this.#isSending = isSending;
  }

  get entries() {
    return this.#entries;
  }

  /** Removes and returns the next entry at hand, if any. */
  take() {
    return this.#entries.shift();
  }

  /** Waits until an entry is at hand, or the server has no more. Resolves to whether there is one. */
  fill() {
    this.#fetching ??= this.#fetchNext().finally(() => (this.#fetching = null));
    return this.#fetching;
  }

  putFirst(entry) {
    this.#entries = [entry, ...this.#entries.filter(({ task }) => task.id !== entry.task.id)];
    this.#seen.add(entry.task.id);
  }

  /** Goes back to the first task, which finds those that became contested in the meantime. */
  rewind(skipped) {
    if (skipped.length === 0) this.#list = this.#listed = null;
    this.#entries = skipped;
    this.#seen = new Set(skipped.map(({ task }) => task.id));
    this.#after = null;
  }

  /** The current entry of one task, or null if it does not wait for this expert. */
  find(id) {
    return this.#get({ task: id });
  }

  async #fetchNext() {
    if (this.#list) this.#listed ??= (await this.#list()).tasks.map(({ id }) => id);
    while (this.#entries.length === 0 && this.#listed?.length !== 0) {
      const entry = await this.#get(this.#listed ? { task: this.#listed[0] } : this.#after && { after: this.#after });
      this.#listed?.shift();
      if (!entry && this.#listed) continue;
      if (!entry) break;
      this.#after = entry.task.id;
      if (!this.#seen.has(entry.task.id)) this.#entries.push(entry);
      this.#seen.add(entry.task.id);
    }
    return this.#entries.length > 0;
  }

  async #get(query) {
    const isCountCertain = !this.#isSending();
    const page = await this.#api.get(`${this.#path}?${new URLSearchParams({ limit: 1, ...query })}`);
    if (isCountCertain) this.remaining = page.remaining;
    return page.tasks[0] ?? null;
  }
}
