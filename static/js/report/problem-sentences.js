// What a report itself says about a problem, worded from its messages.

import { element, folded } from "../dom.js";
import { t } from "../i18n/messages.js";
import { messageID, sentenceView } from "../i18n/stored-messages.js";
import { describeCheck } from "./checks.js";
import { hasOwnHeading, headingOf, isAboutExactCopies } from "./problem-text.js";

/**
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Report} Report
 * @typedef {import("../i18n/stored-messages.js").Sentence} Sentence
 * @typedef {{heading: string | Node, paragraphs: HTMLElement[], statement?: Node}} Wording `statement` is the report's own
 *   sentence, if the heading says the same in plainer words
 */

const MAX_OPEN_LINES = 5;
/** The remarks on what `quorum clean` would leave of a problem. */
const CLEANING_REMARKS = [
  "after cleaning, these remain: {0}",
  "after cleaning, rows that share only a passage or a part may remain",
  "cleaning keeps the rows that differ as stored, such as in another column",
];

/** @type {(problem: Problem) => Problem} a version is repaired in its project, and is never cleaned */
export function withoutCleaning(problem) {
  return { ...problem, remarks: problem.remarks?.filter((remark) => !CLEANING_REMARKS.includes(messageID(remark) ?? "")) };
}

/**
 * Returns a problem's heading, and below it a paragraph for each line and one for the remarks.
 *
 * @type {(problem: Problem, report: Report) => Wording}
 */
export function wordingOf(problem, report) {
  const heading = headingOf(problem, report);
  if (!hasOwnHeading(problem)) return { heading, paragraphs: paragraphsOf(problem) };
  // A heading that was written for this problem would only repeat the first statement.
  const wording = wordingByStatement(problem, report);
  return isAboutExactCopies(problem) ? { ...wording, heading, statement: sentenceView(sentencesByLine(problem)[0][0]) } : wording;
}

/**
 * Returns a problem's first statement as its heading, and the paragraphs that say the rest.
 *
 * @type {(problem: Problem, report: Report) => Wording}
 */
export function wordingByStatement(problem, report) {
  const [[statement, ...details] = [], ...others] = sentencesByLine(problem);
  const heading = problem.lines || !hasOwnHeading(problem) ? sentenceView(statement) : headingOf(problem, report);
  return { heading, paragraphs: paragraphsOf(problem, [details, ...others]) };
}

/**
 * Returns the one line of an observation, and the paragraphs that say more than that line.
 *
 * @type {(problem: Problem, report: Report) => Wording}
 */
export function wordingOfObservation(problem, report) {
  if (!problem.observation) return wordingOf(problem, report);
  const lines = sentencesByLine(problem);
  const paragraphs = paragraphsOf(problem, lines.length === 1 ? [lines[0].slice(1)] : lines);
  return { heading: sentenceView(problem.observation), paragraphs };
}

/** @param {Problem} problem */
export function adviceOf({ remedy, checks }) {
  return remedy ? sentenceView(remedy) : describeCheck(checks[0], "advice");
}

/** @type {(problem: Problem) => Sentence[][]} a report of an earlier release has one line, in English */
function sentencesByLine({ lines, statement, details = [] }) {
  return lines?.map(({ sentences }) => sentences) ?? (statement ? [[statement, ...details].map((text) => ({ text }))] : []);
}

/** @type {(problem: Problem, lines?: Sentence[][]) => HTMLElement[]} */
function paragraphsOf(problem, lines = sentencesByLine(problem)) {
  const paragraphs = lines.filter((sentences) => sentences.length > 0).map(paragraph);
  const rest = paragraphs.splice(MAX_OPEN_LINES);
  if (rest.length > 0) paragraphs.push(folded(t("problem.more-lines", { total: rest.length }), rest));
  return problem.remarks?.length ? [...paragraphs, paragraph(problem.remarks)] : paragraphs;
}

/** @param {Sentence[]} sentences */
function paragraph(sentences) {
  return element("p", { class: "muted" }, sentences.map((sentence, index) => [index > 0 && " ", sentenceView(sentence)]));
}
