import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { bindKey } from "../keys/keys.js";
import { noteNewTask } from "../keys/repeats.js";
import { showToast } from "../ui/toast.js";
import { warnBeforeLeaving } from "../ui/unsaved.js";
import { readAddress, writeAddress } from "./inbox/address.js";
import { InboxBar } from "./inbox/bar.js";
import { ItemList } from "./inbox/item-list.js";
import { isSameItem, KINDS } from "./inbox/kinds.js";
import { Rail } from "./inbox/rail.js";
import { RestingPane } from "./inbox/resting-pane.js";
import { UndoStack } from "./inbox/undo-stack.js";

/** @typedef {import("../frame/project-page.js").ProjectPage} Page */
/** @typedef {import("./inbox/source.js").Item} Item */
/** @typedef {import("./inbox/source.js").Filter} Filter */

/**
 * Shows one kind of item. It is made when the first is opened, and its container is on the page only while one is open,
 * so it binds its keys `within` that. It has a Later button with the key `skip`.
 *
 * @typedef {object} View
 * @property {(item: Item) => Promise<Item | false>} open loads and shows the item, and takes the focus. Resolves to the
 *   item as it is shown, with `number` and `chunk`, which one from the address lacks, or to false if it no longer waits.
 *   It may throw an `APIError`. For a spot check, `id` is only a preference, and false means that none is left.
 * @property {() => void} close stops playing, and keeps what was entered for the next time that the item is opened
 * @property {boolean} isEdited whether leaving the page would lose something, also of an item that was closed
 */

/** @typedef {new (page: Page, container: HTMLElement, inbox: Inbox) => View} ViewClass */

/**
 * @typedef {object} Outcome
 * @property {string} text says what was done
 * @property {() => Promise<string | void>} [undo] takes it back on the server, and may say so in its own words. The
 *   inbox then opens the item again.
 */

/** What waits for a reviewer: the list, and the open item. Only a view loads answers, which then count as seen. */
export class Inbox {
  #page;
  #classes;
  /** @type {Map<string, {view: View, container: HTMLElement}>} */
  #views = new Map();
  #list;
  #bar;
  #rail;
  #restingPane;
  #undoStack = new UndoStack((item) => this.#reopen(item));
  /** @type {View | null} */
  #openView = null;
  /** Items are opened one after another, so that a slow response cannot replace a later one. */
  #opening = Promise.resolve();
  /** Counts the moves between items. A move that is no longer the latest gives way. */
  #moves = 0;

  /**
   * @param {Page} page
   * @param {Record<string, ViewClass>} views by kind
   */
  constructor(page, views) {
    this.#page = page;
    this.#classes = views;
    this.#list = new ItemList(page, () => this.#render());
    this.#bar = new InboxBar(page, this);
    this.#rail = new Rail(page, this, this.#list);
    this.#restingPane = new RestingPane(page, this);
    bindKey("next-task", () => this.#step(1));
    bindKey("previous-task", () => this.#step(-1));
    warnBeforeLeaving(() => this.#list.isSending || [...this.#views.values()].some(({ view }) => view.isEdited));
    addEventListener("popstate", () => page.notice.loading(() => this.#followAddress()));
  }

  async start() {
    await this.#followAddress();
    this.#page.keepFresh(this.#list);
  }

  /**
   * Reports that the open item is dealt with: takes it off the list, offers to undo that, and opens the next.
   *
   * @param {Item} item
   * @param {Outcome | Promise<Outcome | null>} outcome as a promise, the next item opens while this one is being sent.
   *   If that fails, the view says why, calls `putBack` if trying again may help, and resolves to null.
   */
  done(item, outcome) {
    this.#undoStack.record(item, outcome);
    const isOpen = isSameItem(item, this.#list.current);
    const following = this.#list.after(item);
    this.#list.remove(item, outcome);
    if (this.#list.filter.isFinished) this.refresh();
    return isOpen ? this.#advance(following) : Promise.resolve();
  }

  /**
   * Like `done`, for a change after which the item stays open.
   *
   * @param {Item} item
   * @param {Outcome} outcome
   */
  changed(item, outcome) {
    this.#undoStack.record(item, outcome);
    return this.refresh();
  }

  /** @param {Item} item stays in the list, but is passed over until the others are done */
  later(item) {
    this.#list.postpone(item);
    return this.#advance(this.#list.after(item));
  }

  /** @param {Item} item could not be saved, and comes up next */
  putBack(item) {
    this.#list.restore(item);
    return this.#list.current ? Promise.resolve() : this.open(item);
  }

  /** @param {Item} item is loaded again if it is already open */
  async open(item) {
    this.#bar.closeList();
    const following = this.#list.after(item);
    if (!(await this.#show(item))) await this.#advance(following);
  }

  /** Opens the first item, even if it was left for later. */
  begin() {
    this.#list.startOver();
    return this.#advance([]);
  }

  /** Lists other items. It opens none that shows answers, because looking at a list must cost nobody a task. */
  async filterBy(/** @type {Filter} */ filter) {
    writeAddress(this.#page.project, filter, null, { isNewEntry: true });
    await this.#page.notice.loading(() => this.#followAddress());
  }

  refresh() {
    return this.#page.notice.attempt(() => this.#list.load());
  }

  undoLast() {
    return this.#undoStack.undoLast();
  }

  /** @param {Item} item its outcome was undone in a history, so it waits again */
  reopenUndone(item) {
    this.#undoStack.forget(item);
    showToast(t("adjudicate.undone"));
    return this.#reopen(item);
  }

  /** @param {Item} item waits again */
  async #reopen(item) {
    await this.open(item);
    this.refresh();
  }

  async #followAddress() {
    const { filter, item, opensFirst } = readAddress();
    const move = this.#leave();
    await this.#list.filterBy(filter);
    if (move !== this.#moves) return;
    if (item && (await this.#show(this.#list.find(item) ?? item))) return;
    if (item) this.#sayNotWaiting(item);
    await (opensFirst ? this.#advance([]) : this.#rest());
  }

  /** @param {Item} item */
  #sayNotWaiting({ kind, id }) {
    const { notice, project } = this.#page;
    const onClick = () => location.assign(pageURL(project, "tasks", { task: id }));
    if (kind === "contested") notice.show("warn", t("adjudicate.not-waiting"), [{ label: t("adjudicate.show-task"), onClick }]);
    else if (!KINDS[kind].isQueue) notice.show("warn", t("inbox.gone"));
  }

  /** @param {1 | -1} direction */
  async #step(direction) {
    const list = this.#list;
    if (direction > 0 && list.hasMore && !list.beside(1)) await this.#page.notice.attempt(() => list.loadMore());
    const item = list.beside(direction);
    if (item) await this.open(item);
  }

  /** @param {Item[]} following the items to try first */
  async #advance(following) {
    for (;;) {
      const move = this.#leave();
      const item = await this.#list.nextToOpen(following).catch((error) => {
        this.#page.notice.showError(error, () => this.#advance(following));
      });
      if (move !== this.#moves) return;
      if (!item) return this.#rest();
      if (await this.#show(item)) return;
    }
  }

  /** Closes the open item, and returns the number of this move. */
  #leave() {
    this.#openView?.close();
    this.#openView = null;
    this.#list.current = null;
    byId("pane").replaceChildren();
    return ++this.#moves;
  }

  /** @type {(item: Item) => Promise<boolean>} resolves to false if the item no longer waits, and another should open */
  async #show(item) {
    const move = this.#leave();
    this.#list.current = item;
    const showing = this.#opening.then(() => move !== this.#moves || this.#load(item, move));
    this.#opening = showing.then(() => {}, () => {});
    try {
      return await showing;
    } catch (error) {
      if (move === this.#moves) this.#rest();
      this.#page.notice.showError(error, () => this.#page.notice.loading(() => this.open(item)));
      return true;
    }
  }

  /** @type {(item: Item, move: number) => Promise<boolean>} */
  async #load(item, move) {
    const view = this.#attachView(item.kind);
    const shown = await view.open(item);
    this.#page.notice.clearUnreachable();
    if (move !== this.#moves) {
      if (shown) view.close();
      return true;
    }
    if (!shown) {
      this.#list.dismiss(item);
      return false;
    }
    // Flags and groups may have no task in their input, which otherwise guards against a doubled key.
    noteNewTask();
    this.#openView = view;
    this.#list.current = { ...item, ...shown };
    writeAddress(this.#page.project, this.#list.filter, this.#list.current);
    return true;
  }

  /** @param {string} kind */
  #attachView(kind) {
    const known = this.#views.get(kind);
    const container = known?.container ?? element("div", { class: "task-pane" });
    byId("pane").replaceChildren(container);
    const view = known?.view ?? new this.#classes[kind](this.#page, container, this);
    this.#views.set(kind, { view, container });
    return view;
  }

  /** Opens nothing, and says what is left. */
  #rest() {
    this.#leave();
    writeAddress(this.#page.project, this.#list.filter, null);
    byId("pane").replaceChildren(this.#restingPane.element);
    // The focus may be on a filter. Otherwise it is not put on the button, which a doubled Enter would press.
    if (document.activeElement === document.body) byId("main").focus();
  }

  #render() {
    this.#bar.show(this.#list);
    this.#rail.show();
    this.#restingPane.show(this.#list);
  }
}
