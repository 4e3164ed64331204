import { byId, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { WorkerNotice } from "../jobs/waiting.js";
import { isActive } from "../versions/verdict.js";
import { ModelActions } from "./actions.js";
import { connectionSection, costSection } from "./facts.js";
import { FailureList } from "./failure-list.js";
import { LearningView } from "./learning-view.js";
import { RunList } from "./run-list.js";
import { StandingView } from "./standing-view.js";
import { standingOf } from "./standing.js";

const POLL_INTERVAL_MS = 1_000;

/** Loads a project's model and its runs, and shows them. Runs and training raise no live events, so it polls then. */
export class ModelView {
  #page;
  #onNewDrafts;
  #actions = null;
  #standing;
  #runs;
  #failures;
  #learning;
  #workerNotice;
  /** The models that have written suggestions, other than the built-in one. */
  #candidates = [];
  /** The number of drafts that the rest of the page knows of. */
  #drafts = null;
  #counts = null;
  #showTop = () => {};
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
    if (page.may("curate") && !page.project.archived_at) this.#actions = new ModelActions(page, () => this.#poll());
    this.#standing = new StandingView(page.project, this.#actions);
    this.#workerNotice = new WorkerNotice(page.api);
    this.#runs = new RunList(page);
    this.#failures = new FailureList(page, this.#actions);
    this.#learning = new LearningView(page, () => this.#poll(), () => this.#showTop());
  }

  /** @param {{model: string, may_know_sample: boolean}[]} models those that an error budget can be set for */
  offerTo(models) {
    const candidates = models.map(({ model, may_know_sample }) => ({ model, may_know_sample }));
    if (JSON.stringify(candidates) === JSON.stringify(this.#candidates)) return;
    this.#candidates = candidates;
    this.#poll();
  }

  async load() {
    const { api, path, project } = this.#page;
    const load = ++this.#latestLoad;
    clearTimeout(this.#timer);
    // The runs come first, so that the totals are never older than a run that has just ended.
    const runs = await this.#runs.fetch();
    const isBusy = runs.runs.some(isActive);
    const [status, failures, learning, counts] = await Promise.all([
      api.get(`${path}/model`),
      this.#failures.fetch(),
      this.#learning.fetch(),
      // Counting reads an index of all tasks, which is too much to do every second.
      isBusy && this.#counts ? this.#counts : api.get(`${path}/counts`),
    ]);
    if (load !== this.#latestLoad) return;
    const { model } = status;
    const [, { classifier }] = learning;
    this.#counts = counts;
    const isWorking = (isBusy || classifier?.is_training) && !project.archived_at;
    this.#workerNotice.watch(isWorking ? ["suggestions"] : []);
    this.#showTop = () => {
      const outlook = this.#learning.show(learning, this.#candidates, model !== null, counts.tasks);
      this.#standing.show(status, standingOf(model, runs.runs), counts.tasks.open, outlook);
    };
    this.#showTop();
    this.#failures.show(failures, model !== null && !isBusy);
    this.#runs.show(runs, model?.prices.currency ?? null);
    const isFolded = classifier !== null || this.#learning.hasAmounts || this.#learning.invitesFirst;
    renderIfChanged(byId("connect"), [model === null, isFolded], () => (model === null ? this.#connectSection(isFolded) : []));
    byId("accuracy-link").hidden = status.predictions === 0 && this.#candidates.length === 0 && !classifier?.model;
    renderIfChanged(byId("cost"), status, costSection);
    renderIfChanged(byId("connection"), model, () => connectionSection(model, this.#actions));
    this.#drafts ??= status.predictions;
    if (!isBusy && this.#drafts !== status.predictions) {
      this.#drafts = status.predictions;
      this.#onNewDrafts();
    }
    if (isWorking) this.#pollSoon();
  }

  #connectSection(isFolded) {
    if (!this.#actions) return [];
    const title = element("h2", { id: "connect-title" }, t("model.connect-title"));
    const form = element("div", { class: "readable" }, this.#actions.connectForm());
    return isFolded ? element("details", { class: "folded-section" }, element("summary", {}, title), form) : [title, form];
  }

  #pollSoon() {
    clearTimeout(this.#timer);
    if (!document.hidden) this.#timer = setTimeout(() => this.#poll(), POLL_INTERVAL_MS);
  }

  async #poll() {
    const { notice } = this.#page;
    try {
      await this.load();
      if (this.#isUnreachable) notice.clear();
      this.#isUnreachable = false;
    } catch (error) {
      if (!this.#isUnreachable) notice.showError(error, () => this.#poll());
      this.#isUnreachable = true;
      if (error.isTemporary) this.#pollSoon();
    }
  }
}
