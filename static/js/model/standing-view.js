import { byId, element, flexRow, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatMoney } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { showHeadline } from "../ui/headline.js";
import { busyButton } from "../ui/row-action.js";
import { isActive } from "../versions/verdict.js";
import { problemNotice } from "./problem.js";
import { prefillNotice, runHeadline, runProgress } from "./run-status.js";
import { continuation, finishedTasks, isUnfinished } from "./standing.js";

const TRIAL_TASKS = 10;
/** For each problem that a setting can solve: that setting, and the name of the step. */
const REMEDIES = {
  spending_limit: ["limits.spending", "raise-limit"],
  unauthorized: ["key", "enter-key"],
  key_missing: ["key", "enter-key"],
  unreachable: ["url", "check-settings"],
  not_found: ["url", "check-settings"],
  address_not_allowed: ["url", "check-settings"],
  invalid_response: ["url", "check-settings"],
  rate_limited: ["limits.requests_per_minute", "check-settings"],
  timeout: ["limits.timeout", "check-settings"],
};

/** The top of the page: how things stand, what is the matter, and the next step. */
export class StandingView {
  #project;
  #actions;

  /** @param {import("./actions.js").ModelActions | null} actions null if the user may only look */
  constructor(project, actions) {
    this.#project = project;
    this.#actions = actions;
  }

  /**
   * Opens the page with a model that learns or writes suggestions.
   *
   * @param {any} status the response of `GET …/model`
   * @param {import("./standing.js").Standing} standing
   * @param {number} openTasks the number of tasks that wait for answers
   * @param {string[] | null} outlook where the sample and the error budget stand. It leads unless a model is connected.
   */
  show({ model, predictions }, { name, run }, openTasks, outlook) {
    const isPaused = Boolean(this.#project.archived_at) && run !== undefined && isActive(run);
    const leads = name === "none" && outlook !== null;
    const sentences = leads ? outlook : runHeadline(isPaused ? "paused" : name, model, run, predictions);
    showHeadline(byId("headline"), ...sentences);
    this.#showOutlook(leads ? null : outlook);
    this.#showRun(model, { name, run }, openTasks, { hasStep: !leads, hasProgress: true });
    this.#showPrefill(model !== null && !this.#project.dispatch.prefill);
  }

  /**
   * Opens the page with a judge, whose run is mentioned only while it is unfinished.
   *
   * @param {any} model
   * @param {import("./standing.js").Standing} standing
   * @param {{sentences: string[], tip?: HTMLElement | null}} headline
   * @param {boolean} showsSteps whether the steps of the test show the run's progress
   * @param {string[] | null} outlook where the error budget stands
   */
  showJudge(model, standing, { sentences: [answer, sequel], tip }, showsSteps, outlook) {
    showHeadline(byId("headline"), answer, sequel, tip);
    this.#showOutlook(outlook);
    this.#showRun(model, standing, 0, { hasStep: isUnfinished(standing), hasProgress: !showsSteps });
    this.#showPrefill(false);
  }

  #showOutlook(outlook) {
    byId("budget-standing").hidden = outlook === null;
    byId("budget-standing").textContent = outlook?.filter(Boolean).join(" ") ?? "";
  }

  #showRun(model, { name, run }, openTasks, { hasStep, hasProgress }) {
    const active = run && isActive(run) ? run : null;
    renderIfChanged(byId("run-progress"), hasProgress && active, (shown) => shown && runProgress(shown));
    const trouble = run?.problem ? { state: run.state, problem: run.problem, retry_at: run.retry_at } : null;
    renderIfChanged(byId("problem"), trouble, () => (trouble ? problemNotice(trouble) : []));
    // The buttons of an active run must not be replaced while somebody presses them.
    const step = active ? [run.id, REMEDIES[run.problem?.code]] : [name, run, model, openTasks];
    renderIfChanged(byId("next-step"), hasStep && step, () => (hasStep ? this.#nextStep(name, model, run, openTasks) : []));
  }

  #showPrefill(isOff) {
    renderIfChanged(byId("prefill-off"), isOff, () => (isOff ? prefillNotice(this.#project) : []));
  }

  #nextStep(name, model, run, openTasks) {
    if (name === "none") {
      const whisper = element("a", { href: pageURL(this.#project, "speech") }, t("progress.next.whisper.title"));
      return [element("p", {}, t("model.purpose")), mayOpen(this.#project, "speech") && element("p", {}, whisper)];
    }
    if (!this.#actions) return [];
    const start = (key, options, kind) => busyButton(`button ${kind ?? ""}`, t(key), () => this.#actions.start(options));
    const startAll = (kind) => start("model.step.all", {}, kind);
    if (run && isActive(run)) {
      const cancel = busyButton("button", t("model.step.cancel"), () => this.#actions.cancel(run));
      return [flexRow(this.#remedy(run, {}), cancel)];
    }
    if (name === "failed" || name === "cancelled") {
      const remedy = this.#remedy(run, { thenStart: continuation(run) }, "primary");
      const resume = start("model.step.continue", continuation(run), remedy ? "" : "primary");
      return [flexRow(remedy, resume), hint(t("model.hint.rest"))];
    }
    if (openTasks === 0) {
      const upload = element("a", { class: "button primary", href: pageURL(this.#project, "sources") });
      upload.append(t("model.step.upload"));
      return [flexRow(upload), hint(t("model.hint.no-tasks"))];
    }
    if (name === "untried") {
      const trial = () => this.#actions.start({ max_tasks: TRIAL_TASKS });
      const tryIt = busyButton("button primary", t("model.step.try", { number: TRIAL_TASKS }), trial);
      return [flexRow(tryIt, startAll()), hint(t("model.hint.waiting", { count: openTasks }))];
    }
    const isNeeded = name === "partial" || !model.automatic;
    return [flexRow(startAll(isNeeded ? "primary" : "")), hint(t("model.hint.all"), " ", estimate(model, run, openTasks))];
  }

  #remedy({ problem }, options, kind) {
    const [field, step] = REMEDIES[problem?.code] ?? [];
    return field && busyButton(`button ${kind ?? ""}`, t(`model.step.${step}`), () => this.#actions.edit({ field, ...options }));
  }
}

/** What all waiting tasks would cost at the rate of a trial. */
function estimate({ prices }, run, openTasks) {
  if (run.max_tasks === null || run.usage.cost === 0 || finishedTasks(run) === 0) return null;
  const cost = (run.usage.cost / finishedTasks(run)) * openTasks;
  return t("model.hint.estimate", { count: openTasks, cost: formatMoney(cost, prices.currency) });
}

const hint = (...text) => element("p", { class: "muted" }, text);
