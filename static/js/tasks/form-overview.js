// The value and the votes of each question of a form, for the panel of a task.

import { isComment, partsOf, partTitle, questionAsProject, valueAt } from "../answers/forms.js";
import { answerText } from "../answers/question-shapes.js";
import { answerGroups } from "../answers/votes/answer-groups.js";
import { actionButton, element } from "../dom.js";
import { fieldValues } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { taskState } from "../ui/status.js";

/**
 * @typedef {import("../answers/forms.js").Part} Part
 * @typedef {import("../answers/votes/form-votes.js").FormVotes} FormVotes
 */

/** A question can be about thousands of segments. */
const ROWS_AT_ONCE = 50;

/**
 * Each of these questions that has a value or a vote. Settled ones are folded.
 *
 * @type {(project: any, task: any, votes: FormVotes, questions: any[]) => HTMLElement}
 */
export function formOverview(project, task, votes, questions) {
  const fields = fieldValues(project.form, task);
  const parts = questions.map((question) => partsOf(project.form, question, fields, votes.settledValues));
  return element("div", { class: "form-votes" }, parts.map((own) => rows(project, votes, own)));
}

/** @type {(project: any, votes: FormVotes, parts: Part[]) => HTMLElement[]} */
function rows(project, votes, parts) {
  const shown = [];
  for (const [index, part] of parts.entries()) {
    if (shown.length === ROWS_AT_ONCE) return [...shown, moreButton(() => rows(project, votes, parts.slice(index)))];
    const own = row(project, votes, part);
    if (own) shown.push(own);
  }
  return shown;
}

/** @type {(project: any, votes: FormVotes, part: Part) => HTMLElement | null} */
function row(project, votes, part) {
  const { question, position } = part;
  const [value, state] = [valueAt(votes.settledValues, question, position), votes.standing(part)?.state];
  const annotations = votes.annotations(part).map((annotation) => ({ ...annotation, suggestion: null }));
  if (!value && !state && !(isComment(question) && annotations.length > 0)) return null;
  const [own, blanks] = [questionAsProject(project, question), votes.blanks(part)];
  const blank = state === "settled" && element("span", { class: "muted" }, t("answers.form.blank"));
  const summary = element(
    "span",
    { class: "vote-summary" },
    element("bdi", {}, partTitle(part)),
    value === "" ? blank : said(answerText(own, value, part)),
    element("span", { class: "note" }, state && taskState(state)),
  );
  return element(
    "details",
    { open: state !== "settled" },
    element("summary", {}, summary),
    annotations.length > 0 && answerGroups(own, { annotations, chunk: part }, { reference: value, showNames: true }),
    blanks > 0 && element("p", { class: "note muted" }, t("review.form.blanks", { number: blanks })),
  );
}

/** @param {() => HTMLElement[]} render */
function moreButton(render) {
  const button = actionButton("button quiet", t("common.more"), () => {
    const more = render();
    button.replaceWith(...more);
    more[0]?.querySelector("summary")?.focus();
  });
  return button;
}
