// The headline of a report. It needs none of the report's own sentences, whose catalogue is large.

import { element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";
import { hasAccepted, incompleteSearches, isDefect, isTooSmall, leakageGap, observationsOf, problemsOf } from "./checks.js";
import { headingOf } from "./problem-text.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("./checks.js").Problem} Problem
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
 * Fills the page's headline with the report's verdict.
 *
 * @param {HTMLElement} heading
 * @param {Report} report
 * @param {"uploaded" | "cleaned"} [files] which of a data check's files it is about
 */
export function showVerdict(heading, report, files = "uploaded") {
  const fitness = fitnessOf(report);
  const problems = problemsOf(report);
  const defect = problems.find(isDefect);
  const look = { unchecked: "warn", small: "skipped" }[fitness] ?? fitness;
  const isPartial = fitness === "pass" && incompleteSearches(report).length > 0;
  const isAccepted = report.checks.some(hasAccepted);
  // The uploaded files can have had further defects, which cleaning has removed.
  const tally = files === "cleaned" && isAccepted ? "check.cleaned.accepted" : tallyKey(problems, isAccepted, isPartial ? "partial" : fitness);
  const sequel = withObservationCount(defect ? headingOf(defect, report) : t(tally), problems);
  const plain = files === "cleaned" && fitness === "pass" ? "check.cleaned.fit" : `report.verdict.${fitness}`;
  const answer = t(isPartial ? "report.verdict.partial" : plain);
  renderIfChanged(heading, [answer, sequel, files], () => [
    verdict(/** @type {any} */ (look), answer),
    element("span", {}, " ", files === "cleaned" && `${t("check.cleaned.after")} `, sequel),
  ]);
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
