// The heading and the size of a problem, in the page's own words.

import { formatList, formatPercent, formatRate } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { problemName } from "./checks.js";

/**
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Report} Report
 */

const EXACT_CHECKS = ["duplicates.exact", "leakage.exact_overlap"];

/** @type {(problem: Problem, report: Report) => string} one sentence with its figure */
export function headingOf(problem, report) {
  const { id, rows: count, of_rows: total, splits, columns = [] } = problem;
  const title = titleOf(problem, report);
  const name = columns.length > 0 ? `${title} (${formatList(columns)})` : title;
  if (!count) return `${name}.`;
  if (!total) return t("problem.rows", { name, count });
  const place = placeOf(problem, report);
  const other = splits[1] ? splitWord(splits[1]) : "";
  const isAlike = problem.lines && !isAboutExactCopies(problem) && hasMessage(`problem.alike.${id}_other`);
  const key = isAlike ? `problem.alike.${id}` : hasOwnHeading(problem) ? `problem.found.${id}` : "problem.found.any";
  return t(key, { name, count, total, place, other });
}

/** @type {(problem: Problem, report: Report) => string} some checks have a name for each kind of finding */
function titleOf({ id }, { checks }) {
  const kinds = new Set(checks.find((check) => check.id === id)?.findings?.map(({ kind }) => kind));
  const key = `problem.name.${id}.${[...kinds][0]}`;
  return kinds.size === 1 && hasMessage(key) ? t(key) : problemName(id);
}

/** @param {Problem} problem whether most rows of its first line are equal to another, and not only like it */
export function isAboutExactCopies({ lines }) {
  return EXACT_CHECKS.includes(lines?.[0].checks[0] ?? "");
}

/** @type {(problem: Problem) => boolean} whether its heading is a sentence that was written for its id */
export function hasOwnHeading({ id, rows, of_rows: total }) {
  return Boolean(rows && total) && hasMessage(`problem.found.${id}_other`);
}

/** @type {(problem: Problem, report: Report) => [share: string, place: string] | null} */
export function shareOf(problem, report) {
  if (!problem.rows || !problem.of_rows) return null;
  const share = problem.rows / problem.of_rows;
  // Some rows are never rounded to none, or to all.
  const rounded = share < 0.01 ? formatRate(share) : formatPercent(share < 1 ? Math.min(share, 0.99) : 1);
  return [share < 0.001 ? `< ${formatRate(0.001)}` : rounded, t("problem.of", { place: placeOf(problem, report) })];
}

/** @param {string} split its name inside a sentence */
export function splitWord(split) {
  return hasMessage(`problem.split.${split}`) ? t(`problem.split.${split}`) : split;
}

/** @type {(problem: Problem, report: Report) => string} */
function placeOf({ splits }, { inputs }) {
  return inputs.length > 1 && splits.length > 0 ? splitWord(splits[0]) : t("problem.all-rows");
}
