import { trackedFetch } from "../readiness.js";

/**
 * @typedef {object} HeldTask
 * @property {number} assignment
 * @property {object} task
 * @property {{answer: string, remark: string}} [returned] set if an expert sent the user's answer back
 * @property {string} [withdrawn] the answer that the user took back
 */

/** How many tasks the desk asks for. The server hands out fewer when few are left. */
export const MAX_TASKS = 10;

const RENEW_INTERVAL_MS = 60_000;
const POLL_INTERVAL_MS = 20_000;
const IDLE_TIMEOUT_MS = 10 * 60_000;
const FINISHING_ACTIONS = new Set(["submit", "skip"]);

/**
 * The tasks that the user holds, in the order to answer them. Renews their leases while the user works, and releases
 * them when the user leaves.
 *
 * Events: `change` when the server has changed the list or could not be asked.
 */
export class TaskQueue extends EventTarget {
  /** @type {HeldTask[]} */
  tasks = [];
  /** Why the last request for tasks failed, or null. */
  error = null;
  /** Whether the server has said that no task is left. */
  isExhausted = false;
  /** Whether the lease on the first task has ended. */
  hasLostLease = false;
  /** @type {Set<number>} the IDs of all tasks that the server has listed */
  served = new Set();

  #api;
  #path;
  #query;
  #outbox;
  #drafts;
  #timer = 0;
  #isRefreshing = false;
  #lastActivity = Date.now();

  /** With `captions`, only the tasks of that caption file are asked for. */
  constructor({ api, project, outbox, drafts, captions }) {
    super();
    this.#api = api;
    this.#path = `/projects/${project.id}/assignments`;
    this.#query = new URLSearchParams({ take: MAX_TASKS, ...(captions && { captions }) });
    this.#outbox = outbox;
    this.#drafts = drafts;
    outbox.addEventListener("sent", ({ detail: { entry, result } }) => {
      if (entry.project === project.id && result?.served) this.#update(result.served);
    });
    for (const event of ["pointerdown", "keydown"]) addEventListener(event, () => this.#noteActivity(), true);
    document.addEventListener("visibilitychange", () => document.hidden || this.refresh());
    addEventListener("online", () => this.refresh());
    addEventListener("pagehide", () => this.release());
  }

  /** Removes the first task. */
  shift() {
    this.hasLostLease = this.isExhausted = false;
    return this.tasks.shift();
  }

  /** Puts a task first. */
  unshift(held) {
    this.hasLostLease = this.isExhausted = false;
    this.tasks = [held, ...this.tasks.filter(({ assignment }) => assignment !== held.assignment)];
  }

  /** Forgets the tasks, because their content has changed, and asks for them again. */
  reload() {
    this.tasks = [];
    return this.refresh();
  }

  /** Renews the leases and asks for more tasks. */
  async refresh() {
    if (this.#isRefreshing) return;
    this.#isRefreshing = true;
    const { revision } = this.#outbox;
    let served;
    try {
      served = await this.#api.post(`${this.#path}?${this.#query}`);
    } catch (error) {
      return this.#fail(error);
    } finally {
      this.#isRefreshing = false;
    }
    // The list may contain a task that has been answered since.
    if (revision === this.#outbox.revision) this.#update(served);
    else if (this.#outbox.pending.length === 0) await this.refresh();
    else this.#schedule();
  }

  /** Hands the tasks back to colleagues, except for those with a draft or with an answer on its way. */
  async release({ keepsDrafted = true } = {}) {
    const drafted = this.tasks.filter(({ task }) => keepsDrafted && this.#drafts.read(task.id) !== "");
    const keep = [...drafted, ...this.#outbox.pending].map(({ assignment }) => assignment);
    const request = {
      method: "POST",
      headers: { "Content-Type": "application/json", "X-Quorum-Request": "1" },
      body: JSON.stringify({ keep }),
      keepalive: true,
    };
    // If this fails, the leases expire instead.
    await trackedFetch(this.#api.url(`${this.#path}/release`), request).catch(() => {});
  }

  /** Adopts the server's list. The first task stays, because the user is working on it, and so does the order. */
  #update(served) {
    const listed = (served ? [served, ...served.upcoming] : []).map(({ assignment, task, returned }) => ({
      assignment: assignment.id,
      task,
      returned,
    }));
    for (const { task } of listed) this.served.add(task.id);
    const lastActions = new Map(this.#outbox.pending.map(({ assignment, action }) => [assignment, action]));
    const has = (list, held) => list.some(({ assignment }) => assignment === held.assignment);
    // An undone answer about another file is held, but not listed.
    const isOfOtherFile = (held) => this.#query.has("captions") && !this.served.has(held.task.id);
    const isHeld = (held) => has(listed, held) || lastActions.has(held.assignment) || isOfOtherFile(held);
    const isFinished = (held) => FINISHING_ACTIONS.has(lastActions.get(held.assignment));
    const added = listed.filter((held) => !has(this.tasks, held) && !isFinished(held));
    const rest = [...this.tasks.slice(1).filter(isHeld), ...added];
    rest.sort((a, b) => Boolean(b.returned) - Boolean(a.returned));
    this.tasks = [...this.tasks.slice(0, 1), ...rest];
    this.hasLostLease = this.tasks.length > 0 && !isHeld(this.tasks[0]);
    this.isExhausted = listed.length === 0;
    this.error = null;
    this.#schedule();
    this.dispatchEvent(new Event("change"));
  }

  #fail(error) {
    this.error = error;
    // The user was paused or has lost access, so their leases have ended.
    if (!error.isTemporary) this.tasks = [];
    this.#schedule();
    this.dispatchEvent(new Event("change"));
  }

  #schedule() {
    clearTimeout(this.#timer);
    const hasTasks = this.tasks.length > 0;
    const renew = () => {
      if (hasTasks && this.#isIdle) this.release();
      else if (hasTasks || !document.hidden) this.refresh();
    };
    this.#timer = setTimeout(renew, hasTasks && !this.error ? RENEW_INTERVAL_MS : POLL_INTERVAL_MS);
  }

  get #isIdle() {
    return Date.now() - this.#lastActivity > IDLE_TIMEOUT_MS;
  }

  #noteActivity() {
    if (this.#isIdle) this.refresh();
    this.#lastActivity = Date.now();
  }
}
