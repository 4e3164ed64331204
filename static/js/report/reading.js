// What a report is about.

import { element } from "../dom.js";
import { formatCount, formatDuration } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { table } from "../ui/table.js";
import { splitName } from "./checks.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {{reason: string, unit: "line" | "row", count: number, numbers: number[]}} Skipped
 * @typedef {{path: string, splits: string[], rows: number, skipped: Skipped[], subset?: string}} Source
 * @typedef {{topic: string, question: string, files: string[], columns: string[]}} Doubt
 * @typedef {{role: string, column: string, text: string}} Cell one of an assembled example
 * @typedef {object} Reading
 * @property {Source[]} read
 * @property {{path: string, reason: string}[]} [left_out]
 * @property {Record<string, number>} rewritten
 * @property {{role: string, column: string, chosen: string}[]} roles
 */

/** @type {(title: string, remark: unknown, ...content: unknown[]) => HTMLElement} a section of a report */
export function headed(title, remark, ...content) {
  const head = element("div", { class: "report-head" }, element("h2", {}, title), element("p", {}, remark));
  return element("section", { "aria-label": title }, head, content);
}

/**
 * The problems without the one that only repeats the questions of a doubtful reading.
 *
 * @param {import("./checks.js").Problem[]} problems
 * @param {import("./checks.js").Findings} findings
 */
export function withoutQuestions(problems, findings) {
  return problems.filter(({ id }) => id !== "reading.choices" || !findings.repeats_questions);
}

/** @param {Report} report */
export function rowCountSentence({ inputs }) {
  return t("reading.total", { count: inputs.reduce((sum, { rows }) => sum + rows, 0) });
}

/** @param {Report} report a version's, about which nothing is guessed */
export function versionReading(report) {
  /** @type {any[]} */
  const recordings = report.checks.find(({ id }) => id === "stats.audio")?.values.splits ?? [];
  const rows = report.inputs.map(({ split, rows: count }) => {
    const seconds = recordings.find((each) => each.split === split)?.seconds;
    return [splitName(split), formatCount(count) + (seconds > 0 ? ` · ${formatDuration(seconds)}` : "")];
  });
  const splits = table(t("report.splits"), [t("check.role.split"), t("reading.rows")], rows, [1]);
  const remark = `${rowCountSentence(report)} ${t("reading.sampled")}`;
  return headed(t("reading.title"), remark, element("div", { class: "reading-tables dense" }, splits));
}
