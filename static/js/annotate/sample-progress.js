import { byId, element, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { noticeBox } from "../ui/notice.js";

/** Reading the sample takes the server longer than an answer does. */
const INTERVAL_MS = 2_000;

/**
 * Whether the user came from the Model page to label the sample. Annotators may not open that page, and are told nothing.
 *
 * @param {any} project
 */
export function cameForSample(project) {
  return new URLSearchParams(location.search).get("for") === "sample" && mayOpen(project, "model");
}

/** Says how many tasks of the random sample are left, and leads back to the Model page at the sample's end. */
export class SampleProgress {
  #parts;
  #hasHeldDrawnTask = false;
  #nextAt = 0;
  #isScheduled = false;

  /**
   * @param {object} parts
   * @param {import("../api.js").API} parts.api
   * @param {{id: number}} parts.project
   * @param {import("./outbox.js").Outbox} parts.outbox
   * @param {import("./task-queue.js").TaskQueue} parts.queue
   */
  constructor(parts) {
    this.#parts = parts;
    parts.queue.addEventListener("change", () => this.#schedule());
    parts.outbox.addEventListener("drained", () => this.#schedule());
  }

  /** Only the server knows whether a task was drawn, so the user's own steps change nothing at once. */
  change() {}

  #schedule() {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setTimeout(() => this.#load(), this.#nextAt - performance.now());
  }

  async #load() {
    const { api, project } = this.#parts;
    this.#isScheduled = false;
    this.#nextAt = performance.now() + INTERVAL_MS;
    // The queue and the outbox report a lost connection.
    const status = await api.get(`/projects/${project.id}/sample`).catch(() => null);
    if (status?.sample) this.#show(status.sample);
  }

  /** @param {{open: number, settled: number, contested: number, undecided: number[], comes_first: boolean}} sample */
  #show({ open, settled, contested, undecided, comes_first: comesFirst }) {
    Object.assign(byId("own-progress"), { hidden: false, max: open + contested + settled || 1, value: contested + settled });
    Object.assign(byId("tasks-left"), { hidden: false, textContent: t("desk.sample.left", { count: open }) });
    const heldTasks = this.#parts.queue.tasks.map((/** @type {any} */ { task }) => task.id);
    // The sample lists its undecided tasks only while they are few.
    const holdsDrawnTask = undecided.length < open + contested || heldTasks.some((id) => undecided.includes(id));
    this.#hasHeldDrawnTask ||= holdsDrawnTask;
    const isPastEnd = comesFirst && this.#hasHeldDrawnTask && !holdsDrawnTask;
    const state = open + contested === 0 ? "done" : open === 0 || isPastEnd ? "rest" : null;
    renderIfChanged(byId("goal"), state, () => (state ? this.#endNotice(state) : []));
  }

  /** @param {string} state */
  #endNotice(state) {
    const back = element("a", { class: "button small primary", href: pageURL(this.#parts.project, "model") }, t("desk.sample.back"));
    return noticeBox("good", "status", element("p", {}, t(`desk.sample.${state}`)), back);
  }
}
