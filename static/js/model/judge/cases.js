// The first tasks of a cell of the table, with the judge's reason and people's comments.

import { isComment, readValues, valueAt } from "../../answers/forms.js";
import { element, tightStack } from "../../dom.js";
import { fieldTitle, gistOf, holdsFiles, textOf } from "../../fields/values.js";
import { pageURL } from "../../frame/project-nav.js";
import { t } from "../../i18n/messages.js";
import { taskName } from "../../tasks/task-numbers.js";
import { excerpt, said } from "../../ui/said.js";
import { table } from "../../ui/table.js";

/** @typedef {import("./subject.js").Subject} Subject */

const MAX_CASES = 5;
const MAX_REPLIES = 3;
const MAX_REPLY_LENGTH = 300;
const MAX_COMMENT_LENGTH = 200;

/**
 * @param {import("../../frame/project-page.js").ProjectPage} page
 * @param {Subject} subject
 * @param {any} figures
 * @param {import("./headings.js").Cell} cell
 */
export async function caseList({ api, path, project }, subject, figures, { label, verdict, tasks: count }) {
  const filter = {
    ...(figures.table_basis === "sample" && { sample: "true" }),
    ...(project.kind === "form" && { question: figures.question }),
    label, model: figures.model, verdict, counted_for_model: figures.model,
  };
  /** @type {{tasks: any[]}} */
  const { tasks } = await api.get(`${path}/task-search?${new URLSearchParams({ ...filter, reveal: "true", limit: `${MAX_CASES}` })}`);
  const details = await Promise.all(tasks.map(({ id }) => api.get(`/tasks/${id}`)));
  const rows = tasks.map(({ id, number, chunk, prediction }, index) => {
    const link = element("a", { href: pageURL(project, "tasks", { ...filter, task: id }), "aria-label": taskName({ number }) }, `#${number}`);
    const { support, votes, comments } = peoplesAnswers(project, subject, details[index], label);
    const tally = votes > 1 && ` (${t("judge.cases.votes", { support, votes })})`;
    return [
      [link, " ", said(excerpt(gistOf(project.form, chunk) ?? "", 120)), replies(project.form, chunk)],
      statement([speaker(t("judge.judge")), answerName(subject, verdict)], prediction?.reason ?? ""),
      statement([speaker(t("judge.people")), answerName(subject, label), tally], ...comments.map((text) => excerpt(text, MAX_COMMENT_LENGTH))),
    ];
  });
  const hasReasons = tasks.some(({ prediction }) => prediction?.reason);
  const headers = [t("model.failures.task"), t(hasReasons ? "judge.cases.reason" : "judge.judge"), t("judge.people")];
  const list = table(t("judge.cases"), headers, /** @type {any} */ (rows));
  list.classList.add("cases");
  return tightStack(list, element("a", { class: "note", href: pageURL(project, "tasks", filter) }, t("judge.cases.all", { count })));
}

/**
 * What was graded besides the request: the last reply of a chat, and the form's other texts.
 *
 * @type {(form: import("../../fields/values.js").Form, chunk: {fields?: Record<string, any>}) => HTMLElement[]}
 */
function replies(form, { fields }) {
  const texts = form.fields.filter((field) => !holdsFiles(field)).flatMap((field) => {
    const values = [fields?.[field.name]].flat();
    const isFirst = field === form.fields[0];
    const shown = field.type === "chat" ? values.filter((turn) => turn?.role === "assistant" && textOf(turn)).slice(-1) : isFirst ? [] : values;
    const text = shown.map(textOf).filter(Boolean).join(" · ");
    return text ? [{ title: isFirst ? t("judge.cases.last-reply") : fieldTitle(form, field.name), text }] : [];
  });
  return texts.slice(-MAX_REPLIES).map(({ title, text }) =>
    element("p", {}, element("bdi", { class: "muted" }, title), ": ", said(excerpt(text, MAX_REPLY_LENGTH))));
}

/** @param {string} name shown where the table is too narrow for its headers */
function speaker(name) {
  return element("span", { class: "speaker muted" }, `${name}: `);
}

/** @type {(subject: Subject, answer: string) => HTMLElement} */
function answerName(subject, answer) {
  return element("b", {}, element("bdi", {}, subject.nameOf(answer)));
}

/** @type {(answer: unknown, ...explanations: string[]) => unknown[]} */
function statement(answer, ...explanations) {
  const texts = explanations.filter(Boolean);
  return [answer, texts.length > 0 && ".", texts.map((text) => [" ", said(text)])];
}

/** @type {(project: any, subject: Subject, task: {annotations: any[]}, label: string) => {support: number, votes: number, comments: string[]}} */
function peoplesAnswers({ kind, form }, { question }, { annotations }, label) {
  const counted = annotations.filter((annotation) => !annotation.set_aside);
  const forms = kind === "form" ? counted.map(({ answer }) => readValues(form, answer)) : [];
  const votes = kind === "form" ? forms.map((values) => valueAt(values, question)).filter(Boolean) : counted.map(({ answer }) => answer);
  const commentQuestions = form.questions.filter((/** @type {any} */ each) => isComment(each) && !each.each);
  const comments = forms.flatMap((values) => commentQuestions.map((/** @type {any} */ each) => valueAt(values, each)));
  return { support: votes.filter((vote) => vote === label).length, votes: votes.length, comments: [...new Set(comments)] };
}
