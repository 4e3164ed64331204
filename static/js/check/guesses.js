// What was read: each file's split and each column's use. Changing one checks the files again.

import { element } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { splitName } from "../report/checks.js";
import { headed, rowCountSentence } from "../report/reading.js";
import { select } from "../ui/field.js";
import { helpTip } from "../ui/help-tip.js";
import { busyButton } from "../ui/row-action.js";
import { said } from "../ui/said.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { exampleLine } from "./doubts.js";
import { SPLITS, guessSplit, isTable, pathOf, shownPath } from "./file-names.js";
import { USES, hasRoles, usesOfColumns, withUses, withoutRoles } from "./roles.js";

/**
 * @typedef {import("../report/checks.js").Report} Report
 * @typedef {import("../report/reading.js").Source} Source
 * @typedef {{name: string, use: string, control: HTMLSelectElement}} Guess `use` is what the last run assumed
 */

/** The arrow keys pass through a select's options, and each raises a change. */
const CHANGE_DELAY_MS = 600;
/** The use of a file that Quorum has placed, but not in one of `SPLITS`. */
const PROPOSED = "proposed";

/**
 * @param {any} check
 * @param {Report | null} report
 * @param {import("../report/checks.js").Findings} findings
 * @param {(settings: object) => Promise<void>} run
 */
export function guessesSection(check, report, findings, run) {
  const settings = check.settings ?? {};
  const tables = check.files.filter((/** @type {File} */ { name }) => isTable(name));
  /** @type {Guess[]} */
  const files = hasSplitControls(settings, tables, report) ? tables.map((/** @type {any} */ file) => fileGuess(file, settings, report)) : [];
  const uses = report ? usesOfColumns(report) : new Map();
  const columns = [...uses].map(([name, use]) =>
    guess(name, use, [...new Set([...USES, use, "unused"])].map((each) => [each, t(`check.role.${each}`)])));
  const isFixed = check.project !== null;
  for (const { control } of [...files, ...columns]) control.disabled = isFixed;
  const isRead = (/** @type {string} */ name) =>
    report?.reading?.read.some(({ path }) => shownPath(path) === name || (path.endsWith("/") && name.startsWith(shownPath(path))));
  // Without a report, or in one subset, nothing says which of them are data.
  const unread = settings.files || (report && !report.subset) ? check.unread.filter((/** @type {string} */ name) => !isRead(name)) : [];
  const notes = [
    settings.settings_file && !settings.description && t("check.settings-hint", { name: settings.settings_file }),
    unread.length > 0 && t("check.unread", { names: formatList(unread) }),
    ...Object.entries(report?.reading?.rewritten ?? {}).map(([column, cells]) => t("reading.rewritten", { column, cells })),
  ];
  const section = headed(
    t("reading.title"),
    [report && rowCountSentence(report), " ", !isFixed && t("reading.hint"), " ", report && helpTip(t("reading.used-as"), t("reading.uses"))],
    element(
      "div",
      { class: "reading-tables dense" },
      files.length > 0 ? fileTable(files, tables, report) : sourceTable(check, report),
      report && columnTable(columns, findings.first_values ?? {}),
    ),
    report && !report.doubts && exampleLine(findings.example ?? []),
    notes.filter(Boolean).map((note) => element("p", { class: "caption" }, note)),
    !report && !isFixed && !settings.description && busyButton("button small", t("check.again"), () => run(settings)),
    hasRoles(settings) && !isFixed && busyButton("button small quiet", t("reading.reset"), () => run(withoutRoles(settings))),
  );
  let timer = 0;
  section.addEventListener("change", () => {
    clearTimeout(timer);
    const isChanged = (/** @type {Guess} */ { use, control }) => control.value !== use;
    const next = withUses(settings, uses, new Map(columns.filter(isChanged).map(({ name, control }) => [name, control.value])));
    if (files.some(isChanged)) {
      next.files = files.filter(({ control }) => control.value !== "").map(({ name, control: { value } }) =>
        ({ name, split: value === PROPOSED ? guessSplit(name) ?? "train" : value }));
      if (next.files.length === 0) return showToast(t("check.no-file-chosen"));
    }
    timer = setTimeout(() => run(next).catch((error) => showToast(error.message)), CHANGE_DELAY_MS);
  });
  return section;
}

/**
 * Whether a split for each table can say as much as the reading. Choosing one must not join or drop other files unseen.
 *
 * @type {(settings: any, tables: any[], report: Report | null) => boolean}
 */
function hasSplitControls(settings, tables, report) {
  if (settings.files) return true;
  if (settings.description || settings.settings_file || settings.subset) return false;
  const paths = new Set(tables.map(pathOf));
  const sources = report?.reading?.read ?? [];
  const hasJoins = report?.reading?.left_out?.some(({ reason }) => reason === "joined");
  const isPlain = report && !report.doubts && !report.subsets && sources.every(({ splits }) => guessSplit(splits[0]));
  return !hasJoins && sources.every(({ path }) => paths.has(shownPath(path))) && Boolean(isPlain || tables.length <= SPLITS.length);
}

/** @type {(name: string, use: string, options: string[][]) => Guess} */
function guess(name, use, options) {
  const control = select(null, /** @type {[string, string][]} */ (options), use);
  control.className = "input plain";
  control.setAttribute("aria-label", t("reading.use-of", { name }));
  return { name, use, control };
}

/** @type {(file: any, settings: any, report: Report | null) => Guess} */
function fileGuess(file, { files }, report) {
  const options = [...SPLITS.map((split) => [split, splitName(split)]), ["", t("reading.left-out")]];
  if (files) return guess(file.name, files.find((/** @type {File} */ { name }) => name === file.name)?.split ?? "", options);
  const source = sourceOf(file, report);
  const use = source ? (!source.subset && guessSplit(source.splits[0])) || PROPOSED : report ? "" : PROPOSED;
  const proposed = [PROPOSED, source ? placeOf(source) : t("reading.proposed")];
  return guess(file.name, use, use === PROPOSED ? [proposed, ...options] : options);
}

/** @type {(file: any, report: Report | null) => Source | undefined} */
function sourceOf(file, report) {
  return report?.reading?.read.find(({ path }) => path === file.name || shownPath(path) === pathOf(file));
}

/** @param {Source} source */
function placeOf({ subset, splits }) {
  const names = splits.filter((split) => !subset || split !== "data").map(splitName);
  return [...(subset ? [t("check.subsets.one", { name: subset })] : []), ...names].join(" · ");
}

/** @type {(name: string, source: Source | undefined, ...more: (string | false)[]) => (string | Node)[]} */
function fileCell(name, source, ...more) {
  const skipped = (source?.skipped ?? []).filter(({ reason }) => reason !== "header" && reason !== "blank");
  const remarks = [...skipped.map(describeSkipped), ...more].filter(Boolean);
  const parts = name.split("/").flatMap((part, index) => (index > 0 ? ["/", element("wbr"), part] : [part]));
  return [element("bdi", {}, parts), ...remarks.map((remark) => element("div", { class: "caption" }, remark))];
}

/** @type {(rows: (string | Node | (string | Node)[])[][]) => HTMLElement} */
const filesFrame = (rows) => table(t("reading.file"), [t("reading.file"), t("reading.used-as"), t("reading.rows")], rows, [2]);

/** @type {(files: Guess[], tables: any[], report: Report | null) => HTMLElement} */
function fileTable(files, tables, report) {
  // A single file is divided by its own column of splits.
  const sizes = report?.inputs.map(({ split, rows }) => `${splitName(split)} ${formatCount(rows)}`) ?? [];
  return filesFrame(files.map(({ name, control }, index) => {
    const source = sourceOf(tables[index], report);
    return [
      fileCell(pathOf(tables[index]), source, files.length > 1 && !guessSplit(name) && t("reading.unnamed")),
      files.length > 1 ? control : sizes.length > 1 ? sizes.join(" · ") : t("reading.whole"),
      source ? formatCount(source.rows) : "",
    ];
  }));
}

/** @type {(check: any, report: Report | null) => HTMLElement} the files of a folder, which only its description can move */
function sourceTable({ files, unread }, report) {
  if (!report?.reading) return filesFrame([...files.map(pathOf), ...unread].sort().map((path) => [fileCell(path, undefined), "", ""]));
  const { read, left_out: others = [] } = report.reading;
  return filesFrame([
    ...read.map((source) => [fileCell(shownPath(source.path), source), placeOf(source), formatCount(source.rows)]),
    ...others.filter(({ reason }) => reason !== "not_data").map(({ path, reason }) =>
      [fileCell(shownPath(path), undefined), t(hasMessage(`reading.use.${reason}`) ? `reading.use.${reason}` : "reading.left-out"), ""]),
  ]);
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
