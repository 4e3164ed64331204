// Who answered what, for a task with a form.

import { isComment, partsOf, valueAt } from "../answers/forms.js";
import { SHORT_KINDS } from "../answers/votes/form-remarks.js";
import { FormVotes } from "../answers/votes/form-votes.js";
import { element } from "../dom.js";
import { fieldValues, titleOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { questionHeading, valueText } from "./columns.js";
import { columnName } from "./data-names.js";
import { formOverview } from "./form-overview.js";

const MAX_COLUMNS = 3;

/** @type {(project: any, task: any) => unknown[]} a table of the short answers, then the others, then the comments */
export function formAnswers(project, task) {
  /** @type {any[]} */
  const questions = project.form.questions;
  const votes = new FormVotes(project, task);
  const short = questions.filter(({ kind, each }) => SHORT_KINDS.includes(kind) && !each).slice(0, MAX_COLUMNS);
  const comments = questions.filter((question) => isComment(question) && !question.each);
  const others = questions.filter((question) => !short.includes(question) && !comments.includes(question));
  return [
    short.length > 0 && voteTable(project, task, votes, short),
    others.length > 0 && formOverview(project, task, votes, others),
    comments.map((question) => commentQuotes(project, votes, question, comments.length > 1)),
  ];
}

/** @type {(project: any, task: any, votes: FormVotes, questions: any[]) => HTMLElement} */
function voteTable(project, task, votes, questions) {
  const fields = fieldValues(project.form, task);
  /** @type {(name: string, values: import("../answers/forms.js").Values) => HTMLElement} */
  const row = (name, values) => {
    const cells = questions.map((question) => {
      const [value, [part]] = [valueAt(values, question), partsOf(project.form, question, fields, values)];
      return element("td", {}, element("bdi", {}, value === "" ? "–" : valueText(project, value, part)));
    });
    return element("tr", {}, element("th", { scope: "row" }, element("bdi", {}, name)), cells);
  };
  const headers = questions.map((question) =>
    element("th", { scope: "col", title: titleOf(question) }, questionHeading(project, question)));
  return element(
    "table",
    { class: "vote-table", "aria-label": t("review.answers") },
    element("thead", {}, element("tr", {}, element("td"), headers)),
    element("tbody", {}, votes.counted.map(({ annotation, values }) => row(annotation.annotator, values))),
    element("tfoot", {}, row(t("tasks.column.label"), votes.settledValues)),
  );
}

/** @type {(project: any, votes: FormVotes, question: any, isTitled: boolean) => HTMLElement[]} */
function commentQuotes({ form }, votes, question, isTitled) {
  const written = votes.counted.map(({ annotation, values }) => [valueAt(values, question), authorOf(form, annotation)]);
  const reviewers = valueAt(votes.settledValues, question);
  if (written.every(([text]) => text !== reviewers)) written.push([reviewers, t("term.expert")]);
  return written.filter(([text]) => text !== "").map(([text, author]) => {
    const caption = element("p", { class: "caption" }, isTitled && [element("bdi", {}, titleOf(question)), " · "], author);
    return element("div", { class: "comment-quote" }, said(text, { tag: "p" }), caption);
  });
}

/** @type {(form: any, annotation: {annotator: string, shown_order?: string[]}) => string} */
function authorOf(form, { annotator: name, shown_order: order }) {
  if (!order) return name;
  const [first, ...rest] = order.map((field) => columnName(form, field));
  return t("tasks.panel.saw", { name, first, rest: rest.join(", ") });
}
