// What was read: each file's split and each column's use. Changing one checks the files again.

import { element } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { splitName } from "../report/checks.js";
import { headed, rowCountSentence } from "../report/reading.js";
import { select } from "../ui/field.js";
import { busyButton } from "../ui/row-action.js";
import { said } from "../ui/said.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { SPLITS, guessSplit, isTable } from "./file-names.js";

/**
 * @typedef {import("../report/checks.js").Report} Report
 * @typedef {{name: string, use: string, control: HTMLSelectElement}} Guess `use` is what the last run assumed
 */

/** The uses that can be taken from a column. A group can only be given to another one. */
const OPTIONAL_ROLES = ["text", "label", "id"];
const ROLES = [...OPTIONAL_ROLES, "group"];
/** The arrow keys pass through a select's options, and each raises a change. */
const CHANGE_DELAY_MS = 600;

/**
 * @param {any} check
 * @param {Report | null} report
 * @param {Record<string, string[]>} firstValues by column
 * @param {(settings: object) => Promise<void>} run
 */
export function guessesSection(check, report, firstValues, run) {
  /** @type {string[]} */
  const names = check.files.map((/** @type {File} */ { name }) => name).filter(isTable);
  const settings = check.settings ?? { files: names.map((name) => ({ name, split: guessSplit(name) ?? "train" })) };
  const files = names.map((name) => fileGuess(name, settings));
  const columns = report ? columnGuesses(report, settings) : [];
  const isFixed = check.project !== null;
  for (const { control } of [...files, ...columns]) control.disabled = isFixed;
  const hasChoices = ROLES.some((role) => settings[role]) || settings.ignore?.length > 0;
  const reset = () => run({ ...settings, ...Object.fromEntries([...ROLES, "ignore"].map((role) => [role, undefined])) });
  const notes = [
    settings.settings_file && t("check.settings-hint", { name: settings.settings_file }),
    check.unread.length > 0 && t("check.unread", { names: formatList(check.unread) }),
    ...Object.entries(report?.reading?.rewritten ?? {}).map(([column, cells]) => t("reading.rewritten", { column, cells })),
  ];
  const section = headed(
    t("reading.title"),
    [report && rowCountSentence(report), " ", !isFixed && t("reading.hint")],
    element("div", { class: "reading-tables dense" }, fileTable(files, report), report && columnTable(columns, firstValues)),
    notes.filter(Boolean).map((note) => element("p", { class: "caption" }, note)),
    !report && !isFixed && busyButton("button small", t("check.again"), () => run(settings)),
    hasChoices && !isFixed && busyButton("button small quiet", t("reading.reset"), reset),
  );
  let timer = 0;
  section.addEventListener("change", () => {
    clearTimeout(timer);
    const chosen = files.map(({ name, control }) => ({ name, split: control.value })).filter(({ split }) => split !== "");
    if (chosen.length === 0) return showToast(t("check.no-file-chosen"));
    const start = () => run({ ...withColumns(settings, columns), files: chosen }).catch((error) => showToast(error.message));
    timer = setTimeout(start, CHANGE_DELAY_MS);
  });
  return section;
}

/** @type {(name: string, use: string, options: string[][]) => Guess} */
function guess(name, use, options) {
  const control = select(null, /** @type {[string, string][]} */ (options), use);
  control.className = "input plain";
  control.setAttribute("aria-label", t("reading.use-of", { name }));
  return { name, use, control };
}

/** @type {(name: string, settings: any) => Guess} */
function fileGuess(name, { files }) {
  const use = files.find((/** @type {File} */ file) => file.name === name)?.split ?? "";
  return guess(name, use, [...SPLITS.map((split) => [split, splitName(split)]), ["", t("reading.left-out")]]);
}

/** @type {(report: Report, settings: any) => Guess[]} */
function columnGuesses(report, { ignore = [] }) {
  const { columns, examples } = report.settings;
  return [...new Set(report.inputs.flatMap((input) => input.columns))].map((name) => {
    const use = report.reading?.roles.find(({ column }) => column === name)?.role
      ?? OPTIONAL_ROLES.find((role) => columns[role]?.column === name)
      ?? ["input", "target"].find((part) => examples?.[part].includes(name))
      ?? "unused";
    const mayBeInput = OPTIONAL_ROLES.includes(use) || ignore.includes(name);
    const uses = new Set([...ROLES, ...(mayBeInput ? ["input"] : []), use, "unused"]);
    return guess(name, use, [...uses].map((each) => [each, t(`check.role.${each}`)]));
  });
}

/** @type {(settings: any, columns: Guess[]) => object} the settings with the uses that the user has changed */
function withColumns(settings, columns) {
  const changed = columns.filter(({ use, control }) => control.value !== use);
  const [result, ignored] = [{ ...settings }, new Set(settings.ignore)];
  for (const { name, use } of changed) {
    ignored.delete(name);
    if (OPTIONAL_ROLES.includes(use)) result[use] = "none";
    else if (result.group === name) delete result.group;
  }
  for (const { name, control } of changed) {
    if (ROLES.includes(control.value)) result[control.value] = name;
    if (control.value === "unused") ignored.add(name);
  }
  return { ...result, ignore: [...ignored] };
}

/** @type {(files: Guess[], report: Report | null) => HTMLElement} */
function fileTable(files, report) {
  // A single file is divided by its own column of splits.
  const sizes = report?.inputs.map(({ split, rows }) => `${splitName(split)} ${formatCount(rows)}`) ?? [];
  const rows = files.map(({ name, control }) => {
    const read = report?.reading?.read.find(({ path }) => path === name);
    const remarks = (read?.skipped ?? []).filter(({ reason }) => reason !== "header" && reason !== "blank").map(describeSkipped);
    if (files.length > 1 && !guessSplit(name)) remarks.push(t("reading.unnamed"));
    return [
      [element("bdi", {}, name), ...remarks.map((remark) => element("div", { class: "caption" }, remark))],
      files.length > 1 ? control : sizes.length > 1 ? sizes.join(" · ") : t("reading.whole"),
      read ? formatCount(read.rows) : "",
    ];
  });
  return table(t("reading.file"), [t("reading.file"), t("reading.used-as"), t("reading.rows")], rows, [2]);
}

/** @param {import("../report/reading.js").Skipped} skipped */
function describeSkipped({ reason, unit, count, numbers }) {
  // The pages count rows from 1.
  const first = numbers[0] + (unit === "row" ? 1 : 0);
  return t(`reading.at.${unit}`, { what: t(`reading.skipped.${reason}`), total: count, first });
}

/** @type {(columns: Guess[], firstValues: Record<string, string[]>) => HTMLElement} */
function columnTable(columns, firstValues) {
  const values = new Map(Object.entries(firstValues));
  const rows = columns.map(({ name, control }) => [element("bdi", {}, name), control, said(values.get(name)?.join(", ") ?? "")]);
  const frame = table(t("reading.column"), [t("reading.column"), t("reading.used-as"), t("reading.first-values")], rows);
  frame.classList.add("read-columns");
  return frame;
}
