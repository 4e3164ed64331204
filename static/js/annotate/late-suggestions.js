import { byId } from "../dom.js";

const POLL_INTERVAL_MS = 2000;

/** Asks for the draft of a task that was leased before the model had written one, while its answer is untouched. */
export class LateSuggestions {
  #api;
  /** Identifies the current wait, so that responses to earlier ones are ignored. */
  #wait = null;
  #timer = 0;

  constructor(api) {
    this.#api = api;
  }

  /** Calls `onArrival` once `held.task` has got a suggestion or a reason for having none, unless `stop` is called first. */
  waitFor(held, onArrival) {
    this.stop();
    if (held.task.may_get_suggestion && !held.task.suggestion) this.#ask((this.#wait = { held, onArrival }));
  }

  stop() {
    clearTimeout(this.#timer);
    this.#wait = null;
    byId("suggestion-pending").hidden = true;
  }

  async #ask(wait) {
    // People can work without a draft, so a failure only ends the wait.
    const result = await this.#api.post(`/assignments/${wait.held.assignment}/suggestion`).catch(() => ({}));
    if (wait !== this.#wait) return;
    const { pending = false, ...suggestion } = result;
    byId("suggestion-pending").hidden = !pending;
    if (pending) this.#timer = setTimeout(() => this.#ask(wait), POLL_INTERVAL_MS);
    if (!suggestion.suggestion && !suggestion.no_suggestion) return;
    Object.assign(wait.held.task, suggestion);
    wait.onArrival();
  }
}
