// The loop that saves answers: a random sample, a model that learns, and an error budget for its labels.

import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { showToast } from "../ui/toast.js";
import { budgetForm, lostBoundNotice, offerDetails } from "./budget-section.js";
import { classifierSection } from "./classifier-section.js";
import { sampleSection } from "./sample-section.js";

/**
 * Sends a request to a part of the project, and reloads the page's data.
 * @typedef {(method: "put" | "post" | "patch" | "delete", part: string, body?: object) => Promise<void>} Change
 */

export class LearningView {
  #page;
  #onChange;
  /** @type {Change | null} */
  #change = null;

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {() => Promise<void>} onChange reloads the page's data
   */
  constructor(page, onChange) {
    this.#page = page;
    this.#onChange = onChange;
    if (page.may("curate") && !page.project.archived_at) this.#change = (...request) => this.#send(...request);
  }

  fetch() {
    return Promise.all(["sample", "classifier", "offers"].map((part) => this.#page.api.get(`${this.#page.path}/${part}`)));
  }

  /**
   * @param {any[]} responses the result of `fetch`
   * @param {import("./budget-section.js").Candidate[]} others the other models that have written suggestions
   * @param {boolean} isConnected whether the project has a model of its own
   * @returns {string[] | null} how things stand and what follows from it, if there is anything to say
   */
  show([sampleStatus, status, history], others, isConnected) {
    const [{ sample }, { classifier }, { project }] = [sampleStatus, status, this.#page];
    const models = [...(classifier?.model ? [{ model: classifier.model, may_know_sample: false }] : []), ...others];
    const offer = history.offers[0]?.is_current && !history.offers[0].is_accepted ? history.offers[0] : null;
    const change = this.#change;
    renderIfChanged(byId("classifier"), [status, sampleStatus.proposal, sample?.is_representative], () =>
      classifierSection(status, sampleStatus, change));
    const usesModel = sample !== null || isConnected || models.length > 0;
    renderIfChanged(byId("sample"), [sampleStatus, usesModel, project.dispatch, classifier === null], () =>
      usesModel ? sampleSection(project, sampleStatus, classifier !== null, change) : [],
    );
    const mayAsk = sample?.is_complete && sample.is_draw_known && models.length > 0;
    const lost = history.offers.find((/** @type {any} */ each) => each.is_bound_lost);
    byId("budget").hidden = sample === null && !lost;
    renderIfChanged(byId("budget-hint"), sample?.project_tasks, () => [sample && t("budget.hint", { tasks: sample.project_tasks })]);
    renderIfChanged(byId("budget-form"), [mayAsk, mayAsk && models, history.looks], () => [
      mayAsk ? change && budgetForm(models, history, change) : element("p", { class: "muted" }, t("budget.not-yet")),
    ]);
    const accept = change && ((/** @type {string[]} */ labels) => this.#accept(offer, labels));
    const link = element("a", { href: `${pageURL(project, "quality")}#accept-section` }, t("budget.see-accepted"));
    const isAccepted = history.offers[0]?.is_accepted;
    const hasEnded = history.offers.length > 0 && !offer && !isAccepted;
    renderIfChanged(byId("offer"), [offer, isAccepted, hasEnded, lost], () => [
      ...(lost ? lostBoundNotice(project, lost) : []),
      (lost || isAccepted) && element("p", {}, link),
      hasEnded && element("p", { class: "muted" }, t("budget.ended")),
      ...(offer?.tasks > 0 ? offerDetails(offer, accept) : []),
    ]);
    if (sample?.is_draw_known === false) return [t("sample.unknown"), t("sample.unknown-next")];
    if (lost) return [t("budget.standing.lost"), t("budget.standing.lost-next")];
    return headline(sample, classifier, history.offers[0], offer, models);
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
    showToast(t("budget.accepted", { tasks: accepted }), { undo });
  }

  /** @type {Change} */
  async #send(method, part, body) {
    const { api, path, project } = this.#page;
    try {
      await (method === "patch" ? api.patch(path, body, "*") : api[method](`${path}/${part}`, body));
    } finally {
      // The order and the share without suggestions may have changed too.
      Object.assign(project, await api.get(path));
      await this.#onChange();
    }
    if (document.activeElement === document.body) byId("headline").focus();
  }
}

/**
 * @param {any} sample
 * @param {any} classifier
 * @param {any} latest the latest offer
 * @param {any} open the same, if it can still be accepted
 * @param {unknown[]} models
 */
function headline(sample, classifier, latest, open, models) {
  if (sample === null) return null;
  if (sample.tasks === 0) return [t("sample.empty"), t("sample.needs-tasks")];
  if (open?.tasks === 0) return [t("budget.standing.nothing"), t("budget.standing.nothing-next")];
  if (open || latest?.is_accepted) {
    const promise = t("budget.standing.promise", { budget: formatPercent(latest.budget) });
    return [open ? t("budget.standing.offer", { tasks: open.tasks }) : t("budget.standing.accepted"), promise];
  }
  if (!sample.is_complete) {
    return [t("budget.standing.missing", { tasks: sample.open + sample.contested }), t("budget.standing.missing-next")];
  }
  if (sample.lost.length > 0 && !sample.is_representative) return [t("sample.incomplete"), t("sample.incomplete-next")];
  if (models.length > 0) return [t("budget.standing.complete"), t("budget.standing.complete-next")];
  return [t("budget.standing.complete"), classifier && t("learning.next-training", { labels: classifier.labels, missing: classifier.missing_labels })];
}
