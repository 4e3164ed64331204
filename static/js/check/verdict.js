// The headline of a data check, whose reading may be doubtful, and which may have subsets.

import { t } from "../i18n/messages.js";
import { MIN_EXAMPLES, hasAccepted, incompleteSearches, isDefect, leakageGap, problemName } from "../report/checks.js";
import { fitnessOf, headlineOf, showHeadlineOf, tallyKey, withObservationCount } from "../report/headline.js";
import { headingOf } from "../report/problem-text.js";

/**
 * @typedef {import("../report/checks.js").Report} Report
 * @typedef {import("../report/headline.js").Headline} Headline
 */

/**
 * @param {HTMLElement} heading
 * @param {Report} report
 * @param {import("./plan.js").Plan} [plan] without it, the verdict is only about the uploaded files
 */
export function showCheckVerdict(heading, report, plan) {
  if (report.doubts) return showHeadlineOf(heading, ["warn", t("check.doubtful"), t("check.doubtful.why")]);
  if (!report.subsets) return showHeadlineOf(heading, plan ? ofPlan(report, plan) : headlineOf(report));
  const [look, answer, reason] = ofCollection(report);
  showHeadlineOf(heading, [look, answer, withObservationCount(reason, report.problems ?? [])]);
}

/**
 * The verdict on the uploaded files, until the download fixes all their defects. Then it is that on the download.
 *
 * @type {(report: Report, plan: import("./plan.js").Plan) => Headline}
 */
function ofPlan(report, plan) {
  const defects = plan.problems.filter(isDefect);
  const fixed = defects.filter((problem) => plan.fixes(problem)).length;
  if (fixed === 0) return headlineOf(report);
  if (fixed < defects.length || plan.added.length > 0) {
    const [look, answer] = headlineOf(report);
    return [look, answer, `${headingOf(defects[0], report)} ${t("check.verdict.some-fixed", { part: fixed, count: defects.length })}`];
  }
  const [look, answer] = headlineOf({ ...report, problems: [] }, t("check.verdict.fit"));
  const tally = [t("check.verdict.fixed", { count: fixed }), report.checks.some(hasAccepted) && t("check.verdict.rest-accepted")];
  const sequel = withObservationCount(tally.filter(Boolean).join(" "), report.problems ?? []);
  // Cleaning may leave too few rows for the checks to tell.
  return look === "pass" && plan.rowCount < MIN_EXAMPLES ? ["skipped", t("report.verdict.small"), sequel] : [look, answer, sequel];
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
