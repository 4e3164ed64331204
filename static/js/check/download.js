// The one download of a data check: what it holds, and saving it.

import { element, flexRow, saveFile } from "../dom.js";
import { FULL_EXTENSION } from "../file-patterns.js";
import { formatCount, formatList } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { trackedFetch } from "../readiness.js";
import { headingOf, splitWord } from "../report/problem-text.js";
import { verdict } from "../ui/status.js";
import { tar } from "../ui/tar.js";
import { fitsZip, zip } from "../ui/zip.js";
import { resultURL } from "./context.js";
import { SPLITS, baseName, isTable, withSuffix } from "./file-names.js";
import { describeCounts, describeEffects, totalOf } from "./plan-text.js";

/**
 * @typedef {import("./context.js").Context} Context
 * @typedef {import("./plan.js").Plan} Plan
 * @typedef {import("./plan.js").Cleaned} Cleaned
 */

/** The lists of what cleaning did, with the message for each. */
const LOGS = new Map([["changes.csv", "check.download.log"], ["changed-labels.csv", "check.download.label-log"]]);
const CLEAN_FOLDER = /^(corrected\/)?clean\//;

/**
 * Says what the download holds, or why there is none.
 *
 * @param {Context} context
 * @param {any} check
 * @param {import("../report/checks.js").Report} report
 * @param {Plan} plan
 */
export function downloadSummary(context, check, report, plan) {
  const { cleaned, obstacle, otherEffects } = plan;
  if (!cleaned) {
    const reason = hasMessage(`check.not-cleaned.${obstacle}`) ? obstacle : "other";
    return element("p", {}, verdict("warn", t("check.download.none")), " ", t(`check.not-cleaned.${reason}`));
  }
  const isUnchecked = check.settings.check_cleaned && !plan.remaining && !report.subsets;
  const hint = (/** @type {string} */ text) => element("p", { class: "hint" }, text);
  return [
    element("p", {}, element("b", {}, describeSize(cleaned, plan.rowCount)), " ", describeChanges(cleaned)),
    otherEffects.length > 0 && otherEffects.length < plan.effects.length
      && hint(t("check.download.other-changes", { changes: describeEffects(otherEffects) })),
    plan.added.map((problem) => element("p", {},
      verdict(problem.severity === "fail" ? "fail" : "warn", t("check.download.added")), " ", headingOf(problem, report))),
    isUnchecked && hint(t("check.download.unchecked")),
    cleaned.converted && hint(t("check.converted")),
    report.subsets ? hint(t("check.download.subsets")) : logLinks(context, cleaned),
  ];
}

/** @type {(cleaned: Cleaned, count: number) => string} */
function describeSize({ rows }, count) {
  const rank = (/** @type {string} */ split) => (SPLITS.includes(split) ? SPLITS.indexOf(split) : SPLITS.length);
  const splits = Object.keys(rows).sort((a, b) => rank(a) - rank(b));
  if (splits.length === 0) return t("check.download.folders");
  if (splits.length === 1) return t("check.download.rows", { count });
  const sizes = splits.map((split) => t("check.download.in-split", { total: formatCount(rows[split]), place: splitWord(split) }));
  return t("check.download.splits", { count, sizes: formatList(sizes) });
}

/** @param {Cleaned} cleaned a label counts only if its row is in the download */
function describeChanges({ dropped, moved, corrected, relabeled, effects }) {
  const labels = effects ? { respelled: totalOf(effects, "respelled"), corrected } : { relabeled };
  return describeCounts({ dropped, moved, ...labels }).join(" ") || t("check.download.unchanged");
}

/** @type {(context: Context, cleaned: Cleaned) => HTMLElement | false} */
function logLinks(context, { files, dropped, moved }) {
  const logs = files.filter((file) => LOGS.has(baseName(file)) && (dropped + moved > 0 || baseName(file) !== "changes.csv"));
  const link = (/** @type {string} */ file) =>
    element("a", { href: resultURL(context, file), download: baseName(file) }, t(LOGS.get(baseName(file)) ?? ""));
  const hasRowLog = logs.some((file) => baseName(file) === "changes.csv");
  const numbering = hasRowLog && element("span", { class: "muted" }, t("check.download.log-numbers"));
  return logs.length > 0 && flexRow(logs.reverse().map(link), numbering);
}

/** @type {(context: Context, check: any, cleaned: Cleaned) => Promise<void>} one table as it is, or several in an archive */
export async function saveDownload(context, check, { files }) {
  const uploads = check.files.filter((/** @type {File} */ { name }) => isTable(name));
  const tables = files.filter((file) => !LOGS.has(baseName(file)));
  const stem = uploads.length === 1 ? `${uploads[0].name.replace(FULL_EXTENSION, "")}-cleaned` : "cleaned";
  if (tables.length === 1) {
    const name = uploads.length === 1 ? stem + (FULL_EXTENSION.exec(tables[0])?.[0] ?? "") : withSuffix(tables[0], "cleaned");
    return saveFile(resultURL(context, tables[0]), name);
  }
  const members = [];
  for (const path of files) {
    const response = await trackedFetch(resultURL(context, path));
    if (!response.ok) throw new Error(t("check.download.failed"));
    members.push({ path: path.replace(CLEAN_FOLDER, ""), file: new File([await response.blob()], baseName(path)) });
  }
  const archive = fitsZip(members) ? await zip(`${stem}.zip`, members) : tar(`${stem}.tar`, members);
  saveFile(URL.createObjectURL(archive), archive.name);
}
