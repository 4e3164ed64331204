const PAGE_SIZE = 10;
/** The next page is fetched while this many tasks are still at hand. */
const LOW_WATER_MARK = 3;

/**
 * The contested tasks that wait for this expert, fetched ahead of need.
 *
 * An entry is an item of `GET /projects/:project/adjudication`. It gets a `draft` when it is put back.
 */
export class Queue {
  /** The number of contested tasks in the project. */
  remaining = 0;
  #api;
  #path;
  #entries = [];
  /** The ids of the tasks that were queued already. */
  #seen = new Set();
  #after = null;
  #fetching = null;

  constructor(api, projectPath) {
    this.#api = api;
    this.#path = `${projectPath}/adjudication`;
  }

  get upcoming() {
    return this.#entries.slice(0, LOW_WATER_MARK).map(({ task }) => task);
  }

  /** Removes and returns the next entry at hand, if any. */
  take() {
    const entry = this.#entries.shift();
    // `fill` reports the error if the connection is still down when the entries run out.
    if (entry && this.#entries.length <= LOW_WATER_MARK) this.#fetchPage().catch(() => {});
    return entry;
  }

  /** Waits for the request that is under way, if any. Resolves to whether an entry is at hand. */
  async arrival() {
    await this.#fetching?.catch(() => {});
    return this.#entries.length > 0;
  }

  /** Waits until an entry is at hand, or the server has no more. */
  async fill() {
    // A request that is under way may predate the last decision.
    await this.arrival();
    let hasMore = true;
    while (this.#entries.length === 0 && hasMore) hasMore = await this.#fetchPage();
  }

  putFirst(entry) {
    this.#entries = [entry, ...this.#entries.filter(({ task }) => task.id !== entry.task.id)];
    this.#seen.add(entry.task.id);
  }

  /** Goes back to the first task, which finds those that became contested in the meantime. */
  rewind(skipped) {
    this.#entries = skipped;
    this.#seen = new Set(skipped.map(({ task }) => task.id));
    this.#after = null;
  }

  /** The current entry of one task, or null if it does not wait for this expert. */
  async find(id) {
    const [entry] = await this.#get(id > 1 ? id - 1 : null, 1);
    return entry?.task.id === id ? entry : null;
  }

  /** Resolves to whether there may be more. */
  #fetchPage() {
    this.#fetching ??= this.#get(this.#after, PAGE_SIZE)
      .then((entries) => {
        this.#entries.push(...entries.filter(({ task }) => !this.#seen.has(task.id)));
        for (const { task } of entries) this.#seen.add(task.id);
        this.#after = entries.at(-1)?.task.id ?? this.#after;
        return entries.length === PAGE_SIZE;
      })
      .finally(() => (this.#fetching = null));
    return this.#fetching;
  }

  async #get(after, limit) {
    const page = await this.#api.get(`${this.#path}?${new URLSearchParams({ limit, ...(after && { after }) })}`);
    this.remaining = page.remaining;
    return page.tasks;
  }
}
