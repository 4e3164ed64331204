// The headline of a report. It needs none of the report's own sentences, whose catalogue is large.

import { element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";
import { hasAccepted, incompleteSearches, isDefect, isTooSmall, leakageGap, observationsOf, problemsOf } from "./checks.js";
import { headingOf } from "./problem-text.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {[look: "pass" | "warn" | "fail" | "skipped", answer: string, sequel: string]} Headline
 */

/**
 * Whether to train on the data. Data that is too small, or whose leakage was not checked, is never fit.
 *
 * @param {Report} report
 */
export function fitnessOf(report) {
  const worst = ["fail", "warn"].find((name) => problemsOf(report).some(({ severity }) => severity === name));
  return worst ?? (leakageGap(report) ? "unchecked" : isTooSmall(report) ? "small" : "pass");
}

/**
 * @param {Report} report
 * @param {string} [fit] the answer for data that is fit to train on
 * @returns {Headline}
 */
export function headlineOf(report, fit = t("report.verdict.pass")) {
  const fitness = fitnessOf(report);
  const problems = problemsOf(report);
  const defect = problems.find(isDefect);
  const look = /** @type {Headline[0]} */ ({ unchecked: "warn", small: "skipped" }[fitness] ?? fitness);
  const state = fitness === "pass" && incompleteSearches(report).length > 0 ? "partial" : fitness;
  const reason = defect ? headingOf(defect, report) : t(tallyKey(problems, report.checks.some(hasAccepted), state));
  return [look, state === "pass" ? fit : t(`report.verdict.${state}`), withObservationCount(reason, problems)];
}

/** @type {(heading: HTMLElement, headline: Headline) => void} */
export function showHeadlineOf(heading, [look, answer, sequel]) {
  renderIfChanged(heading, [look, answer, sequel], () => [verdict(look, answer), element("span", {}, " ", sequel)]);
}

/** @type {(report: Report, name: string) => Headline} names the version, instead of calling it "this" */
export function versionHeadline(report, name) {
  const [look, answer, sequel] = headlineOf(report);
  return [look, answer === t("report.verdict.partial") ? answer : t(`fitness.${fitnessOf(report)}`, { name }), sequel];
}

/**
 * Returns the key of the sentence that says that no defect is open.
 *
 * @param {Problem[]} observations
 * @param {boolean} isAccepted whether any finding is accepted
 * @param {string} state the report's fitness, or `partial` if a search left rows out
 */
export function tallyKey(observations, isAccepted, state) {
  if (observations.length > 0) return isAccepted ? "report.tally.defects-accepted" : "report.tally.no-defect";
  return `report.tally.${isAccepted ? "accepted" : state}`;
}

/** @type {(sentence: string, problems: Problem[]) => string} */
export function withObservationCount(sentence, problems) {
  const count = observationsOf(problems).length;
  return count > 0 ? `${sentence} ${t("report.observations", { count })}` : sentence;
}
