// The columns of the table: what each shows, and how it is sorted.

import { answerText } from "../answers/shapes.js";
import { element } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { saidInOneLine } from "../ui/said.js";
import { taskState, voteDots } from "../ui/status.js";

/** A line shows less than this, and laying out the rest of a long text would be slow. */
const MAX_LENGTH = 300;
const IMPORTED_PREFIX = "column:";

const name = (text) => text && element("bdi", { class: "name", title: text }, text);
const muted = (key) => element("span", { class: "muted" }, t(key));
const excerpt = (text) => saidInOneLine(text.slice(0, MAX_LENGTH));

/** `room` is the class that hides a default column where the table is too narrow for it. */
const OPTIONAL = [
  { id: "item", sort: null, cell: (row) => name(row.item) },
  { id: "source", room: "if-wide", cell: (row) => name(row.chunk.filename) },
  { id: "group", cell: (row) => name(row.group) },
  { id: "annotator", room: "if-wider", cell: (row) => name(row.annotators.join(", ")) },
  { id: "answered", room: "if-wider", cell: (row) => row.answered_at && formatDateTime(row.answered_at) },
];

/**
 * @typedef {object} Column
 * @property {string} id
 * @property {string} title
 * @property {{sort: string, sort_column: string} | null} order
 * @property {(row: object) => Node | string | null} cell
 */

/** The columns that follow the task's number and recording. */
export function fixedColumns(project, { hasText }) {
  const labelTitle = project.answer_shape === "text" && t("tasks.column.transcript");
  return [
    hasText && { id: "text", cell: (row) => row.chunk.text !== null && excerpt(row.chunk.text || (row.chunk.a ?? "")) },
    { id: "label", title: labelTitle, cell: (row) => label(project, row) },
    { id: "state", cell: state },
    { id: "agreement", cell: (row) => votes(project, row) },
  ].filter(Boolean).map(complete);
}

/** The columns that can be chosen, with one for each imported column. */
export function optionalColumns(importedNames) {
  const imported = importedNames.map((title) => ({
    id: IMPORTED_PREFIX + title,
    title,
    order: { sort: "", sort_column: title },
    cell: ({ chunk }) => name(valueText(chunk.metadata, title)),
  }));
  return [...OPTIONAL.map(complete), ...imported];
}

/** Whether the address sorts by this column. */
export function isSortedBy(address, { order }) {
  return order !== null && Object.entries(order).every(([key, value]) => address.get(key) === value);
}

/** The task's label, else its most frequent answer, else why there is neither. */
export function label(project, row) {
  const answer = row.consensus?.label ?? row.leading?.answer;
  if (answer === undefined) return muted(row.hidden ? "tasks.hidden" : "tasks.no-answers");
  const text = excerpt(answerText(project, answer, row.chunk));
  if (!row.consensus) text.classList.add("muted");
  return text;
}

export function votes(project, { answers, consensus, leading, hidden, max_answers: max }) {
  if (hidden) return element("span", { class: "muted" }, t("tasks.answer-count", { count: answers }));
  return voteDots({
    agreeing: consensus?.support ?? leading?.support ?? 0,
    answers: consensus?.votes ?? answers,
    needed: Number.parseInt(project.policy, 10),
    max,
    isSettled: consensus !== null,
  });
}

function state(row) {
  const flag = element("span", { class: "verdict warn", role: "img", "aria-label": t("tasks.flagged") });
  return [taskState(row.state), row.flags > 0 && flag];
}

function valueText(metadata, column) {
  const value = Object.hasOwn(metadata ?? {}, column) ? metadata[column] : null;
  return value === null ? "" : (typeof value === "string" ? value : JSON.stringify(value)).slice(0, MAX_LENGTH);
}

function complete({ id, title, sort = id, ...column }) {
  return { id, title: title || t(`tasks.column.${id}`), order: sort && { sort, sort_column: "" }, ...column };
}
