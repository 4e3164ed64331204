// Conditions on labels, as the API's `keep` spells them: "verdict=pass" or "tone>=4".

import { likelyGoodLabel } from "../answers/good-answers.js";
import { titleOf } from "../fields/values.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";

/**
 * @typedef {import("../tasks/questions.js").Project} Project
 * @typedef {{question: string, answers: string[]}} Filter a question that a condition can be about
 * @typedef {{question: string, test: string}} Condition `test` is the relation with its operand, such as ">=4"
 */

/** @type {(text: string) => Condition} */
export function parseCondition(text) {
  const end = text.search(/[<>=]|$/);
  return { question: text.slice(0, end).trim(), test: text.slice(end) };
}

/** @type {(condition: Condition) => string} */
export function spellCondition({ question, test }) {
  return question + test;
}

/** @type {(project: Project, name: string) => any} a project of one kind calls its question "label" */
function questionOf({ kind, form }, name) {
  return kind === "form" ? form.questions.find((each) => each.name === name) ?? { name } : form.questions[0];
}

/** @type {(project: Project, name: string) => string} */
export function conditionTitle(project, name) {
  return titleOf(questionOf(project, name));
}

/** @type {(project: Project, filter: Filter) => string[]} the tests that the page offers */
export function testsFor(project, { question, answers }) {
  const equal = answers.map((answer) => `=${answer}`);
  if (questionOf(project, question).kind !== "rating") return equal;
  const inner = answers.slice(1, -1);
  return [...equal, ...inner.map((answer) => `>=${answer}`), ...inner.map((answer) => `<=${answer}`)];
}

/** @type {(project: Project, filter: Filter) => Condition} the condition that most likely keeps the good rows */
export function likelyCondition(project, { question, answers }) {
  if (questionOf(project, question).kind !== "rating") {
    return { question, test: `=${likelyGoodLabel(answers)}` };
  }
  return { question, test: answers.length > 3 ? `>=${answers.at(-2)}` : `=${answers.at(-1)}` };
}

/** @type {(project: Project, filters: Filter[]) => Filter} the first that every task answers once, if there is one */
export function mainFilter(project, filters) {
  const asksOnce = (/** @type {any} */ { each, when }) => !each && Object.keys(when ?? {}).length === 0;
  return filters.find(({ question }) => asksOnce(questionOf(project, question))) ?? filters[0];
}

/** @type {(project: Project, condition: Condition) => string} such as "pass" or "4 or more" */
export function describeTest(project, { question, test }) {
  if (test.startsWith(">=")) return t("export.keep.at-least", { value: test.slice(2) });
  if (test.startsWith("<=")) return t("export.keep.at-most", { value: test.slice(2) });
  const answer = test.slice(1);
  const isSide = questionOf(project, question).kind === "pairwise" && ["a", "b", "tie"].includes(answer);
  return isSide ? t(`kind.pair.${answer}`) : answer;
}

/** @type {(project: Project, name: string) => string | null} what a question with `each` is asked about, such as "call" */
export function elementOf({ form }, name) {
  const question = form.questions.find((each) => each.name === name);
  if (!question?.each) return null;
  if (question.calls) return "call";
  const regions = form.questions.find((each) => each.name === question.each);
  if (regions) return regions.kind === "span" ? "span" : "segment";
  return form.fields.some((field) => field.name === question.each && field.type === "chat" && !field.list) ? "turn" : "item";
}

/** @type {(project: Project, keep: string[]) => string} such as "pass only" */
export function describeConditions(project, keep) {
  const hasOneQuestion = project.form.questions.filter(({ kind }) => kind !== "text").length === 1;
  const parts = keep.map(parseCondition).map((condition) => {
    const part = elementOf(project, condition.question);
    const value = describeTest(project, condition) + (part ? ` ${t(`export.keep.every.${part}`)}` : "");
    return hasOneQuestion ? value : t("versions.named-value", { name: conditionTitle(project, condition.question), value });
  });
  return hasOneQuestion ? t("export.keep.only", { answers: formatList(parts) }) : formatList(parts);
}
