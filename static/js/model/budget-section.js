// The error budget: asking for an offer, and accepting it.

import { element, flexRow } from "../dom.js";
import { formatCount, formatPercent, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field, labeledBox, select } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { busyButton } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { taskLink } from "./sample-gaps.js";

const BUDGETS = [0.01, 0.02, 0.05, 0.1];
const USUAL_BUDGET = 0.05;

/** @typedef {{model: string, may_know_sample: boolean}} Candidate */

/**
 * The form that asks for an offer. It shows no figure for any budget beforehand, because each would be another look at
 * the sample.
 *
 * @param {Candidate[]} models
 * @param {{offers: any[], looks: number}} history
 * @param {import("./learning-view.js").Change} change
 */
export function budgetForm(models, { offers, looks }, change) {
  const chosen = offers[0]?.budget ?? USUAL_BUDGET;
  const budgets = [...new Set([...BUDGETS, chosen])].sort((a, b) => a - b).map((value) =>
    labeledBox({ type: "radio", name: "budget", value, checked: value === chosen }, formatPercent(value)),
  );
  const choice = select("model", models.map(({ model }) => [model, model]), models[0].model);
  const declaration = labeledBox({ name: "independent" }, t("budget.independent"));
  const showDeclaration = () => (declaration.hidden = !models[choice.selectedIndex].may_know_sample);
  choice.addEventListener("change", showDeclaration);
  showDeclaration();
  const modelField = field(t("quality.model"), choice);
  modelField.hidden = models.length === 1;
  const choices = element("div", { class: "row budgets", role: "radiogroup", "aria-labelledby": "budget-title" }, budgets);
  return buildForm([choices, modelField, declaration, element("p", { class: "hint" }, t("budget.looks", { looks }))], {
    action: t("budget.ask"),
    submit: (/** @type {any} */ { elements: { budget, independent } }) =>
      change("post", "offers", { model: choice.value, budget: Number(budget.value), independent: independent.checked }),
    // These errors are about the request as a whole.
    fields: { model: "" },
  }).element;
}

/**
 * What an offer would label, by label.
 *
 * @param {any} offer
 * @param {((withoutLabels: string[]) => Promise<void>) | null} accept null if the user may only look
 */
export function offerDetails(offer, accept) {
  /** @type {any[]} */
  const labels = offer.labels.filter((/** @type {any} */ { label, tasks }) => label !== "" && tasks > 0);
  const errorRate = 1 - offer.accuracy.share.value;
  // Among many labels some are unlucky, so they share the 5% chance of a false alarm.
  const gathers = (/** @type {any} */ { accuracy }) => chanceOfErrors(accuracy, errorRate) < 0.05 / labels.length;
  labels.sort((a, b) => Number(gathers(b)) - Number(gathers(a)));
  const boxes = labels.map(({ label }) =>
    element("input", { type: "checkbox", checked: true, "aria-label": t("budget.accept-label", { label }) }),
  );
  const skipped = () => labels.filter((_, index) => !boxes[index].checked);
  const acceptText = () => t("budget.accept", { tasks: skipped().reduce((rest, { tasks }) => rest - tasks, offer.tasks) });
  const button = accept && busyButton("button primary", acceptText(), () => accept(skipped().map(({ label }) => label)));
  for (const box of boxes) box.addEventListener("change", () => button?.replaceChildren(acceptText()));
  const cells = (/** @type {any} */ entry) => [formatCount(entry.tasks), errorCell(entry.accuracy, gathers(entry))];
  const rows = labels.map((entry, index) => [element("bdi", {}, entry.label), ...cells(entry), ...(accept ? [boxes[index]] : [])]);
  const total = [element("b", {}, t("budget.all")), ...cells(offer), ...(accept ? [""] : [])];
  const headers = ["label", "tasks", "wrong", ...(accept ? ["accept"] : [])].map((name) => t(`budget.column.${name}`));
  const worst = labels.filter(gathers).map(({ label }) => label);
  return [
    element("div", { class: "dense offer" }, table(t("budget.table"), headers, [total, ...rows], [1, 2, 3])),
    worst.length > 0 && element("p", { class: "notice warn" }, t("budget.gathers", { labels: worst.join(", ") })),
    element("p", {}, t("budget.errors", { errors: Math.round(errorRate * offer.tasks), most: offer.max_errors })),
    flexRow(button),
    element("p", { class: "hint" }, t("budget.consequence")),
  ];
}

/**
 * Why an accepted offer no longer promises anything.
 *
 * @param {any} project
 * @param {{changed_tasks: number[]}} offer
 */
export function lostBoundNotice(project, { changed_tasks: tasks }) {
  return [
    element("p", { class: "notice warn" }, t(tasks.length > 0 ? "budget.lost.changed" : "budget.lost.unverified")),
    flexRow(taskLink(project, tasks, t("budget.lost.show"))),
  ];
}

/**
 * The binomial chance of at least this many errors.
 *
 * @param {{compared: number, matched: number}} accuracy
 * @param {number} rate
 */
function chanceOfErrors({ compared, matched }, rate) {
  let [chance, logTerm] = [1, compared * Math.log1p(-rate)];
  for (let errors = 0; errors < compared - matched; errors++) {
    chance -= Math.exp(logTerm);
    logTerm += Math.log(((compared - errors) * rate) / ((errors + 1) * (1 - rate)));
  }
  return chance;
}

/**
 * @param {{compared: number, matched: number}} accuracy
 * @param {boolean} standsOut
 */
function errorCell({ compared, matched }, standsOut) {
  if (compared === 0) return "–";
  const counts = element("span", { class: "interval" }, t("quality.matched", { matched: compared - matched, compared }));
  return [counts, " ", element(standsOut ? "strong" : "span", {}, formatRate(1 - matched / compared))];
}
