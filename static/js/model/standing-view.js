import { byId, element, flexRow, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatMoney, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { showHeadline } from "../ui/headline.js";
import { busyButton } from "../ui/row-action.js";
import { isActive } from "../versions/verdict.js";
import { isLocal } from "./local-models.js";
import { problemNotice } from "./problem.js";
import { continuation, finishedTasks } from "./standing.js";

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
   * @param {import("./standing.js").Standing} standing
   * @param {number} openTasks the number of tasks that wait for answers
   * @param {string[] | null} outlook where the sample and the error budget stand. It leads unless a model is connected.
   */
  show({ model, predictions }, { name, run }, openTasks, outlook) {
    const isPaused = Boolean(this.#project.archived_at) && run !== undefined && isActive(run);
    const leads = name === "none" && outlook !== null;
    showHeadline(byId("headline"), ...(leads ? outlook : headline(isPaused ? "paused" : name, model, run, predictions)));
    byId("budget-standing").hidden = leads || outlook === null;
    byId("budget-standing").textContent = outlook?.filter(Boolean).join(" ") ?? "";
    byId("next-step").hidden = leads;
    showProgress(run && isActive(run) ? run : null);
    const trouble = run?.problem ? { state: run.state, problem: run.problem, retry_at: run.retry_at } : null;
    renderIfChanged(byId("problem"), trouble, () => (trouble ? problemNotice(trouble) : []));
    // The buttons of an active run must not be replaced while somebody presses them.
    const step = run && isActive(run) ? [run.id, REMEDIES[run.problem?.code]] : [name, run, model, openTasks];
    renderIfChanged(byId("next-step"), step, () => this.#nextStep(name, model, run, openTasks).filter(Boolean));
    const isHidden = model !== null && !this.#project.dispatch.prefill;
    renderIfChanged(byId("prefill-off"), isHidden, () => (isHidden ? this.#prefillNotice() : []));
  }

  #nextStep(name, model, run, openTasks) {
    if (name === "none") return [element("p", {}, t("model.purpose"))];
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
      return [flexRow(remedy, resume), hint(t(run.max_tasks === null ? "model.hint.all" : "model.hint.rest"))];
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

  #prefillNotice() {
    const href = pageURL(this.#project, "settings");
    const link = mayOpen(this.#project, "settings") && element("a", { href }, t("model.prefill-on"));
    return element("div", { class: "notice warn" }, element("p", {}, t("model.prefill-off")), link);
  }
}

function headline(name, model, run, predictions) {
  if (name === "none") return [t("model.standing.none")];
  const values = { model: model.name, count: predictions };
  const newTasks = t(model.automatic ? "model.sequel.automatic" : "model.sequel.manual");
  if (name === "untried") return [t("model.standing.untried", values), newTasks];
  if (run.state === "done") {
    return [t("model.standing.done", values), name === "partial" ? t("model.sequel.partial") : newTasks];
  }
  if (name === "running" && isDownloading(run)) {
    return [t("model.standing.downloading", values), t("model.sequel.share", { share: formatPercent(run.downloaded) })];
  }
  if (name === "running" && isLocal(model) && run.tasks === null) return [t("model.standing.loading", values)];
  const sequel = run.tasks && t("model.sequel.progress", { finished: finishedTasks(run), count: run.tasks });
  return [t(`model.standing.${name}`, values), sequel];
}

function isDownloading({ downloaded }) {
  return downloaded !== null && downloaded < 1;
}

function progressOf(run) {
  if (isDownloading(run)) return { value: run.downloaded, max: 1 };
  return { value: run.tasks ? finishedTasks(run) : 0, max: run.tasks || 1 };
}

function showProgress(run) {
  const state = run && progressOf(run);
  const bar = () => element("progress", { ...state, "aria-label": t("model.progress") });
  renderIfChanged(byId("run-progress"), state, () => (state ? bar() : []));
}

/** What all waiting tasks would cost at the rate of a trial. */
function estimate({ prices }, run, openTasks) {
  if (run.max_tasks === null || run.usage.cost === 0 || finishedTasks(run) === 0) return null;
  const cost = (run.usage.cost / finishedTasks(run)) * openTasks;
  return t("model.hint.estimate", { count: openTasks, cost: formatMoney(cost, prices.currency) });
}

const hint = (...text) => element("p", { class: "muted" }, text);
