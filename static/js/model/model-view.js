import { byId, renderIfChanged } from "../dom.js";
import { WorkerNotice } from "../jobs/waiting.js";
import { isActive } from "../versions/verdict.js";
import { connectionSection, costSection } from "./facts.js";
import { FailureList } from "./failure-list.js";
import { ModelLayout } from "./model-layout.js";
import { RunList } from "./run-list.js";
import { standingOf } from "./standing.js";

const POLL_INTERVAL_MS = 1_000;

/** Loads a project's model and its runs, and shows them. Runs and training raise no live events, so it polls then. */
export class ModelView {
  #page;
  #onNewDrafts;
  #layout;
  #runs;
  #failures;
  #workerNotice;
  /** The models that have written suggestions, other than the built-in one. */
  #candidates = [];
  /** The number of drafts that the rest of the page knows of. */
  #drafts = null;
  #counts = null;
  #judged = null;
  #wasBusy = false;
  #timer = 0;
  #latestLoad = 0;
  #isUnreachable = false;

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {() => void} onNewDrafts called once the runs that wrote them have ended
   */
  constructor(page, onNewDrafts) {
    this.#page = page;
    this.#onNewDrafts = onNewDrafts;
    this.#layout = new ModelLayout(page, () => this.#poll());
    this.#workerNotice = new WorkerNotice(page.api);
    this.#runs = new RunList(page);
    this.#failures = new FailureList(page, this.#layout.actions);
  }

  /** @param {{model: string, may_know_sample: boolean}[]} models those that an error budget can be set for */
  offerTo(models) {
    const candidates = models.map(({ model, may_know_sample }) => ({ model, may_know_sample }));
    if (JSON.stringify(candidates) === JSON.stringify(this.#candidates)) return;
    this.#candidates = candidates;
    this.#poll();
  }

  /** @param {boolean} isTick whether it only follows the progress of a run or a training */
  async load(isTick = false) {
    const { api, path, project } = this.#page;
    const load = ++this.#latestLoad;
    clearTimeout(this.#timer);
    // The runs come first, so that the totals are never older than a run that has just ended.
    const runs = await this.#runs.fetch();
    const isBusy = runs.runs.some(isActive);
    const [status, failures, learning, counts, judged] = await Promise.all([
      api.get(`${path}/model`),
      this.#failures.fetch(),
      this.#layout.learning.fetch(),
      // Counting and measuring read all tasks, which is too much to do every second.
      isTick && isBusy ? this.#counts : api.get(`${path}/counts`),
      isTick && (isBusy || !this.#wasBusy) ? this.#judged : this.#layout.judge.fetch(),
    ]);
    if (load !== this.#latestLoad) return;
    const { model } = status;
    const [, { classifier }] = learning;
    [this.#counts, this.#judged, this.#wasBusy] = [counts, judged, isBusy];
    const isWorking = (isBusy || classifier?.is_training) && !project.archived_at;
    this.#workerNotice.watch(isWorking ? ["suggestions"] : []);
    const standing = standingOf(model, runs.runs);
    this.#layout.show({ status, standing, learning, judged, candidates: this.#candidates, counts: counts.tasks });
    this.#failures.show(failures, model !== null && !isBusy);
    this.#runs.show(runs, model?.prices.currency ?? null);
    byId("accuracy-link").hidden = status.predictions === 0 && this.#candidates.length === 0 && !classifier?.model;
    renderIfChanged(byId("cost"), status, costSection);
    renderIfChanged(byId("connection"), model, () => connectionSection(model, this.#layout.actions));
    this.#drafts ??= status.predictions;
    if (!isBusy && this.#drafts !== status.predictions) {
      this.#drafts = status.predictions;
      this.#onNewDrafts();
    }
    if (isWorking) this.#pollSoon(true);
  }

  #pollSoon(isTick) {
    clearTimeout(this.#timer);
    if (!document.hidden) this.#timer = setTimeout(() => this.#poll(isTick), POLL_INTERVAL_MS);
  }

  async #poll(isTick = false) {
    const { notice } = this.#page;
    try {
      await this.load(isTick);
      if (this.#isUnreachable) notice.clear();
      this.#isUnreachable = false;
    } catch (error) {
      if (!this.#isUnreachable) notice.showError(error, () => this.#poll());
      this.#isUnreachable = true;
      if (error.isTemporary) this.#pollSoon(false);
    }
  }
}
