import { scrollToAnchor } from "../dom.js";
import { LiveFeed } from "./live-feed.js";

const BUSY_INTERVAL_MS = 1_500;
const IDLE_INTERVAL_MS = 8_000;
/** With a live feed, polling only has to catch the changes that raise no event. */
const LIVE_INTERVAL_MS = 60_000;
const MIN_INTERVAL_MS = 1_000;
/** A slow refresh waits this many times its own duration, so that an open page cannot keep the server busy. */
const REST_FACTOR = 5;

/**
 * Keeps a page's views up to date. It reloads on live events, and otherwise polls: quickly while work is in progress,
 * slowly when idle, and never while the page is hidden.
 */
export class Refresher {
  #views;
  #notice;
  #feed;
  #timer = 0;
  #isUnreachable = false;
  #earliestRefresh = 0;
  /** Whether an event arrived after the last refresh began, which may therefore have missed the change. */
  #isStale = false;

  /**
   * @param {string} path the project's API path
   * @param {{load: () => Promise<boolean | void>}[]} views `load` returns true if work is in progress
   */
  constructor(path, views, notice) {
    this.#views = views;
    this.#notice = notice;
    this.#feed = new LiveFeed(path, () => this.soon());
    document.addEventListener("visibilitychange", () => {
      if (!document.hidden) this.now();
    });
    // Until the views are filled, the page does not have its height.
    this.now().then(scrollToAnchor);
  }

  /** Schedules a refresh, coalescing bursts of changes. */
  soon() {
    this.#isStale = true;
    this.#schedule(Math.max(0, this.#earliestRefresh - performance.now()));
  }

  async now() {
    const start = performance.now();
    this.#earliestRefresh = start + MIN_INTERVAL_MS;
    this.#isStale = false;
    clearTimeout(this.#timer);
    const isBusy = await this.#load();
    this.#earliestRefresh = start + Math.max(MIN_INTERVAL_MS, REST_FACTOR * (performance.now() - start));
    if (document.hidden) return;
    if (this.#isStale) return this.soon();
    this.#schedule(this.#feed.isLive ? LIVE_INTERVAL_MS : isBusy ? BUSY_INTERVAL_MS : IDLE_INTERVAL_MS);
  }

  async #load() {
    try {
      const results = await Promise.all(this.#views.map((view) => view.load()));
      if (this.#isUnreachable) this.#notice.clear();
      this.#isUnreachable = false;
      return results.some(Boolean);
    } catch (error) {
      this.#isUnreachable = true;
      this.#notice.showError(error, () => this.now());
      return false;
    }
  }

  #schedule(delay) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.now(), delay);
  }
}
