// One problem of a report: its share, what was found, quoted rows, its actions, and the evidence in a fold.

import { element, folded, stack, tightStack } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";
import { acceptButton } from "./acceptance.js";
import { comparesTranscripts, describeCheck, problemName } from "./checks.js";
import { evidence } from "./evidence.js";
import { exampleList, quotedRows } from "./examples.js";
import { adviceOf, explanationOf, headingOf, shareOf } from "./problem-text.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("./checks.js").Check} Check
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Rows} Rows
 * @typedef {import("./checks.js").Findings} Findings
 * @typedef {import("./report-view.js").Subject} Subject
 */

/** Only their own summaries can say what these checks have found. */
const NEEDS_SUMMARY = /^(rules|changes|reading)\.|\.(minority|blocks|writing|agreement)$/;
const QUOTED_ROWS = 2;

/** @type {(problem: Problem, report: Report, findings: Findings, subject: Subject) => HTMLElement} */
export function problemView(problem, report, findings, subject) {
  const [check, ...others] = problem.checks.flatMap((id) => report.checks.filter((each) => each.id === id));
  const copies = findings.copies?.find((each) => each.problem === problem.id && `${each.splits}` === `${problem.splits}`);
  const rows = copies?.rows ?? findings.checks[check.id];
  const { main, status, more } = subject.actions(problem, check, rows);
  const explanation = explanationOf(problem);
  const meaning = describeCheck(check.id, "meaning");
  const names = others.map(({ id }) => problemName(id));
  const words = stack(
    explanation !== meaning && element("p", {}, meaning),
    explanation === meaning && NEEDS_SUMMARY.test(check.id) && element("p", { lang: "en", dir: "ltr" }, check.summary),
    check.verdict !== "pass" && element("p", {}, adviceOf(problem)),
    comparesTranscripts(check, report) && element("p", {}, t("report.transcripts")),
    names.length > 0 && element("p", { class: "muted" }, t("report.repeats", { findings: formatList(names) })),
    more,
    report.settings_file && problem.accept.length > 0 && linesToAccept(problem),
  );
  const details = [
    words,
    evidence(check, rows, report, subject.titleOf),
    others.filter(({ cause }) => !cause).map((other) => evidence(other, undefined, report, subject.titleOf)),
    rows && exampleList(rows.examples, subject),
  ];
  const [heading, lead] = [headingOf(problem, report), element("p", { class: "muted" }, explanation)];
  const article = element("article", { class: `finding ${problem.severity}`, "aria-label": problemName(problem.id) });
  const { accept } = subject;
  const actions = element("div", { class: "finding-actions" }, main);
  if (problem.severity === "minor") {
    article.append(element("div", {}, folded(heading, lead, details), status), actions);
    return article;
  }
  if (accept && report.problems && problem.accept.length > 0) {
    actions.append(acceptButton(article, (reason) => accept({ problem: problem.id, splits: problem.splits, reason })));
  }
  const quotes = quotedRows(quotesOf(problem, rows), subject);
  const fold = folded(t(rows ? "problem.more-rows" : "problem.more"), details);
  const body = element("div", {}, element("h3", {}, heading), lead, quotes, status, fold);
  article.append(shareView(problem, report), body, actions);
  return article;
}

/**
 * A problem in one line.
 *
 * @param {"pass" | "warn" | "fail"} look
 * @param {string} text
 * @param {Node | false} [action]
 */
export function briefLine(look, text, action) {
  const mark = element("p", { class: "finding-share" }, verdict(look, t(`report.mark.${look}`)));
  const actions = element("div", { class: "finding-actions" }, action);
  return element("div", { class: "finding brief" }, mark, element("p", {}, text), actions);
}

/** @type {(problem: Problem, report: Report) => HTMLElement} */
function shareView(problem, report) {
  const look = problem.severity === "fail" ? "fail" : "warn";
  const [mark, share] = [t(`report.mark.${look}`), shareOf(problem, report)];
  const figure = share ? [element("span", { class: "visually-hidden" }, `${mark}: `), element("b", {}, share[0])] : mark;
  return element("p", { class: "finding-share" }, verdict(look, figure), share && element("span", {}, share[1]));
}

/**
 * The flagged rows know their tasks and recordings, but only the report's quotes single out a cell.
 *
 * @param {Problem} problem
 * @param {Rows | undefined} rows
 */
function quotesOf({ quotes = [], splits }, rows) {
  const isOwn = (/** @type {{split: string}} */ { split }) => splits.length === 0 || split === splits[0];
  const sets = rows?.examples.filter((set) => set.some(isOwn)) ?? [];
  if (sets.length === 0 || quotes.some(({ column }) => column)) return quotes;
  return sets.flat().slice(0, QUOTED_ROWS).sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
}

/** @param {Problem} problem */
function linesToAccept({ accept }) {
  const lines = accept.map((entry) => element("code", { dir: "ltr" }, `- ${entry}`));
  return folded(t("report.accept"), element("p", {}, t("report.accept-hint")), tightStack(lines));
}
