import { API, APIError, UNREACHABLE } from "../api.js";
import { track } from "../readiness.js";
import { OutboxStorage } from "./outbox-storage.js";

const INITIAL_DELAY_MS = 1_000;
const MAX_DELAY_MS = 30_000;
const TIMEOUT_MS = 30_000;
/** After this many internal server errors, the fault is taken to lie with the entry. */
const MAX_FAILURES = 3;

/** Each request is safe to repeat. Answers name their task, because a restored database reuses assignment IDs. */
const REQUESTS = {
  submit: (api, path, { answer, task }, take) =>
    api.post(`${path}/annotation`, { answer, take, task: task.id, swapped: task.swapped }),
  correct: (api, path, { answer, task }) =>
    api.put(`${path}/annotation`, { answer, task: task.id, swapped: task.swapped }),
  withdraw: (api, path) => api.delete(`${path}/annotation`),
  skip: (api, path) => api.delete(path),
  unskip: (api, path) => api.post(`${path}/heartbeat`),
};

/**
 * Sends a user's answers, skips and undos in the background, in order, until the server has accepted or refused each.
 * They are stored first, so they survive a reload, a crash and an expired session. A refused answer stays until the
 * user dismisses it. An entry on which the server keeps failing holds up only those of its own task.
 *
 * Events: `change`; `sent` and `refused`, whose `detail` is `{entry, result}` and `{entry}`; `drained` when
 * nothing is pending but what is stuck.
 */
export class Outbox extends EventTarget {
  /** Why sending has to wait, or null. */
  error = null;
  /** Increases with every change, so that a response that was requested before one can be recognised as outdated. */
  revision = 0;

  #api;
  #storage;
  #lockName;
  #take;
  #isFlushing = false;
  #isLoggedOut = false;
  #delay = INITIAL_DELAY_MS;
  #timer = 0;
  /** The number of internal server errors, by the key of an entry. */
  #failures = new Map();

  /**
   * @param {Session} session
   * @param {{take?: (entry: OutboxEntry) => number}} [options] `take`: how many tasks to lease with an answer
   */
  constructor({ api, user }, { take = () => 0 } = {}) {
    super();
    this.#api = new API({
      onLoggedOut: () => {
        this.#isLoggedOut = true;
        api.loggedOut();
      },
    });
    this.#storage = new OutboxStorage(user.id);
    this.#lockName = `quorum.outbox.${user.id}`;
    this.#take = take;
    this.#storage.observe(() => this.#changed());
    addEventListener("online", () => this.flush());
    addEventListener("beforeunload", (event) => {
      if (this.pending.length > 0 && !this.#isLoggedOut) event.preventDefault();
    });
  }

  get pending() {
    return this.#storage.pending;
  }

  /** The entries on which the server keeps failing, and the others of their tasks. */
  get stuck() {
    const { pending } = this;
    const tasks = new Set(pending.filter((entry) => this.#keepsFailing(entry)).map(({ task }) => task.id));
    return pending.filter(({ task }) => tasks.has(task.id));
  }

  get refused() {
    return this.#storage.entries.filter((entry) => entry.refusal);
  }

  /** @param {{action: string, project: number, assignment: number, task: object, answer?: string}} entry */
  add(entry) {
    this.#storage.append(entry);
    this.#changed();
    if (!this.error) this.flush();
  }

  /** Removes an assignment's last entry if it is this action and was never sent. Returns whether it did. */
  cancel(action, assignment) {
    const last = this.pending.findLast((entry) => entry.assignment === assignment);
    if (last?.action !== action || last.isAttempted) return false;
    this.dismiss(last);
    return true;
  }

  dismiss(entry) {
    this.#failures.delete(entry.key);
    this.#storage.remove(entry);
    this.#changed();
  }

  /** Queues a refused entry again. */
  retry(entry) {
    this.#storage.remove(entry);
    this.add({ ...entry, refusal: undefined });
  }

  /** Sends what is pending now. After a failure, tries again with exponential backoff. */
  async flush() {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    clearTimeout(this.#timer);
    const failedTasks = new Set();
    const sendNext = () => this.#sendNext(failedTasks);
    try {
      // One tab sends at a time, which keeps the order. Browsers offer locks only over HTTPS and on localhost.
      while (this.#next(failedTasks)) await track(navigator.locks?.request(this.#lockName, sendNext) ?? sendNext());
      this.error = null;
    } catch (error) {
      this.error = error;
    }
    if (this.pending.length > 0) {
      this.#timer = setTimeout(() => this.flush(), this.#delay);
      this.#delay = Math.min(2 * this.#delay, MAX_DELAY_MS);
    } else this.#delay = INITIAL_DELAY_MS;
    this.#isFlushing = false;
    this.dispatchEvent(new Event("change"));
    if (!this.error) this.dispatchEvent(new Event("drained"));
  }

  #keepsFailing({ key }) {
    return this.#failures.get(key) >= MAX_FAILURES;
  }

  /** The oldest entry that is not stuck, or else the oldest whose task has not failed in this round. */
  #next(failedTasks) {
    const stuckKeys = new Set(this.stuck.map(({ key }) => key));
    const entries = this.pending.filter(({ task }) => !failedTasks.has(task.id));
    return entries.find(({ key }) => !stuckKeys.has(key)) ?? entries[0];
  }

  async #sendNext(failedTasks) {
    const entry = this.#next(failedTasks);
    if (!entry) return;
    this.#storage.save({ ...entry, isAttempted: true });
    let result;
    try {
      const path = `/assignments/${entry.assignment}`;
      result = await withTimeout(REQUESTS[entry.action](this.#api, path, entry, this.#take(entry)));
    } catch (error) {
      // Other statuses, such as a proxy's 502, are about the server as a whole.
      if (error.status === 500) {
        this.#failures.set(entry.key, (this.#failures.get(entry.key) ?? 0) + 1);
        if (this.#keepsFailing(entry)) return void failedTasks.add(entry.task.id);
      }
      if (error.isTemporary || error.status === 401) throw error;
      return this.#refuse(entry, error);
    }
    this.error = null;
    this.dismiss(entry);
    this.dispatchEvent(new CustomEvent("sent", { detail: { entry, result } }));
  }

  #refuse(entry, { status, message }) {
    const refused = { ...entry, refusal: { status, message } };
    this.error = null;
    if (entry.answer === undefined) this.#storage.remove(entry);
    else this.#storage.save(refused);
    this.#changed();
    this.dispatchEvent(new CustomEvent("refused", { detail: { entry: refused } }));
  }

  #changed() {
    this.revision += 1;
    this.dispatchEvent(new Event("change"));
  }
}

/** A connection that dies silently would otherwise hold up the outbox for minutes, without a word to the user. */
function withTimeout(request) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new APIError(0, UNREACHABLE)), TIMEOUT_MS);
    request.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
