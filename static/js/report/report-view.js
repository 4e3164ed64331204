// Draws a report from its JSON, for a project's version and for a data set from elsewhere.

import { element, folded, renderIfChanged, stack, tightStack } from "../dom.js";
import { formatCount, formatDuration, formatList, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";
import {
  LABEL_CHECKS,
  MIN_EXAMPLES,
  describeCheck,
  isAlarm,
  isTooSmall,
  leakageGap,
  reasonForSkipping,
  splitName,
} from "./checks.js";
import { evidence } from "./evidence.js";
import { exampleList } from "./examples.js";
import { readingSection } from "./reading.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("./checks.js").Check} Check
 * @typedef {import("./checks.js").Rows} Rows
 * @typedef {{main?: Node | false, more?: Node | false}} Actions `main` stands in the finding's line
 * @typedef {import("./examples.js").Origin & {actions: (check: Check, rows?: Rows) => Actions,
 *   titleOf?: (question: string) => string}} Subject
 */

/**
 * Whether to train on the data. Data that is too small, or whose leakage was not checked, is never fit.
 *
 * @param {Report} report
 */
export function fitnessOf(report) {
  const worst = ["fail", "warn"].find((name) => report.checks.some((check) => check.verdict === name));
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
  // As on the command line, a check that only repeats another is not counted.
  const counted = report.checks.filter((check) => check.verdict !== "skipped" && !check.cause);
  const total = counted.length;
  const count = counted.filter((check) => check.verdict === fitness).length;
  const look = { unchecked: "warn", small: "skipped" }[fitness] ?? fitness;
  renderIfChanged(heading, [fitness, count, total], () => [
    verdict(/** @type {any} */ (look), t(`report.verdict.${fitness}`)),
    element("span", {}, " ", t(`report.tally.${fitness}`, { count, total })),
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
  const line = (/** @type {Check} */ check) => finding(check, findings.checks[check.id], report, subject);
  const minor = report.checks.filter((check) =>
    check.verdict === "pass" && findings.checks[check.id] && !check.findings?.some((each) => each.accepted));
  // A few wrong labels are worth correcting, so they are not folded away with the rest.
  const listed = [...alarms(report), ...minor.filter(({ id }) => LABEL_CHECKS.includes(id))];
  const passed = report.checks.filter((check) => check.verdict === "pass" && !listed.includes(check));
  const clean = passed.filter((check) => !minor.includes(check)).map(({ id }) => describeCheck(id, "name"));
  return [
    ...readingSection(report.reading),
    ...listed.map(line),
    ...accepted(report),
    ...fold("pass", passed.length, [
      passed.filter((check) => minor.includes(check)).map(line),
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

/**
 * The failures and then the warnings, without those that only repeat another.
 *
 * @param {Report} report
 */
function alarms({ checks }) {
  return ["fail", "warn"].flatMap((name) => checks.filter((check) => check.verdict === name && !check.cause));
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
 * @param {Check} check
 * @param {Rows | undefined} rows
 * @param {Report} report
 * @param {Subject} subject
 */
function finding(check, rows, report, subject) {
  const name = describeCheck(check.id, "name");
  const repeats = report.checks.filter((other) => other.cause === check.id && isAlarm(other.verdict));
  const { main, more } = subject.actions(check, rows);
  const explanation = stack(
    element("p", {}, describeCheck(check.id, "meaning")),
    // Only its own summary can say what a rule, a change or a doubt is about.
    /^(rules|changes|reading)\./.test(check.id) && element("p", { lang: "en", dir: "ltr" }, check.summary),
    comparesTranscripts(check, report) && element("p", {}, t("report.transcripts")),
    repeats.length > 0 &&
      element(
        "p",
        { class: "muted" },
        t("report.repeats", { findings: formatList(repeats.map(({ id }) => describeCheck(id, "name"))) }),
      ),
    more,
    report.settings_file && isAlarm(check.verdict) && linesToAccept(check),
  );
  const examples = rows && exampleList(rows.examples, subject);
  const figures = stack(evidence(check, rows, report, subject.titleOf), examples);
  const total = report.inputs.reduce((sum, input) => sum + input.rows, 0);
  const size = rows && [element("b", {}, t("report.rows", { count: rows.rows })), " ", formatRate(rows.rows / total)];
  const summary = element(
    "summary",
    {},
    verdict(check.verdict, t(`report.mark.${check.verdict}`)),
    element("div", {}, element("h2", {}, name), element("p", { class: "note muted" }, describeCheck(check.id, "advice"))),
    element("span", { class: "number" }, size),
  );
  return element(
    "article",
    { class: `finding ${check.verdict}`, "aria-label": name },
    element("details", {}, summary, element("div", { class: "evidence" }, explanation, figures)),
    element("div", { class: "main-action" }, main),
  );
}

/** @param {Check} check */
function linesToAccept({ findings = [] }) {
  const lines = findings.flatMap(({ accept }) => (accept ? [element("code", { dir: "ltr" }, `- ${accept}`)] : []));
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
