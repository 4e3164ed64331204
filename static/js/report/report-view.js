// Draws a report from its JSON, for a project's version and for a data set from elsewhere.

import { element, folded, renderIfChanged, stack, tightStack } from "../dom.js";
import { formatCount, formatDuration, formatList, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";
import {
  LABEL_CHECKS,
  MIN_EXAMPLES,
  describeCheck,
  isTooSmall,
  leakageGap,
  problemOf,
  problemsOf,
  reasonForSkipping,
  splitName,
} from "./checks.js";
import { evidence } from "./evidence.js";
import { exampleList } from "./examples.js";
import { readingSection } from "./reading.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("./checks.js").Check} Check
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Rows} Rows
 * @typedef {{main?: Node | false, more?: Node | false}} Actions `main` stands in the finding's line
 * @typedef {import("./examples.js").Origin & {actions: (check: Check, rows?: Rows) => Actions,
 *   titleOf?: (question: string) => string}} Subject
 */

/** Only their own summaries can say what these checks have found. */
const NEEDS_SUMMARY = /^(rules|changes|reading)\.|\.(minority|blocks|writing|agreement)$/;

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
 */
export function showVerdict(heading, report) {
  const fitness = fitnessOf(report);
  const count = problemsOf(report).filter(({ severity }) => severity !== "minor").length;
  const look = { unchecked: "warn", small: "skipped" }[fitness] ?? fitness;
  renderIfChanged(heading, [fitness, count], () => [
    verdict(/** @type {any} */ (look), t(`report.verdict.${fitness}`)),
    element("span", {}, " ", count > 0 ? t("report.problems", { count }) : t(`report.tally.${fitness}`)),
  ]);
}

/**
 * The paragraphs below the headline, which say what the checks could not tell.
 *
 * @param {Report} report
 * @param {"version" | "files"} subject
 */
export function reportSummary(report, subject) {
  const gap = leakageGap(report);
  return [
    gap && t(gap === "one-split" ? `report.gap.one-split.${subject}` : `report.gap.${gap}`),
    isTooSmall(report) && fitnessOf(report) !== "fail" && t("report.gap.small", { minimum: MIN_EXAMPLES }),
    report.settings_file && t("report.settings-used", { name: report.settings_file }),
    report.settings.text_is_the_answer && t("report.gap.transcripts"),
  ].flatMap((content) => (content ? [element("p", { class: "lead" }, content)] : []));
}

/**
 * @param {Report} report
 * @param {import("./checks.js").Findings} findings
 * @param {Subject} subject
 */
export function reportBody(report, findings, subject) {
  const line = (/** @type {Problem} */ problem) => problemLine(problem, findings, report, subject);
  const minor = report.checks.filter((check) =>
    check.verdict === "pass" && findings.checks[check.id] && !check.findings?.some((each) => each.accepted));
  const listed = problemsOf(report);
  const isListed = (/** @type {Check} */ { id }) => listed.some(({ checks }) => checks.includes(id));
  // A few wrong labels are worth correcting, so they are not folded away with the rest.
  listed.push(...minor.filter((check) => LABEL_CHECKS.includes(check.id) && !isListed(check)).map((c) => problemOf(c)));
  const passed = report.checks.filter((check) => check.verdict === "pass" && !isListed(check));
  const clean = passed.filter((check) => !minor.includes(check)).map(({ id }) => describeCheck(id, "name"));
  return [
    ...readingSection(report.reading),
    ...listed.map(line),
    ...accepted(report),
    ...fold("pass", passed.length, [
      passed.filter((check) => minor.includes(check)).map((check) => line(problemOf(check))),
      element("ul", {}, clean.map((name) => element("li", {}, name))),
    ]),
    ...skippedChecks(report),
    compared(report),
  ];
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

/** @param {Report} report */
function compared({ inputs, checks }) {
  /** @type {any[]} */
  const recordings = checks.find(({ id }) => id === "stats.audio")?.values.splits ?? [];
  const items = inputs.map(({ split, rows }) => {
    const seconds = recordings.find((each) => each.split === split)?.seconds;
    const duration = seconds > 0 && element("span", { class: "muted" }, " ", formatDuration(seconds));
    const size = element("b", { class: "number" }, formatCount(rows));
    return element("li", { style: { "--rows": rows } }, size, element("bdi", {}, splitName(split)), duration);
  });
  return element(
    "section",
    { class: "compared stack tight" },
    element("h2", {}, t("report.compared")),
    element("ul", {}, items),
    element("p", { class: "note muted" }, t("report.compared-note")),
  );
}

/**
 * A problem's line, which opens to the evidence of each check that adds rows of its own.
 *
 * @param {Problem} problem
 * @param {import("./checks.js").Findings} findings
 * @param {Report} report
 * @param {Subject} subject
 */
function problemLine(problem, findings, report, subject) {
  const [first, ...others] = problem.checks.flatMap((id) => report.checks.filter((check) => check.id === id));
  const repeats = others.filter(({ cause }) => cause).map(({ id }) => describeCheck(id, "name"));
  const name = describeCheck(first.id, "name");
  const { main, more } = subject.actions(first, findings.checks[first.id]);
  const sections = [
    checkEvidence(first, findings.checks[first.id], report, subject, [
      repeats.length > 0 && element("p", { class: "muted" }, t("report.repeats", { findings: formatList(repeats) })),
      more,
      report.settings_file && problem.accept.length > 0 && linesToAccept(problem),
    ]),
    ...others.filter(({ cause }) => !cause).flatMap((check) => {
      const rows = findings.checks[check.id];
      const actions = subject.actions(check, rows);
      return [
        element("h3", {}, describeCheck(check.id, "name")),
        checkEvidence(check, rows, report, subject, [actions.main && element("div", {}, actions.main), actions.more]),
      ];
    }),
  ];
  const look = problem.severity === "minor" ? "pass" : problem.severity;
  const summary = element(
    "summary",
    {},
    verdict(look, t(`report.mark.${look}`)),
    element("div", {}, element("h2", {}, name), element("p", { class: "note muted" }, describeCheck(first.id, "advice"))),
    element("span", { class: "number" }, sizeOf(problem, findings.checks[first.id], report)),
  );
  return element(
    "article",
    { class: `finding ${look}`, "aria-label": name },
    element("details", {}, summary, sections),
    element("div", { class: "main-action" }, main),
  );
}

/** @type {(problem: Problem, flagged: Rows | undefined, report: Report) => unknown} */
function sizeOf({ rows, of_rows, splits }, flagged, { inputs }) {
  const count = rows ?? flagged?.rows;
  if (!count) return null;
  const share = formatRate(count / (of_rows ?? inputs.reduce((sum, input) => sum + input.rows, 0)));
  const place = rows && inputs.length > 1 && splits.length > 0 && element("bdi", {}, splits.map(splitName).join(" / "));
  return [element("b", {}, t("report.rows", { count })), " ", share, place && [" · ", place]];
}

/** @type {(check: Check, rows: Rows | undefined, report: Report, subject: Subject, more: any[]) => HTMLElement} */
function checkEvidence(check, rows, report, subject, more) {
  const explanation = stack(
    element("p", {}, describeCheck(check.id, "meaning")),
    NEEDS_SUMMARY.test(check.id) && element("p", { lang: "en", dir: "ltr" }, check.summary),
    comparesTranscripts(check, report) && element("p", {}, t("report.transcripts")),
    ...more,
  );
  const figures = stack(evidence(check, rows, report, subject.titleOf), rows && exampleList(rows.examples, subject));
  return element("div", { class: "evidence" }, explanation, figures);
}

/** @param {Problem} problem */
function linesToAccept({ accept }) {
  const lines = accept.map((entry) => element("code", { dir: "ltr" }, `- ${entry}`));
  return folded(t("report.accept"), element("p", {}, t("report.accept-hint")), tightStack(lines));
}

/** @param {Report} report */
function accepted({ checks }) {
  const items = checks.flatMap(({ id, findings = [] }) =>
    findings
      .filter((each) => each.accepted)
      .map(({ column, reason }) => {
        const subject = [describeCheck(id, "name"), column].filter(Boolean).join(" · ");
        return element("li", {}, element("b", {}, element("bdi", {}, subject)), " ", element("bdi", {}, reason));
      }),
  );
  const heading = element("h2", {}, t("report.accepted"));
  const section = element("section", { class: "accepted-findings" }, heading, element("ul", {}, items));
  return items.length > 0 ? [section] : [];
}

/**
 * Whether a check found equal words, which different recordings may well have.
 *
 * @param {Check} check
 * @param {Report} report
 */
export function comparesTranscripts({ id }, { settings }) {
  return settings.text_is_the_answer && /^duplicates\.(exact|near)$|overlap$|ngram$/.test(id);
}

/** @param {Report} report */
function skippedChecks(report) {
  const skipped = report.checks.filter((check) => check.verdict === "skipped");
  const reasons = [...new Set(skipped.map(reasonForSkipping))].map((reason) => {
    const checks = skipped.filter((check) => reasonForSkipping(check) === reason);
    const names = checks.map(({ id }) => describeCheck(id, "name"));
    return [element("dt", {}, reason), element("dd", { class: "muted" }, names.join(" · "))];
  });
  return fold("skipped", skipped.length, element("dl", {}, reasons));
}

/** @type {(kind: "pass" | "skipped", count: number, content: unknown) => HTMLElement[]} */
function fold(kind, count, content) {
  const summary = element("summary", {}, verdict(kind, t(`report.others.${kind}`, { count })));
  return count > 0 ? [element("details", { class: "other-checks" }, summary, content)] : [];
}
