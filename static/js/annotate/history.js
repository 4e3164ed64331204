/**
 * @typedef {object} OwnAnswer
 * @property {number} assignment
 * @property {object} task
 * @property {string} answer
 * @property {boolean} counted false if it came too late
 * @property {boolean} changeable
 * @property {boolean} [withdrawable] false if it can only be corrected
 */

/** As many as the server lets their author change. */
const MAX_ANSWERS = 50;
const REFRESH_INTERVAL_MS = 60_000;

/** The user's recent answers and unread remarks. Changes show at once, and the server's view replaces them later. */
export class AnswerHistory extends EventTarget {
  /** @type {OwnAnswer[]} newest first */
  answers = [];
  remarks = [];
  /** The number of answers today. */
  count = 0;
  isLoaded = false;

  #api;
  #path;
  #outbox;

  constructor({ api, project, outbox }) {
    super();
    this.#api = api;
    this.#path = `/projects/${project.id}`;
    this.#outbox = outbox;
    setInterval(() => document.hidden || this.refresh(), REFRESH_INTERVAL_MS);
    // An export in another tab limits what can be changed.
    document.addEventListener("visibilitychange", () => document.hidden || this.refresh());
  }

  add({ assignment, task }, answer) {
    const own = { assignment, task, answer, counted: true, changeable: true };
    this.answers = [own, ...this.answers].slice(0, MAX_ANSWERS);
    this.count += 1;
    this.#changed();
  }

  /** Changes fields of the counted answer to an assignment. */
  update(assignment, fields) {
    const isTarget = (own) => own.assignment === assignment && own.counted;
    this.answers = this.answers.map((own) => (isTarget(own) ? { ...own, ...fields } : own));
    this.#changed();
  }

  remove(own) {
    this.answers = this.answers.filter((other) => other !== own);
    this.count = Math.max(this.count - 1, 0);
    this.#changed();
  }

  async dismissRemark({ id }) {
    await this.#api.delete(`${this.#path}/remarks/${id}`);
    this.remarks = this.remarks.filter((remark) => remark.id !== id);
    this.#changed();
  }

  /** Does nothing while answers are on their way, because the server does not know them yet. */
  async refresh() {
    const { revision, pending } = this.#outbox;
    if (pending.length > 0) return;
    const query = new URLSearchParams({ utc_offset: -new Date().getTimezoneOffset(), limit: MAX_ANSWERS });
    // The queue and the outbox report a lost connection.
    const desk = await this.#api.get(`${this.#path}/desk?${query}`).catch(() => null);
    if (!desk || revision !== this.#outbox.revision) return;
    // The server lists tasks without their suggestions, which the desk needs again if an answer is undone.
    const served = new Map(this.answers.map(({ assignment, task }) => [assignment, task]));
    this.answers = desk.answers.map((own) => ({ ...own, task: { ...served.get(own.assignment), ...own.task } }));
    [this.remarks, this.count] = [desk.remarks, desk.answers_today];
    this.isLoaded = true;
    this.#changed();
  }

  #changed() {
    this.dispatchEvent(new Event("change"));
  }
}
