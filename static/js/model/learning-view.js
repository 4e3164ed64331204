// The loop that saves answers: a random sample, a model that learns, and the tasks that it takes over.

import { byId, element, flexRow, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { showToast } from "../ui/toast.js";
import { distinctAmounts, openOffers } from "./amounts.js";
import { classifierSection, curveQuestion, nextTraining, trainingQuestion, trainingStep } from "./classifier-section.js";
import { modelTestForm } from "./model-test.js";
import { changeProject } from "./project-change.js";
import { showQuestion } from "./question-fold.js";
import { taskLink } from "./sample-gaps.js";
import { sampleQuestion, sampleSection } from "./sample-section.js";
import { Takeover } from "./takeover.js";
import { readinessHeadline } from "./test-readiness.js";
import { sampleStep } from "./test-steps.js";

/**
 * Sends a request to a part of the project, and reloads the page's data.
 * @typedef {(method: "put" | "post" | "patch" | "delete", part: string, body?: object) => Promise<void>} Change
 */

export class LearningView {
  /** @type {Change | null} null if the user may only look */
  change = null;
  #page;
  #onChange;
  #redraw;
  /** @type {Takeover | null} */
  #takeover = null;
  #hasTested = false;
  /** Why the server refused the test that the page asked for by itself. */
  #refusal = "";

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {() => Promise<void>} onChange reloads the page's data
   * @param {() => void} redraw calls `show` again with the same data
   */
  constructor(page, onChange, redraw) {
    this.#redraw = redraw;
    this.#page = page;
    this.#onChange = onChange;
    if (page.may("curate") && !page.project.archived_at) this.change = (...request) => this.#send(...request);
  }

  fetch() {
    return Promise.all(["sample", "classifier", "offers"].map((part) => this.#page.api.get(`${this.#page.path}/${part}`)));
  }

  /**
   * @param {any[]} responses the result of `fetch`
   * @param {import("./model-test.js").Candidate[]} others the other models that have written suggestions
   * @param {boolean} isConnected whether the project has a model of its own
   * @param {import("./takeover.js").TaskCounts} counts
   * @param {boolean} isOpen false while the view is folded, when it must not spend one of the sample's tests
   * @returns {string[] | null} how things stand and what follows from it, if there is anything to say
   */
  show([sampleStatus, status, { offers }], others, isConnected, counts, isOpen) {
    const [{ sample }, { classifier }, { project }] = [sampleStatus, status, this.#page];
    const models = [...(classifier?.model ? [{ model: classifier.model, may_know_sample: false }] : []), ...others];
    const { change } = this;
    const usesModel = sample !== null || isConnected || models.length > 0;
    const showsSteps = isTesting(sample, classifier);
    renderIfChanged(byId("classifier"), [classifier, showsSteps], () => classifierSection(classifier, change, showsSteps));
    renderIfChanged(byId("sample"), [sampleStatus, usesModel, project.dispatch, classifier === null], () =>
      usesModel ? sampleSection(project, sampleStatus, classifier !== null, change) : [],
    );
    const open = openOffers(offers);
    const outlook = this.#showAmounts(distinctAmounts(open), counts);
    const offer = this.#takeover?.offer;
    showQuestion("how-known", [sample, offer, classifier === null], () => sampleQuestion(sample, offer, classifier !== null, change));
    showQuestion("more-labels", [classifier?.curve, sample?.is_representative], () => classifier && curveQuestion(classifier, sample));
    showQuestion("next-training", classifier, () => classifier && trainingQuestion(classifier, change));
    const accepted = offers.find((/** @type {any} */ each) => each.is_accepted);
    const lost = offers.find((/** @type {any} */ each) => each.is_bound_lost);
    renderIfChanged(byId("taken-over"), [accepted?.id, lost], () => accepted && acceptedNotice(project, lost));
    const mayTest = sample?.is_complete && sample.is_draw_known && sample.tasks > 0 && counts.open > 0;
    if (mayTest && change && isOpen && !accepted) this.#testOnce(models, open);
    const untested = mayTest ? models.filter(({ model }) => model !== open[0]?.model || open[0].choices === 1) : [];
    const refusal = mayTest && open.length === 0 && this.#refusal;
    renderIfChanged(byId("model-test"), [untested, refusal], () => [
      refusal ? element("p", { class: "notice warn" }, refusal) : null,
      untested.length > 0 && change && modelTestForm(untested, change),
    ]);
    if (sample?.is_draw_known === false) return [t("sample.unknown"), t("sample.unknown-next")];
    if (lost) return [t("budget.standing.lost"), t("budget.standing.lost-next")];
    if (open.length > 0) return outlook ?? [t("budget.standing.nothing"), t("budget.standing.nothing-next")];
    if (accepted) return [t("budget.standing.accepted"), t("budget.standing.rest", { count: counts.open + counts.contested })];
    return headline(sampleStatus, classifier, models, counts);
  }

  /**
   * Returns the steps that lead to the model's first test, or null if they are done.
   *
   * @param {any[]} responses the result of `fetch`
   */
  steps([sampleStatus, { classifier }]) {
    if (!isTesting(sampleStatus.sample, classifier)) return null;
    return {
      model: classifier && !classifier.failure ? { value: classifier, render: () => trainingStep(classifier) } : null,
      people: sampleStep(this.#page.project, sampleStatus, this.change),
      outcome: t("learning.step.decide"),
    };
  }

  /**
   * @param {any[]} amounts
   * @param {import("./takeover.js").TaskCounts} counts
   */
  #showAmounts(amounts, counts) {
    renderIfChanged(byId("offer"), amounts, () => {
      const accept = this.change && this.#accept.bind(this);
      this.#takeover = amounts.length > 0 ? new Takeover(amounts, accept, this.#redraw) : null;
      return this.#takeover?.element;
    });
    return this.#takeover?.show(counts);
  }

  /**
   * Testing a new model makes later limits more cautious, so a page that stays open does not follow each retraining.
   *
   * @param {import("./model-test.js").Candidate[]} models
   * @param {any[]} open the offers that can be accepted
   */
  async #testOnce(models, open) {
    if (this.#hasTested || models.length === 0 || models[0].may_know_sample) return;
    this.#hasTested = true;
    // Somebody has asked for these offers with a budget or a model of their own choice.
    if (open.some(({ choices, model }) => choices === 1 || model.split("@")[0] !== models[0].model.split("@")[0])) return;
    try {
      await this.#page.api.post(`${this.#page.path}/offer-choices`, { model: models[0].model });
    } catch (error) {
      this.#refusal = inPageWords(error).message;
    }
    await this.#onChange();
  }

  /**
   * @param {{id: number}} offer
   * @param {string[]} withoutLabels
   */
  async #accept(offer, withoutLabels) {
    const { api, path } = this.#page;
    const accepting = api.post(`${path}/offers/${offer.id}/acceptances`, { without_labels: withoutLabels });
    const { id, accepted } = await accepting.finally(this.#onChange);
    const undo = () => api.delete(`${path}/acceptances/${id}`).then(this.#onChange);
    showToast(t("budget.accepted", { count: accepted }), { undo });
    byId("headline").focus();
  }

  /** @type {Change} */
  async #send(method, part, body) {
    const { api, path } = this.#page;
    this.#refusal = "";
    const send = () => (method === "patch" ? api.patch(path, body, "*") : api[method](`${path}/${part}`, body));
    await changeProject(this.#page, send, this.#onChange).catch((error) => Promise.reject(inPageWords(error)));
  }
}

/** @type {(sample: any, classifier: any) => boolean} whether the first test still waits for labels or for a training */
function isTesting(sample, classifier) {
  return sample?.tasks > 0 && (!sample.is_complete || classifier?.model === null);
}

/** @param {any} error the server's, which may advise another budget although the page has none to choose */
function inPageWords(error) {
  return error.field === "budget" ? new Error(t("takeover.unproven")) : error;
}

/**
 * @param {any} project
 * @param {{changed_tasks: number[]} | undefined} lost an accepted offer that no longer promises anything
 */
function acceptedNotice(project, lost) {
  const href = `${pageURL(project, "quality")}#accept-section`;
  const tasks = lost?.changed_tasks ?? [];
  return [
    lost && element("p", { class: "notice warn" }, t(tasks.length > 0 ? "budget.lost.changed" : "budget.lost.unverified")),
    flexRow(taskLink(project, tasks, t("budget.lost.show")), element("a", { href }, t("budget.see-accepted"))),
  ];
}

/**
 * @param {any} sampleStatus
 * @param {any} classifier
 * @param {unknown[]} models
 * @param {import("./takeover.js").TaskCounts} counts
 */
function headline(sampleStatus, classifier, models, counts) {
  const { sample } = sampleStatus;
  if (sample === null) return null;
  if (sample.tasks === 0) return [t("sample.empty"), t("sample.needs-tasks")];
  if (sample.is_complete && sample.lost.length > 0 && !sample.is_representative) return [t("sample.incomplete"), t("sample.incomplete-next")];
  const readiness = readinessHeadline(sampleStatus, models.length === 0 ? classifier : null, counts);
  if (readiness) return readiness;
  return [t("budget.standing.complete"), models.length > 0 ? t("budget.standing.complete-next") : classifier && nextTraining(classifier)];
}
