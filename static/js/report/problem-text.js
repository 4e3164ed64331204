// What the page says about a problem. The report's own sentences are the most precise, but exist only in English.

import { formatList, formatPercent, formatRate } from "../i18n/format.js";
import { language } from "../i18n/language.js";
import { hasMessage, t } from "../i18n/messages.js";
import { describeCheck, problemName } from "./checks.js";

/**
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Report} Report
 */

const COMMAND_LINE_OPTION = /(^|[\s(])--[a-z]/;

/** @type {(problem: Problem, report: Report) => string} one sentence with its figure */
export function headingOf(problem, report) {
  const { id, rows: count, of_rows: total, splits, columns = [] } = problem;
  const name = columns.length > 0 ? `${problemName(id)} (${formatList(columns)})` : problemName(id);
  if (!count) return `${name}.`;
  if (!total) return t("problem.rows", { name, count });
  const place = placeOf(problem, report);
  const key = `problem.found.${id}`;
  const other = splits[1] ? splitWord(splits[1]) : "";
  return t(hasMessage(`${key}_other`) ? key : "problem.found.any", { name, count, total, place, other });
}

/** @param {Problem} problem */
export function explanationOf({ id, statement, details = [], checks }) {
  // A heading that was written for this problem already is its statement.
  const sentences = hasMessage(`problem.found.${id}_other`) ? details : [statement, ...details];
  return sentences.flatMap((text) => forPage(text) ?? []).join(" ") || describeCheck(checks[0], "meaning");
}

/** @param {Problem} problem */
export function adviceOf({ advice, checks }) {
  return forPage(advice) ?? describeCheck(checks[0], "advice");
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

/** @param {string | null | undefined} text */
function forPage(text) {
  return language === "en" && text && !COMMAND_LINE_OPTION.test(text) ? text.replaceAll(" %", "\u00a0%") : null;
}
