import { isSameItem, itemKey, KINDS } from "./kinds.js";
import { fetchItems } from "./source.js";

/** @typedef {import("./source.js").Item} Item */
/** @typedef {import("./source.js").Filter} Filter */

/** The items that match the filter, as far as they are loaded, and the order in which they open. */
export class ItemList {
  /** @type {Filter} */
  filter = {};
  /** @type {Record<string, number>} how many of each kind wait, whatever the filter */
  counts = {};
  #page;
  #onChange;
  /** @type {Item[]} */
  #items = [];
  /** @type {Item | null} */
  #current = null;
  /** @type {string | null} */
  #next = null;
  #pageCount = 1;
  /** @type {Promise<void> | null} */
  #loading = null;
  /** Whether something has changed since the load that is under way began. */
  #isStale = false;
  /** @type {Map<string, Promise<unknown>>} the outcomes that are being sent, by their items' keys */
  #sending = new Map();
  /** The keys of the items that were left for later. */
  #postponed = new Set();
  /** The keys of the items that were listed, but could not be opened. */
  #dismissed = new Set();
  /** @type {Item[]} those that could not be saved */
  #restored = [];
  /** @type {Map<string, {following: Item[], counts: Record<string, number>}>} where those being sent were, by key */
  #origins = new Map();

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {() => void} onChange
   */
  constructor(page, onChange) {
    this.#page = page;
    this.#onChange = onChange;
  }

  get items() {
    return this.#items;
  }

  get hasMore() {
    return this.#next !== null;
  }

  get isSending() {
    return this.#sending.size > 0;
  }

  /** The open item. It keeps its row until it is closed, even if it no longer waits. */
  get current() {
    return this.#current;
  }

  set current(item) {
    this.#current = item;
    this.#restored = this.#restored.filter((each) => !isSameItem(each, item));
    if (item) this.#insert(item, 0);
    this.#onChange();
  }

  /** @param {Item} item */
  isPostponed(item) {
    return this.#postponed.has(itemKey(item));
  }

  /** @param {Item} item */
  find(item) {
    return this.#items.find((each) => isSameItem(item, each));
  }

  /** @param {number} offset from the open item, or from before the first */
  beside(offset) {
    return this.#items[this.#indexOf(this.#current) + offset];
  }

  /** @param {Item} item returns those that follow it */
  after(item) {
    return this.#items.slice(this.#indexOf(item) + (KINDS[item.kind].isQueue && this.find(item) ? 0 : 1));
  }

  /** @param {Filter} filter */
  async filterBy(filter) {
    [this.filter, this.#items, this.#next, this.#pageCount] = [filter, [], null, 1];
    this.#dismissed.clear();
    await this.load();
  }

  /** Loads as many pages as are listed. Calls that overlap share one load, which starts again after each of them. */
  load() {
    this.#isStale = true;
    this.#loading ??= this.#loadUntilFresh().finally(() => (this.#loading = null));
    return this.#loading;
  }

  loadMore() {
    this.#pageCount += 1;
    return this.load();
  }

  /** @type {(item: Item, outcome: unknown) => void} hides it, even from the loads while `outcome` is being sent */
  remove(item, outcome) {
    const key = itemKey(item);
    this.#postponed.delete(key);
    if (!this.filter.isFinished) this.counts[item.kind] = Math.max(this.counts[item.kind] - 1, 0);
    if (!KINDS[item.kind].isQueue) {
      this.#origins.set(key, { following: this.after(item), counts: this.counts });
      this.#drop(item);
      const onSent = () => {
        this.#origins.delete(key);
        this.#sending.delete(key);
        this.#isStale = true;
      };
      this.#sending.set(key, Promise.resolve(outcome).then(onSent, onSent));
    }
  }

  /** @param {Item} item */
  dismiss(item) {
    this.#dismissed.add(itemKey(item));
    this.#drop(item);
  }

  /** @param {Item} item */
  postpone(item) {
    if (!KINDS[item.kind].isQueue) this.#postponed.add(itemKey(item));
  }

  /** @param {Item} item is being sent in vain, and gets its row back */
  restore(item) {
    const origin = this.#origins.get(itemKey(item));
    const follower = origin?.following.find((each) => this.find(each));
    // Counts that were loaded since then include it.
    if (origin?.counts === this.counts) this.counts[item.kind] += 1;
    this.#restored.push(item);
    this.#insert(item, follower ? this.#indexOf(follower) : this.#items.length);
    this.#onChange();
  }

  startOver() {
    this.#postponed.clear();
    this.#dismissed.clear();
  }

  /**
   * The item to open next, or undefined if the server has none either.
   *
   * @param {Item[]} following are preferred to the start of the list
   */
  async nextToOpen(following) {
    const firstOf = (/** @type {Item[]} */ items) => items.find((item) => this.find(item) && !this.isPostponed(item));
    const atHand = () => this.#restored[0] ?? firstOf(following) ?? firstOf(this.#items);
    let item = atHand();
    if (item) return item;
    await Promise.all(this.#sending.values());
    await this.load();
    while (!(item = atHand()) && this.hasMore) await this.loadMore();
    return item;
  }

  async #loadUntilFresh() {
    let pages;
    do {
      this.#isStale = false;
      pages = [await fetchItems(this.#page, this.filter, null)];
      for (let next; (next = pages[pages.length - 1].next) && pages.length < this.#pageCount && !this.#isStale; ) {
        pages.push(await fetchItems(this.#page, this.filter, next));
      }
    } while (this.#isStale);
    const above = this.#items.slice(0, Math.max(this.#indexOf(this.#current), 0)).reverse();
    const isListed = (/** @type {Item} */ item) => !this.#sending.has(itemKey(item)) && !this.#dismissed.has(itemKey(item));
    this.#items = pages.flatMap(({ items }) => items).filter(isListed);
    ({ counts: this.counts, next: this.#next } = pages[pages.length - 1]);
    if (this.#current) this.#insert(this.#current, this.#indexOf(above.find((item) => this.find(item)) ?? null) + 1);
    this.#onChange();
  }

  /** @param {Item | null} item */
  #indexOf(item) {
    return this.#items.findIndex((each) => isSameItem(each, item));
  }

  /** @type {(item: Item, index: number) => void} replaces the item's row, or else adds one at the index */
  #insert(item, index) {
    const own = this.#indexOf(item);
    this.#dismissed.delete(itemKey(item));
    if (own >= 0) this.#items[own] = { ...this.#items[own], ...item };
    else if (item.chunk) this.#items.splice(index, 0, item);
  }

  /** @param {Item} item */
  #drop(item) {
    this.#items = this.#items.filter((each) => !isSameItem(item, each));
    if (isSameItem(item, this.#current)) this.#current = null;
    this.#onChange();
  }
}
