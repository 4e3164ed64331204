// Shows which files and columns a report is about, and what the reader left out or rewrote.

import { element } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { table } from "../ui/table.js";
import { splitName } from "./checks.js";

/**
 * @typedef {{reason: string, unit: "line" | "row", count: number, numbers: number[]}} Skipped
 * @typedef {object} Reading
 * @property {{path: string, splits: string[], rows: number, skipped: Skipped[]}[]} read
 * @property {Record<string, number>} rewritten
 * @property {{role: string, column: string, chosen: string}[]} roles
 */

/** @type {Record<string, string>} */
const CHOICES = { given: "given", "by its name": "name", "by its values": "values" };

/**
 * A version is not read from files, and the reports of earlier releases have no account.
 *
 * @param {Reading | undefined} reading
 * @returns {HTMLElement[]}
 */
export function readingSection(reading) {
  if (!reading?.read.length) return [];
  const rewritten = Object.entries(reading.rewritten).map(([column, count]) =>
    element("p", { class: "note muted" }, t("reading.rewritten", { column, cells: formatCount(count) })),
  );
  const heading = element("h2", {}, t("reading.title"));
  const roles = reading.roles.length > 0 && roleTable(reading);
  const tables = element("div", { class: "reading-tables" }, fileTable(reading), roles);
  return [element("section", { class: "reading-account stack tight" }, heading, tables, rewritten)];
}

/** @param {Reading} reading */
function fileTable({ read }) {
  const rows = read.map(({ path, splits, rows: count, skipped }) => [
    element("bdi", {}, path),
    formatList(splits.map(splitName)),
    formatCount(count),
    skipped.filter(({ reason }) => reason !== "header" && reason !== "blank").map(describeSkipped),
  ]);
  const headers = [t("reading.file"), t("reading.used-as"), t("reading.rows"), t("reading.left-out")];
  return table(t("reading.title"), headers, rows, [2]);
}

/** @param {Skipped} skipped */
function describeSkipped({ reason, unit, count, numbers }) {
  // The pages count rows from 1.
  const first = formatCount(numbers[0] + (unit === "row" ? 1 : 0));
  const what = t(`reading.skipped.${reason}`);
  return element("div", {}, t(`reading.at.${unit}`, { what, total: formatCount(count), first }));
}

/** @param {Reading} reading */
function roleTable({ roles }) {
  const rows = roles.map(({ role, column, chosen }) => [
    element("bdi", {}, column),
    t(`check.role.${role}`),
    t(`reading.chosen.${CHOICES[chosen]}`),
  ]);
  return table(t("reading.used-as"), [t("reading.column"), t("reading.used-as"), t("reading.why")], rows);
}
