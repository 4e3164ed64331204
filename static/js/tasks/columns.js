// The columns of the table: what each shows, and how it is sorted.

import { partsOf, questionAsProject, readValues, valueAt } from "../answers/forms.js";
import { answerText, shapeOf } from "../answers/shapes.js";
import { element } from "../dom.js";
import { gistOf, textOf, titleOf } from "../fields/values.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { saidInOneLine } from "../ui/said.js";
import { taskState, voteDots } from "../ui/status.js";
import { personName } from "./conditions.js";
import { columnName, winnerName } from "./data-names.js";
import { ownName } from "./own-names.js";
import { questionTitle, votedQuestions } from "./questions.js";

/** A line shows less than this, and laying out the rest of a long text would be slow. */
const MAX_LENGTH = 300;
const IMPORTED_PREFIX = "column:";

const name = (text) => text && element("bdi", { class: "name", title: text }, text);
const muted = (key) => element("span", { class: "muted" }, t(key));
const excerpt = (text) => saidInOneLine(text.slice(0, MAX_LENGTH));

/** `room` is the class that hides a default column where the table is too narrow for it. */
const OPTIONAL = [
  { id: "item", sort: null, cell: (row) => name(ownName(row.item)) },
  { id: "source", room: "if-wide", cell: (row) => name(row.chunk.filename) },
  { id: "group", cell: (row) => name(ownName(row.group)) },
  { id: "annotator", room: "if-wider", cell: (row) => name(row.annotators.join(", ")) },
  { id: "answered", room: "if-wider", cell: (row) => row.answered_at && formatDateTime(row.answered_at) },
];

/**
 * @typedef {object} Column
 * @property {string} id
 * @property {string} title
 * @property {() => unknown} [heading] a shorter header than the title
 * @property {{sort: string, sort_column: string, sort_question: string} | null} order
 * @property {(row: object) => Node | string | null} cell
 */

export const BY_NUMBER = { sort: "", sort_column: "", sort_question: "" };

/** The columns that follow the task's number and recording. */
export function fixedColumns(project, { hasText, textName }) {
  const labelTitle = shapeOf(project).isTranscript && t("tasks.column.transcript");
  const textTitle = textName ?? (project.kind === "form" && project.form.fields[0].name);
  const questions = votedQuestions(project).map((question) => questionColumn(project, question));
  return [
    hasText && { id: "text", title: textTitle, cell: (row) => row.chunk.text !== null && textExcerpt(project, row.chunk) },
    ...(questions.length > 0 ? questions : [{ id: "label", title: labelTitle, cell: (row) => label(project, row) }]),
    { id: "state", cell: state },
    { id: "agreement", room: "if-wide", cell: (row) => votes(project, row) },
  ].filter(Boolean).map(complete);
}

/** The columns that can be chosen, with one for each imported column. */
export function optionalColumns(importedNames) {
  const imported = importedNames.map((title) => ({
    id: IMPORTED_PREFIX + title,
    title,
    order: { sort: "", sort_column: title, sort_question: "" },
    cell: ({ chunk }) => name(cellText({ ...chunk.metadata, ...chunk.fields }, title)),
  }));
  return [...OPTIONAL.map(complete), ...imported];
}

/** The columns for one model's suggestions and one person's answers, if the address asks for them. */
export function comparedColumns(project, { show_model: model, show_annotator: person }, { annotators }) {
  const column = (id, title, field) => {
    return { id, title, order: null, cell: (row) => compared(project, row, field, title) };
  };
  return [
    model && column("suggestion", t("tasks.column.suggestion", { name: modelTitle(model) }), "prediction"),
    person && column("answer", t("tasks.column.answer", { name: personName(annotators, person) }), "answer"),
  ].filter(Boolean);
}

/** Whether the address sorts by this column. */
export function isSortedBy(address, { order }) {
  return order !== null && Object.entries(order).every(([key, value]) => address.get(key) === value);
}

/** Whether a row hides people's answers or a gold label, and not only a model's verdict. */
function hasHiddenAnswers({ hidden, state, annotators }) {
  return hidden && (state === "settled" || annotators.length > 0);
}

/** The task's label, else its most frequent answer or the reader's own, else why there is none. */
export function label(project, row, describe = (answer) => shortText(project, answer, row.chunk)) {
  const answer = row.consensus?.label ?? row.leading?.answer ?? row.own_answer;
  if (answer === null) return hasHiddenAnswers(row) && muted("tasks.hidden");
  const text = excerpt(describe(answer));
  if (!row.consensus) text.classList.add("muted");
  return row.hidden ? element("span", { class: "marked" }, muted("tasks.yours"), text) : text;
}

export function votes(project, { answers, consensus, leading, hidden, max_answers: max, extra_agree: extra }) {
  if (hidden) return element("span", { class: "muted" }, t("tasks.answer-count", { count: answers }));
  return voteDots({
    agreeing: consensus?.support ?? leading?.support ?? 0,
    answers: consensus?.votes ?? answers,
    needed: Number.parseInt(project.policy, 10) + extra,
    max,
    isSettled: consensus !== null,
  });
}

function textExcerpt({ form }, chunk) {
  return excerpt(gistOf(form, chunk) || (chunk.a ?? ""));
}

/** A whole answer. A comparison gives the name of the column that won. */
export function shortText(project, answer, chunk) {
  const { kind, form } = project;
  return kind === "pairwise" ? winnerName(form, form.questions[0], answer) : answerText(project, answer, chunk);
}

/** The same for one part of a form. */
export function valueText(project, value, part) {
  const { question } = part;
  if (question.kind === "pairwise") return winnerName(project.form, question, value);
  return answerText(questionAsProject(project, question), value, part);
}

/** A question's title. One about a field stands above that field's name. */
export function questionHeading({ form }, { about, ...question }) {
  if (!about) return element("bdi", {}, titleOf(question));
  const { name } = question;
  const stem = name.endsWith(`_${about}`) ? name.slice(0, -about.length - 1) : name.replace(/_[ab]$/, "");
  const title = titleOf({ ...question, name: stem });
  return [element("small", {}, element("bdi", {}, title)), " ", element("bdi", {}, columnName(form, about))];
}

/** What a form's values say to one question, without its title. */
function questionText(project, question, values, { fields }) {
  const parts = partsOf(project.form, question, new Map(Object.entries(fields)), values);
  return parts.map((part) => {
    const value = valueAt(values, question, part.position);
    return value === "" ? "–" : valueText(project, value, part);
  }).join(" · ");
}

/** A whole answer for a narrow cell, which a question's title would fill. Answers about the whole task come first. */
function briefText(project, answer, chunk) {
  const questions = votedQuestions(project).sort((a, b) => Number(Boolean(a.each)) - Number(Boolean(b.each)));
  if (questions.length === 0) return shortText(project, answer, chunk);
  const values = readValues(project.form, answer);
  return questions.map((question) => questionText(project, question, values, chunk)).filter(Boolean).join(" · ");
}

function questionColumn(project, question) {
  const describe = (values, chunk) => questionText(project, question, values, chunk);
  const cell = (row) => {
    const standing = row.questions?.[question.name]?.state;
    if (standing === "settled") return excerpt(describe(settledValues(project.form, row.questions), row.chunk));
    if (standing === "contested") return element("span", { class: "state contested", role: "img", title: t("state.contested") });
    // `leading` is one whole answer. Without a majority, each question may have gone another way.
    if (row.leading && row.leading.support * 2 <= row.answers) return muted("tasks.pending");
    return label(project, row, (answer) => describe(readValues(project.form, answer), row.chunk));
  };
  return {
    id: `label:${question.name}`,
    title: questionTitle(project, question.name),
    heading: () => questionHeading(project, question),
    isNumeric: question.kind === "rating" && !question.each,
    order: { sort: "label", sort_column: "", sort_question: question.name },
    cell,
  };
}

function settledValues(form, standings) {
  const settled = form.questions.flatMap((question) => {
    const value = standings[question.name]?.label ?? null;
    return value === null ? [] : [[question.name, question.each ? JSON.parse(value) : value]];
  });
  return readValues(form, JSON.stringify(Object.fromEntries(settled)));
}

function compared(project, row, field, title) {
  if (row[field] === null) return row.hidden && muted("tasks.hidden");
  const properties = { class: "differs", role: "img", "aria-label": t("tasks.differs"), title: t("tasks.differs") };
  const mark = element("span", properties, t("tasks.differs-sign"));
  const text = excerpt(briefText(project, row[field].answer, row.chunk).replaceAll("\n", " · "));
  text.title = shortText(project, row[field].answer, row.chunk).slice(0, MAX_LENGTH);
  // A phone shows no headers.
  const header = element("span", { class: "muted if-phone", "aria-hidden": "true" }, title);
  return element("span", { class: "marked" }, header, row[field].differs && mark, text);
}

function state(row) {
  if (row.withheld && row.state === "open") return element("span", { class: "verdict warn" }, t("tasks.withheld"));
  const flag = element("span", { class: "verdict warn", role: "img", "aria-label": t("tasks.flagged") });
  return [taskState(row.state), row.flags > 0 && flag];
}

function cellText(metadata, column) {
  return Object.hasOwn(metadata, column) ? textOf(metadata[column]).slice(0, MAX_LENGTH) : "";
}

function complete({ id, title, sort = id, ...column }) {
  const order = sort && { sort, sort_column: "", sort_question: "" };
  return { id, title: title || t(`tasks.column.${id}`), order, ...column };
}
