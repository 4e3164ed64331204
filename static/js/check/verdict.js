// The headline of a data check, whose reading may be doubtful, and which may have subsets.

import { element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { hasAccepted, incompleteSearches, leakageGap, problemName } from "../report/checks.js";
import { fitnessOf, showVerdict, tallyKey, withObservationCount } from "../report/headline.js";
import { verdict } from "../ui/status.js";

/**
 * @typedef {import("../report/checks.js").Report} Report
 * @typedef {[look: "pass" | "warn" | "fail" | "skipped", answer: string, sequel: string]} Headline
 */

/** @type {(heading: HTMLElement, report: Report) => void} */
export function showCheckVerdict(heading, report) {
  if (!report.doubts && !report.subsets) return showVerdict(heading, report);
  /** @type {Headline} */
  const headline = report.doubts ? ["warn", t("check.doubtful"), t("check.doubtful.why")] : ofCollection(report);
  const [look, answer, reason] = headline;
  const sequel = report.doubts ? reason : withObservationCount(reason, report.problems ?? []);
  renderIfChanged(heading, [look, answer, sequel], () => [verdict(look, answer), element("span", {}, " ", sequel)]);
}

/** @type {(report: Report) => Headline} */
function ofCollection({ subsets = {}, unreadable = [], problems = [], together = [] }) {
  const reports = Object.values(subsets);
  const total = reports.length + unreadable.length;
  if (unreadable.length > 0) {
    return ["fail", t("check.subsets.incomplete"), t("check.subsets.unreadable", { part: unreadable.length, total })];
  }
  for (const severity of /** @type {const} */ (["fail", "warn"])) {
    const found = problems.filter((problem) => problem.severity === severity);
    if (found.length === 0) continue;
    const main = t("check.subsets.main", { name: problemName(found[0].id) });
    if (found.some((problem) => problem.subsets?.length === 0)) return [severity, t(`report.verdict.${severity}`), main];
    const part = new Set(found.flatMap((problem) => problem.subsets)).size;
    return [severity, t(`check.subsets.${severity}`, { part, total }), main];
  }
  const all = [...reports, ...together];
  const isAccepted = all.some(({ checks }) => checks.some(hasAccepted));
  const tally = (/** @type {string} */ state) => t(tallyKey(problems, isAccepted && state === "pass", state));
  const unchecked = reports.filter(leakageGap).length;
  if (unchecked > 0) return ["warn", t("check.subsets.unchecked", { part: unchecked, total }), tally("unchecked")];
  if (all.some((each) => incompleteSearches(each).length > 0)) return ["pass", t("report.verdict.partial"), tally("partial")];
  if (reports.every((each) => fitnessOf(each) === "small")) return ["skipped", t("report.verdict.small"), tally("small")];
  return ["pass", t("report.verdict.pass"), tally("pass")];
}
