import { element, flexRow, folded, renderIfChanged, stack, tightStack } from "../dom.js";
import { formatPercent } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { placeInLine } from "../jobs/waiting.js";
import { field } from "../settings/controls.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { noticeBox } from "../ui/notice.js";
import { busyButton, withAction } from "../ui/row-action.js";
import { reportURL } from "../versions/addresses.js";
import { gateFindings, isActive } from "../versions/verdict.js";
import { modelDownload, modelList } from "./model-list.js";
import { briefLine, installAdvice, modelName, muted, pageButton, paragraph, roughTime, waitingTime } from "./parts.js";
import { ADVISED_SECONDS } from "./state.js";
import { errorSentence, hasSetback, resultHeadline, testResult } from "./test-result.js";
import { useForSuggestions } from "./whisper-choice.js";

/** @typedef {import("./state.js").State} State */
/** @typedef {import("./state.js").Training} Training */
/** @typedef {import("./state.js").Result} Result */

/** The second step: starting a training, waiting for it, and its result. */
export class TrainingStep {
  #page;
  #refresh;
  #words;
  /** @type {number | "new" | null} the training that the user has asked to see instead of the latest */
  #opened = null;
  // Each part is rendered by itself, so that progress never replaces a button or a term that is being typed.
  #summary = stack();
  #buttons = flexRow();
  #models = stack();

  /**
   * @param {import("./state.js").Page} page
   * @param {import("./state.js").Refresh} refresh
   * @param {import("./my-words.js").MyWords} words
   */
  constructor(page, refresh, words) {
    this.#page = page;
    this.#refresh = refresh;
    this.#words = words;
    this.element = stack(this.#summary, this.#words.element, this.#buttons, this.#models);
  }

  /** @type {(state: State) => any[]} */
  headline(state) {
    const training = this.#shown(state);
    if (!training) return planHeadline(state.plan);
    const { job, result, model, remaining_seconds: remaining, estimated_seconds: estimated } = training;
    if (isActive(job)) {
      const time = waitingTime(remaining ?? estimated);
      const answer = job.state === "queued" ? queuedSentence(training) : t("speech.learning", { time });
      return [answer, t("speech.may-leave")];
    }
    if (model && result) return resultHeadline(result, training.test_seconds);
    const ending = training.removed ?? (isStoppedByGate(training) ? "gate" : job.state);
    return [t(`speech.ended.${ending}`), t(ending === "erased" ? "speech.erased-why" : "speech.nothing-lost")];
  }

  /** @type {(state: State, isLeading: boolean) => void} */
  show(state, isLeading) {
    if (!isLeading) this.#opened = null;
    const training = this.#shown(state);
    this.#words.element.hidden = true;
    if (training && isActive(training.job)) this.#showProgress(training);
    else if (training?.model && training.result) this.#showResult(state, training, training.result, isLeading);
    else this.#showPlan(state, training, isLeading);
    const stored = state.trainings.filter(({ model }) => model !== null && (isLeading || !training?.model));
    const tested = isLeading ? training?.id : undefined;
    /** @param {Training} each */
    const seeTest = ({ id }) => (id === tested ? muted(t("speech.test-above")) : this.#openButton("speech.see-test", id));
    renderIfChanged(this.#models, [stored, tested], () => stored.length > 0 && folded(
      t("speech.models"),
      modelList(this.#page, stored, () => this.#open(null), seeTest),
      muted(t("speech.download-hint")),
    ));
  }

  /** @param {State} state */
  #shown({ trainings }) {
    const latest = trainings.at(0);
    if (this.#opened === null || (latest && isActive(latest.job))) return latest;
    return trainings.find(({ id }) => id === this.#opened);
  }

  /** @param {number | "new" | null} training */
  #open(training) {
    this.#opened = training;
    return this.#refresh("training");
  }

  /** @type {(key: string, training: number | "new", look?: string) => HTMLElement} */
  #openButton(key, training, look = "small") {
    return busyButton(`button quiet ${look}`, t(key), () => this.#open(training));
  }

  /** @param {Training} training */
  #showProgress(training) {
    const { api, path } = this.#page;
    renderIfChanged(this.#summary, training, () => [trainingProgress(training), longClipsNote(training)]);
    const cancel = () => api.delete(`${path}/jobs/${training.id}`).finally(() => this.#open(null));
    renderIfChanged(this.#buttons, training.id, () =>
      [busyButton("button", t("speech.cancel"), cancel), muted(t("speech.cancel-text"))]);
  }

  /** @type {(state: State, training: Training, result: Result, isLeading: boolean) => void} */
  #showResult(state, training, result, isLeading) {
    const brief = () => briefLine(
      errorSentence(result),
      this.#openButton("speech.see-test", training.id),
      this.#openButton("speech.again", "new"),
      modelDownload(this.#page, training, "small quiet"),
    );
    const whole = () => [testResult(this.#page.api, result), longClipsNote(training)];
    renderIfChanged(this.#summary, [training, isLeading], isLeading ? whole : brief);
    renderIfChanged(this.#buttons, [training, isLeading, state.model?.name, state.tasks.open > 0], () =>
      isLeading && this.#resultButtons(state, training, result));
  }

  /** @type {(state: State, training: Training, result: Result) => unknown[]} */
  #resultButtons({ model, tasks }, training, result) {
    const { project } = this.#page;
    const isUnused = model?.name !== training.model;
    const use = () => useForSuggestions(this.#page, training.model ?? "").finally(() => this.#refresh());
    const again = this.#openButton("speech.again", "new", "");
    if (result.outcome === "better") {
      const useIt = isUnused && busyButton("button primary", t("speech.use"), use);
      return [useIt, modelDownload(this.#page, training), again, muted(t("speech.download-hint"))];
    }
    const useAnyway = isUnused && busyButton("button quiet", t("speech.use-anyway"), use);
    if (hasSetback(result)) {
      const check = pageButton(project, "tasks", t("speech.check-transcripts"), "primary");
      return [check, useAnyway, again, muted(t("speech.setback-advice"))];
    }
    const more = tasks.open > 0
      ? pageButton(project, "annotate", t("speech.correct-more"), "primary")
      : pageButton(project, "sources", t("speech.add-recordings"), "primary");
    return [more, useAnyway, again, muted(t("speech.more-helps"))];
  }

  /** @type {(state: State, ended: Training | undefined, isLeading: boolean) => void} */
  #showPlan({ plan, model, tasks }, ended, isLeading) {
    const { project, notice } = this.#page;
    const hasStarted = model !== null || tasks.settled > 0;
    this.#words.element.hidden = !hasStarted;
    renderIfChanged(this.#summary, [plan, ended, hasStarted], () =>
      [ended?.job.state === "failed" && failureNotice(project, ended), planText(plan, hasStarted)]);
    renderIfChanged(this.#buttons, [plan, ended, isLeading], () => {
      if (plan?.obstacle !== null) return null;
      const train = element("button", { class: isLeading ? "button primary" : "button" }, t("speech.train"));
      return [
        withAction(train, () => this.#start({}), (error) => notice.showError(error)),
        ended && isStoppedByGate(ended) && busyButton("button quiet", t("speech.anyway"), () => this.#startAnyway()),
        muted(t("speech.takes", { time: waitingTime(plan.estimated_seconds) })),
      ];
    });
  }

  /** @param {object} request */
  async #start(request) {
    await this.#words.save();
    await this.#page.api.post(`${this.#page.path}/trainings`, request);
    await this.#open(null);
  }

  #startAnyway() {
    const reason = field("reason", t("speech.reason"), { required: true, dir: "auto" });
    return openFormDialog({
      title: t("speech.anyway"),
      content: [paragraph(t("speech.anyway-text")), reason],
      action: t("speech.anyway"),
      submit: (form) => this.#start({ reason: new FormData(form).get("reason") }),
    });
  }
}

/** @param {Training} training */
function isStoppedByGate({ job: { state, gate } }) {
  return state === "failed" && gate?.failures.length > 0 && !gate.reason;
}

/** @type {(project: {id: number}, training: Training) => HTMLElement} */
function failureNotice(project, training) {
  const { gate, version, failure } = training.job;
  if (!isStoppedByGate(training)) return noticeBox("bad", "alert", element("bdi", {}, failure ?? t("jobs.failed")));
  const report = element("a", { href: reportURL(project, version) }, t("gate.repair"));
  return noticeBox("warn", "alert", [gateFindings(gate), paragraph(report)]);
}

/** @param {Training} training */
function queuedSentence({ job, waiting_seconds: seconds }) {
  if (job.waits_for_worker) return t("speech.queued-for-worker");
  return seconds ? t("speech.queued-for", { time: waitingTime(seconds) }) : t("speech.queued");
}

/** @param {Training} training */
function trainingProgress({ job, test_seconds: testSeconds }) {
  const { state, stage, progress } = job;
  const key = `speech.stage.${state === "queued" ? state : stage}`;
  const title = element("b", {}, t(hasMessage(key) ? key : "speech.stage.writing"));
  return tightStack(
    flexRow(title, element("span", { class: "muted number push" }, placeInLine(job) ?? formatPercent(progress))),
    element("progress", { value: progress, "aria-label": t("job-state.training") }),
    stage === "training" && element("p", { class: "caption" }, t("speech.next-test", { time: roughTime(testSeconds) })),
  );
}

/** @param {Training} training */
function longClipsNote({ long_clips: count }) {
  return count > 0 && muted(t("speech.long-clips", { count }));
}

/** @param {State["plan"]} plan */
function planHeadline(plan) {
  if (plan?.obstacle === "turned_off" || plan?.obstacle === "not_speech") return [t("speech.plan.unavailable")];
  if (plan?.obstacle !== null) return [t("speech.plan.title")];
  return [t(plan.seconds < ADVISED_SECONDS ? "speech.plan.possible" : "speech.plan.ready"), t("speech.plan.sequel")];
}

/** @type {(plan: State["plan"], hasStarted: boolean) => unknown} */
function planText(plan, hasStarted) {
  const advised = roughTime(ADVISED_SECONDS);
  if (plan?.obstacle === "turned_off") return muted(t("speech.plan.turned-off"));
  if (plan?.obstacle === "not_speech") return muted(t("speech.plan.not-speech"));
  if (!hasStarted) return muted(t("speech.plan.later", { advised }));
  if (plan === null) return muted(t("speech.plan.loading"));
  if (plan.install_command) return installAdvice(t("speech.plan.not-installed"), plan.install_command);
  if (plan.obstacle) {
    const counts = { min: plan.min_clips, clips: plan.clips };
    return paragraph(t("speech.plan.later", { advised }), " ", t("speech.plan.too-little", counts));
  }
  return paragraph(
    t("speech.plan.text", { model: modelName(plan.base_model), time: roughTime(plan.seconds) }),
    plan.seconds < ADVISED_SECONDS && [" ", t("speech.plan.little", { advised })],
  );
}
