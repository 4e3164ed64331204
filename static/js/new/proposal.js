// Proposes a project's settings from the files that it starts with.

import { isPrompt, replyColumns } from "../builder/columns.js";
import { FULL_EXTENSION } from "../file-patterns.js";
import { TEAM } from "../projects/quorums.js";

const MAX_NAME_LENGTH = 90;
/** Whole numbers that span more than this are not a rating scale. */
const MAX_SCALE_STEPS = 10;
/** The most answers that a task can have. */
const MAX_VOTES = 101;

/**
 * @typedef {object} Answers
 * @property {string} kind
 * @property {string[]} labels
 * @property {{lowest: number, highest: number}} [scale]
 * @property {number} [votes] the most answers that an item has, if the files bring answers
 */

/** @typedef {Answers & {name: string, columns: Record<string, string>, labelColumn: string}} Proposal */

/**
 * @param {import("./dropped-files.js").Dropped} dropped
 * @returns {Proposal}
 */
export function propose({ sort, files, previews: [preview] }) {
  const name = files[0].name.replace(FULL_EXTENSION, "").slice(0, MAX_NAME_LENGTH);
  const plain = { name, columns: {}, labels: [], labelColumn: "" };
  if (!preview) return { ...plain, kind: sort === "recording" ? "transcription" : "classification" };
  const { roles, values } = preview;
  const columns = { a: roles.a ?? "", b: roles.b ?? "" };
  if (bringsAnswers(preview)) {
    const [question] = preview.questions;
    const kind = preview.kinds[0] ?? (preview.media === "audio" ? "transcription" : "classification");
    const answers = question ? answersTo(question) : { kind, labels: preview.labels };
    return { name, columns: { ...columns, text: roles.text ?? "" }, labelColumn: question?.name ?? "", ...answers };
  }
  const [a, b, ...more] = roles.a && roles.b ? [roles.a, roles.b] : replyColumns(preview);
  if (b && more.length === 0) return { ...plain, kind: "pairwise", columns: { a, b, text: promptColumn(preview, [a, b]) } };
  const labelColumn = [roles.label, roles.prediction].find((column) => Object.hasOwn(values, column)) ?? "";
  const text = roles.text ?? longestColumn(preview);
  return { name, columns: { ...columns, text }, labelColumn, ...answersIn(labelColumn ? values[labelColumn] : []) };
}

/**
 * Whether a file is imported with its answers: another tool's export, a corpus, or a table of votes.
 *
 * @param {import("./dropped-files.js").TablePreview | undefined} preview
 */
export function bringsAnswers(preview) {
  return Boolean(preview?.tool) || preview?.subject === "annotations";
}

/**
 * @param {import("./dropped-files.js").Question} question
 * @returns {Answers}
 */
export function answersTo({ kinds, labels, scale, votes }) {
  const kind = kinds[0] ?? "classification";
  return { kind, labels, votes, scale: scale && { lowest: scale.min, highest: scale.max } };
}

/**
 * The quorum of a team. It is a majority of the answers that the files bring, so that all of them count.
 *
 * @param {number} votes
 */
export function teamPolicy(votes) {
  const max = Math.min(votes, MAX_VOTES);
  return max > 3 ? `${Math.floor(max / 2) + 1}/${max}` : TEAM;
}

/**
 * The question that a column with these distinct values answers.
 *
 * @param {string[]} values
 * @returns {Answers}
 */
export function answersIn(values) {
  const lists = values.map(parseList);
  if (values.length > 0 && lists.every((list) => list !== null)) {
    return { kind: "multilabel", labels: [...new Set(/** @type {string[][]} */ (lists).flat())].sort() };
  }
  // Of spellings that differ only in case, the last is kept, which is the one in small letters.
  const spellings = new Map(values.map((value) => [value.trim().toLowerCase(), value.trim()]));
  const labels = [...spellings.values()].filter((label) => label !== "").sort();
  const [lowest, highest] = [Math.min(...labels.map(Number)), Math.max(...labels.map(Number))];
  // Numbers from 0 are more often the indices of classes.
  const isScale = labels.length > 2 && labels.every((label) => /^[1-9]\d*$/.test(label));
  return isScale && highest - lowest <= MAX_SCALE_STEPS
    ? { kind: "rating", labels, scale: { lowest, highest } }
    : { kind: "classification", labels };
}

/**
 * @param {string} value
 * @returns {string[] | null}
 */
function parseList(value) {
  try {
    const list = JSON.parse(value);
    return Array.isArray(list) && list.every((each) => typeof each === "string") ? list : null;
  } catch {
    return null;
  }
}

/** @type {(preview: import("./dropped-files.js").TablePreview, replies: string[]) => string} */
function promptColumn({ roles, columns }, replies) {
  return roles.text && !replies.includes(roles.text) ? roles.text : (columns.find(isPrompt) ?? "");
}

/** @param {import("./dropped-files.js").TablePreview} preview */
function longestColumn({ columns, rows }) {
  const lengths = columns.map((_, index) => rows.reduce((sum, row) => sum + row[index].length, 0));
  return columns[lengths.indexOf(Math.max(...lengths))] ?? "";
}
