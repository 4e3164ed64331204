// The headline of a data check, whose reading may be doubtful, and which may have subsets.

import { element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { hasAccepted, incompleteSearches, leakageGap, problemName } from "../report/checks.js";
import { fitnessOf, showVerdict } from "../report/report-view.js";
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
  const [look, answer, sequel] = headline;
  renderIfChanged(heading, headline, () => [verdict(look, answer), element("span", {}, " ", sequel)]);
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
  const unchecked = reports.filter(leakageGap).length;
  if (unchecked > 0) return ["warn", t("check.subsets.unchecked", { part: unchecked, total }), t("report.tally.unchecked")];
  const all = [...reports, ...together];
  if (all.some((each) => incompleteSearches(each).length > 0)) return ["pass", t("report.verdict.partial"), t("report.tally.partial")];
  if (reports.every((each) => fitnessOf(each) === "small")) return ["skipped", t("report.verdict.small"), t("report.tally.small")];
  const tally = all.some(({ checks }) => checks.some(hasAccepted)) ? "accepted" : problems.length > 0 ? "minor" : "pass";
  return ["pass", t("report.verdict.pass"), t(`report.tally.${tally}`)];
}
