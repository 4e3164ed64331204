import { byId, scrollToAnchor } from "../dom.js";
import { WorkerNotice } from "../jobs/waiting.js";
import { standingOf } from "../model/standing.js";
import { showHeadline } from "../ui/headline.js";
import { CaptionsStep } from "./captions-step.js";
import { MyWords } from "./my-words.js";
import { dueStep, isBeingCut, isTraining, unfinishedWork } from "./state.js";
import { SuggestionsStep } from "./suggestions-step.js";
import { TrainingStep } from "./training-step.js";

/** The server asks Python for a plan, so new labels reload it at most this often. */
const PLAN_INTERVAL_MS = 30_000;

/** Loads what the three steps show. One of them leads, and gives the page its headline. */
export class SpeechView {
  #page;
  #loadSoon;
  #steps;
  #workerNotice;
  /** @type {import("./state.js").State | null} */
  #state = null;
  /** @type {import("./state.js").StepName | undefined} the step that the user has turned to */
  #chosen = location.hash === "#captions" ? "captions" : undefined;
  /** @type {{model?: string, settled: number, at: number} | null} what the plan was last requested for */
  #planned = null;
  #latestLoad = 0;

  /**
   * @param {import("./state.js").Page} page
   * @param {() => void} loadSoon
   */
  constructor(page, loadSoon) {
    this.#page = page;
    this.#loadSoon = loadSoon;
    this.#workerNotice = new WorkerNotice(page.api);
    const refresh = this.#refresh.bind(this);
    const words = new MyWords(page);
    this.#steps = {
      suggestions: new SuggestionsStep(page, refresh, words),
      training: new TrainingStep(page, refresh, words),
      captions: new CaptionsStep(page, refresh),
    };
    for (const [name, step] of Object.entries(this.#steps)) byId(name).append(step.element);
  }

  async load() {
    const load = ++this.#latestLoad;
    const known = this.#state;
    // The runs come first, so that the totals are never older than a run that has just ended.
    const { runs } = await this.#get("model/runs");
    const [status, { trainings }, { captions }, { tasks }, recordings, local] = await Promise.all([
      ...["model", "trainings", "captions", "counts", "source-search?limit=1"].map((path) => this.#get(path)),
      known?.local ?? this.#get("model/local"),
    ]);
    await this.#addCutFailures(captions);
    if (load !== this.#latestLoad) return;
    const { model, predictions, language_mismatches: mismatches, detected_languages: detected } = status;
    const standing = standingOf(model, runs);
    const plan = this.#state?.plan ?? null;
    // The end of a training is news, whichever step the user has turned to.
    if (this.#state && isTraining(this.#state.trainings) && !isTraining(trainings)) this.#chosen = undefined;
    this.#state = {
      model, predictions, mismatches, detected, standing, local, tasks, recordings, plan, trainings, captions,
    };
    this.#show(this.#state);
    if (!known) scrollToAnchor();
    this.#loadPlan(this.#state);
    const work = this.#page.project.archived_at ? [] : unfinishedWork(this.#state);
    this.#workerNotice.watch(work);
    // Progress raises no live events.
    if (work.length > 0 && !document.hidden) this.#loadSoon();
  }

  /** @param {string} resource */
  #get(resource) {
    return this.#page.api.get(`${this.#page.path}/${resource}`);
  }

  /** @param {import("./state.js").CaptionFile[]} captions */
  async #addCutFailures(captions) {
    const waiting = captions.filter(isBeingCut);
    if (waiting.length === 0) return;
    const { sources } = await this.#get("source-search?state=failed");
    for (const file of waiting) file.cutFailure = sources.find((/** @type {any} */ { id }) => id === file.source)?.failure;
  }

  /** @param {import("./state.js").State} state */
  async #loadPlan({ model, tasks: { settled } }) {
    const last = this.#planned;
    const isRecent = last && (last.settled === settled || Date.now() < last.at + PLAN_INTERVAL_MS);
    if (isRecent && last.model === model?.name) return;
    const request = { model: model?.name, settled, at: Date.now() };
    this.#planned = request;
    const isLoaded = await this.#page.notice.attempt(async () => {
      const plan = await this.#get("training-plan");
      if (this.#state && request === this.#planned) this.#show(Object.assign(this.#state, { plan }));
    });
    if (!isLoaded) this.#planned = null;
  }

  /** @param {import("./state.js").State} state */
  #show(state) {
    const hadFocus = document.activeElement !== document.body;
    const leading = this.#chosen ?? dueStep(state);
    for (const [name, step] of Object.entries(this.#steps)) {
      step.show(state, name === leading);
      byId(name).hidden = false;
      byId(name).ariaCurrent = name === leading ? "step" : null;
    }
    const [answer, sequel] = this.#steps[leading].headline(state);
    showHeadline(byId("headline"), answer, sequel);
    // A later load can overtake the one that a button started, and is then the one that removes the button.
    if (hadFocus) this.#recoverFocus();
  }

  /** @param {import("./state.js").StepName} [step] */
  async #refresh(step) {
    this.#chosen = step;
    await this.#page.notice.loading(() => this.load());
    this.#recoverFocus();
  }

  /** If the focused button is gone, moves the focus to the headline, which says what came of pressing the button. */
  #recoverFocus() {
    if (document.activeElement === document.body) byId("headline").focus({ preventScroll: true });
  }
}
