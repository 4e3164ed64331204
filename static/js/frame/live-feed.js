import { language } from "../i18n/language.js";

/**
 * Subscribes to a project's server-sent events while the page is visible. Browsers allow only a few connections per
 * server, and background tabs would use them up.
 */
export class LiveFeed {
  #url;
  #onChange;
  #source = null;

  /**
   * @param {string} path the project's API path
   * @param {() => void} onChange called on connecting and after every change
   */
  constructor(path, onChange) {
    this.#url = `/api/v1${path}/events?language=${language}`;
    this.#onChange = onChange;
    document.addEventListener("visibilitychange", () => this.#updateConnection());
    // Close cleanly, or the browser reports the interrupted connection as an error.
    addEventListener("pagehide", () => this.#source?.close());
    this.#updateConnection();
  }

  /** Whether the stream is connected. If not, the page has to poll. */
  get isLive() {
    return this.#source?.readyState === EventSource.OPEN;
  }

  #updateConnection() {
    if (document.hidden) {
      this.#source?.close();
      this.#source = null;
      return;
    }
    if (this.#source && this.#source.readyState !== EventSource.CLOSED) return;
    this.#source = new EventSource(this.#url);
    for (const name of ["jobs", "progress"]) this.#source.addEventListener(name, () => this.#onChange());
  }
}
