import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";

/** Counting many tasks takes the server longer, and colleagues change a large number by less. */
const FEW_TASKS = 100;
const INTERVAL_MS = { few: 3_000, many: 30_000 };

/** Says how many tasks are left for the user. Their own steps change it at once, and the server corrects it later. */
export class TasksLeft {
  #api;
  #path;
  #outbox;
  #history;
  #element = byId("tasks-left");
  /** @type {{min: number, max: number | null}} */
  #bounds = { min: 0, max: 0 };
  /** The server tells annotators large numbers only in hundreds. This counts their own steps in between. */
  #estimate;
  #mayCount;
  /** The project's open tasks, which stand in where the server has stopped counting the user's. Otherwise 0. */
  #open = 0;
  #nextAt = 0;
  #isScheduled = false;

  /**
   * @param {object} parts
   * @param {import("../api.js").API} parts.api
   * @param {{id: number, permissions: string[]}} parts.project
   * @param {import("./outbox.js").Outbox} parts.outbox
   * @param {EventTarget} parts.queue
   * @param {import("./history.js").AnswerHistory} parts.history
   */
  constructor({ api, project, outbox, queue, history }) {
    this.#api = api;
    this.#path = `/projects/${project.id}`;
    this.#mayCount = project.permissions.includes("results");
    this.#estimate = Number(sessionStorage.getItem(this.#storageKey));
    this.#outbox = outbox;
    this.#history = history;
    history.addEventListener("change", () => this.#show(this.#bounds));
    queue.addEventListener("change", () => this.#schedule());
    outbox.addEventListener("drained", () => this.#schedule());
  }

  /** @param {number} step -1 for a task that is done, and 1 for one that is back */
  change(step) {
    const { min, max } = this.#bounds;
    this.#estimate += step;
    this.#show(min === max ? { min: min + step, max: min + step } : this.#bounds);
  }

  get #storageKey() {
    return `quorum.estimate.${this.#path}/tasks-left`;
  }

  #schedule() {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setTimeout(() => this.#load().finally(() => (this.#isScheduled = false)), this.#nextAt - performance.now());
  }

  /** Does nothing while answers are on their way, because the server does not know them yet. */
  async #load() {
    const { revision, pending } = this.#outbox;
    if (pending.length > 0) return;
    // The queue and the outbox report a lost connection.
    const bounds = await this.#api.get(`${this.#path}/tasks-left`).catch(() => null);
    if (!bounds) return;
    const counts = bounds.max === null && this.#mayCount && (await this.#api.get(`${this.#path}/counts`).catch(() => null));
    this.#open = counts ? counts.tasks.open : 0;
    this.#nextAt = performance.now() + (bounds.min < FEW_TASKS ? INTERVAL_MS.few : INTERVAL_MS.many);
    if (revision === this.#outbox.revision) {
      this.#estimate = Math.min(Math.max(this.#estimate, bounds.min), bounds.max ?? bounds.min);
      this.#show(bounds);
    } else setTimeout(() => this.#schedule());
  }

  /** @param {{min: number, max: number | null}} bounds */
  #show(bounds) {
    const { min, max } = (this.#bounds = bounds);
    sessionStorage.setItem(this.#storageKey, String(this.#estimate));
    const done = this.#history.count;
    Object.assign(byId("own-progress"), { hidden: min <= 0 || max === null, max: done + (max ?? min), value: done });
    this.#element.hidden = min <= 0;
    if (min === max) this.#element.textContent = t("desk.left.exactly", { count: min });
    else if (this.#open > 0) this.#element.textContent = t("desk.left.open", { limit: this.#open });
    else if (max !== null && min === 1) this.#element.textContent = t("desk.left.under", { limit: max + 1 });
    else if (this.#estimate > min) this.#element.textContent = t("desk.left.about", { limit: this.#estimate });
    else this.#element.textContent = t("desk.left.over", { limit: min });
  }
}
