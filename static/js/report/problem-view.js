// One problem of a report: its share, what was found, quoted rows, its actions, and the evidence in a fold.

import { element, folded, stack, tightStack } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";
import { acceptButton } from "./acceptance.js";
import { comparesTranscripts, describeCheck, isDefect, problemName } from "./checks.js";
import { copiedRows } from "./copied-rows.js";
import { evidence } from "./evidence.js";
import { exampleList, quotedRows } from "./examples.js";
import { adviceOf, wordingOf, wordingOfObservation } from "./problem-sentences.js";
import { shareOf } from "./problem-text.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("./checks.js").Check} Check
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Rows} Rows
 * @typedef {import("./checks.js").Findings} Findings
 * @typedef {import("./report-view.js").Subject} Subject
 */

const QUOTED_ROWS = 2;

/** @type {(problem: Problem, report: Report, findings: Findings, subject: Subject) => HTMLElement} */
export function problemView(problem, report, findings, subject) {
  const [check, ...others] = problem.checks.flatMap((id) => report.checks.filter((each) => each.id === id));
  // A defect and an observation of one check cannot tell their flagged rows apart, so the defect has them all.
  const isCovered = problem.defect?.lines?.some(({ checks }) => checks.includes(check.id));
  const rows = copiedRows(problem, findings) ?? (isCovered ? undefined : findings.checks[check.id]);
  /** @type {import("./report-view.js").Actions} */
  const { main, status, choices, more, isActedOn } = isCovered && !rows ? {} : subject.actions(problem, check, rows);
  const { heading, paragraphs, statement } = (isDefect(problem) ? wordingOf : wordingOfObservation)(problem, report);
  const meaning = describeCheck(check.id, "meaning");
  const lead = paragraphs.length > 0 ? paragraphs : element("p", { class: "muted" }, meaning);
  const names = others.map(({ id }) => problemName(id));
  const words = stack(
    statement && element("p", {}, statement),
    paragraphs.length > 0 && element("p", {}, meaning),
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
  const article = element("article", { class: `finding ${problem.severity}`, "aria-label": problemName(problem.id) });
  const { accept } = subject;
  const acceptance = accept && report.problems && problem.accept.length > 0
    && acceptButton(article, (reason) => accept({ problem: problem.id, splits: problem.splits, reason }));
  const actions = element("div", { class: "finding-actions" }, main, acceptance);
  const quoted = quotesOf(problem, check, rows);
  if (!isDefect(problem)) {
    // The flagged rows are listed with the details.
    const quotes = quoted === problem.quotes && quotedRows(quoted, subject);
    // An observation may be intended, so its line does not urge a repair.
    const foldsActions = problem.observation && !isActedOn;
    const fold = folded(heading, lead, quotes, !isActedOn && choices, details, foldsActions && actions);
    article.append(element("div", {}, fold, status, isActedOn && choices));
    if (!foldsActions) article.append(actions);
    return article;
  }
  const quotes = quotedRows(quoted, subject);
  const fold = folded(t(rows ? "problem.more-rows" : "problem.more"), details);
  const body = element("div", {}, element("h3", {}, heading), lead, quotes, status, choices, fold);
  article.append(shareView(problem, report), body, actions);
  return article;
}

/** @type {(problem: Problem, report: Report) => HTMLElement} */
function shareView(problem, report) {
  const look = problem.severity === "fail" ? "fail" : "warn";
  const [mark, share] = [t(`report.mark.${look}`), shareOf(problem, report)];
  const figure = share ? [element("span", { class: "visually-hidden" }, `${mark}: `), element("b", {}, share[0])] : mark;
  return element("p", { class: "finding-share" }, verdict(look, figure), share && element("span", {}, share[1]));
}

/**
 * Returns the rows to quote. The flagged rows know their tasks and recordings, but only the report's quotes single out
 * a cell, or one finding among those of a check.
 *
 * @param {Problem} problem
 * @param {Check} check
 * @param {Rows | undefined} rows
 */
function quotesOf({ quotes = [], splits }, { findings = [] }, rows) {
  const isOwn = (/** @type {{split: string}} */ { split }) => splits.length === 0 || split === splits[0];
  const sets = rows?.examples.filter((set) => set.some(isOwn)) ?? [];
  if (sets.length === 0 || quotes.some(({ column, path }) => column || (path && !rows?.tasks))) return quotes;
  const quoted = sets.filter((set) => set.some(({ split, row }) => quotes.some((quote) => quote.split === split && quote.row === row)));
  const hasSeveralKinds = new Set(findings.map(({ column, kind }) => `${column} ${kind}`)).size > 1;
  if (quoted.length === 0 && quotes.length > 0 && hasSeveralKinds) return quotes;
  return (quoted.length > 0 ? quoted : sets).flat().slice(0, QUOTED_ROWS).sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
}

/** @param {Problem} problem */
function linesToAccept({ accept }) {
  const lines = accept.map((entry) => element("code", { dir: "ltr" }, `- ${entry}`));
  return folded(t("report.accept"), element("p", {}, t("report.accept-hint")), tightStack(lines));
}
