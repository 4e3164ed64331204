// Draws a report from its JSON, for a project's version and for a data set from elsewhere.

import { element } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { helpTip } from "../ui/help-tip.js";
import { acceptedList } from "./acceptance.js";
import {
  MIN_EXAMPLES, describeCheck, hasAccepted, hasTrait, incompleteSearches, isDefect, isTooSmall, leakageGap, observationsOf,
  problemOf, problemsOf, reasonForSkipping,
} from "./checks.js";
import { fitnessOf } from "./headline.js";
import { problemView } from "./problem-view.js";
import { headed, withoutQuestions } from "./reading.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("./checks.js").Check} Check
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Rows} Rows
 * @typedef {{main?: unknown, status?: unknown, choices?: unknown, more?: unknown, isActedOn?: boolean}} Actions children of
 *   `element`. `more` is folded away with the evidence, and so are the controls of an observation, unless it `isActedOn`.
 * @typedef {import("./examples.js").Origin & import("./acceptance.js").Decisions & {
 *   actions: (problem: Problem, check: Check, rows?: Rows) => Actions, titleOf?: (question: string) => string,
 *   remark?: string}} Subject
 */

const MAX_NAMED_COLUMNS = 3;

/**
 * The paragraphs below the headline, which say what the checks could not tell.
 *
 * @param {Report} report
 * @param {"version" | "files"} subject
 */
export function reportSummary(report, subject) {
  const gap = leakageGap(report);
  const incomplete = incompleteSearches(report);
  const names = incomplete.map(({ id }) => describeCheck(id, "name"));
  const isTooLarge = incomplete.some((check) => check.not_searched?.some(({ cause }) => cause === "size"));
  return [
    incomplete.length > 0 && t("report.gap.not-searched", { checks: formatList(names) }),
    isTooLarge && t("report.gap.too-large"),
    gap && t(gap === "one-split" ? `report.gap.one-split.${subject}` : `report.gap.${gap}`),
    isTooSmall(report) && fitnessOf(report) !== "fail" && t("report.gap.small", { minimum: MIN_EXAMPLES }),
    report.settings_file && t("report.settings-used", { name: report.settings_file }),
    report.settings.text_is_the_answer && t("report.gap.transcripts"),
  ].flatMap((content) => (content ? [element("p", { class: "readable" }, content)] : []));
}

/**
 * @param {Report} report
 * @param {import("./checks.js").Findings} findings
 * @param {Subject} subject
 */
export function reportBody(report, findings, subject) {
  const view = (/** @type {Problem} */ problem) => problemView(problem, report, findings, subject);
  const open = withoutQuestions(problemsOf(report), findings);
  const passed = foldedPasses(report, findings);
  const withRows = passed.filter(({ id }) => findings.checks[id]);
  const noteOf = (/** @type {Check} */ check) => noteOnRows(check, findings.checks[check.id]);
  const doubts = passedChecks(report).filter((check) => !passed.includes(check));
  const [defects, observations] = [open.filter(isDefect), observationsOf(open)];
  const tip = report.inputs.length > 1 && helpTip(t("report.splits"), t("report.splits.meaning"));
  const silent = passed.filter((check) => !withRows.includes(check));
  const skipped = report.checks.filter((check) => check.verdict === "skipped");
  const folds = [
    acceptedList(report, subject),
    fold("pass", passed.length, [
      element("div", {}, withRows.map(noteOf).map(view)),
      element("ul", {}, silent.map(({ id }) => element("li", {}, describeCheck(id, "name")))),
    ]),
    skippedChecks("skipped", skipped.filter((check) => incompleteSearches(report).includes(check))),
    skippedChecks("unsuited", skipped.filter((check) => !incompleteSearches(report).includes(check))),
  ];
  return [
    (defects.length > 0 || report.doubts) && headed(problemsTitle(report, defects.length), [subject.remark, " ", tip], defects.map(view)),
    observationsSection(observations.map(view)),
    doubts.length > 0 && headed(t("problem.doubts"), t("problem.doubts.hint"), doubts.map(noteOf).map(view)),
    element("div", { class: "folds" }, folds),
  ].filter(Boolean);
}

/** @type {(report: Report) => Check[]} the checks that have passed and take part in no problem or observation */
function passedChecks(report) {
  const listed = problemsOf(report);
  return report.checks.filter((check) =>
    check.verdict === "pass" && !hasAccepted(check) && !listed.some(({ checks }) => checks.includes(check.id)));
}

/**
 * The passed checks that a report folds away. A few wrong labels are worth correcting, so their check stays in view.
 *
 * @type {(report: Report, findings: import("./checks.js").Findings) => Check[]}
 */
export function foldedPasses(report, findings) {
  return passedChecks(report).filter((check) => !(findings.checks[check.id] && hasTrait(check, "doubts_labels")));
}

/** @param {HTMLElement[]} views */
export function observationsSection(views) {
  return views.length > 0 && headed(t("problem.observations"), t("problem.observations.hint"), views);
}

/** @type {(report: Report, count: number) => string} what a doubtful reading has found holds only if the reading does */
export function problemsTitle({ doubts }, count) {
  if (doubts) return count === 0 ? t("problem.if-right.none") : t("problem.if-right", { total: count });
  return t("problem.count", { count });
}

/** @type {(check: Check, rows?: Rows) => Problem} the rows that a passed check has flagged */
function noteOnRows(check, rows) {
  const columns = check.id === "stats.columns" ? Object.keys(rows?.columns ?? {}) : [];
  return { ...problemOf(check), rows: rows?.rows ?? null, columns: columns.length <= MAX_NAMED_COLUMNS ? columns : [] };
}

/**
 * A progress bar with its caption.
 *
 * @param {string} text
 * @param {number | null} fraction null while it is not known
 */
export function progressOf(text, fraction) {
  return [
    element("p", { class: "muted", role: "status" }, text),
    element("progress", { max: 1, value: fraction, "aria-label": text }),
  ];
}

/** @type {(kind: "skipped" | "unsuited", skipped: Check[]) => HTMLElement[]} */
function skippedChecks(kind, skipped) {
  const reasons = [...new Set(skipped.map(reasonForSkipping))].map((reason) => {
    const checks = skipped.filter((check) => reasonForSkipping(check) === reason);
    const names = checks.map(({ id }) => describeCheck(id, "name"));
    return [element("dt", {}, reason), element("dd", { class: "muted" }, names.join(" · "))];
  });
  return fold(kind, skipped.length, element("dl", {}, reasons));
}

/** @type {(kind: "pass" | "skipped" | "unsuited", count: number, content: unknown) => HTMLElement[]} */
function fold(kind, count, content) {
  const summary = element("summary", {}, t(`report.others.${kind}`, { count }));
  return count > 0 ? [element("details", { class: "other-checks" }, summary, content)] : [];
}
