// What a judge's figures are about: a question, and one answer's share, the mean rating or the win rate.

import { isComment } from "../../answers/forms.js";
import { isGoodLabel, likelyGoodLabel } from "../../answers/good-answers.js";
import { formatCount, formatDecimal, formatPercent } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { winnerName } from "../../tasks/data-names.js";

/**
 * @typedef {import("../../fields/values.js").Form} Form
 * @typedef {{value: number | null, interval: {low: number, high: number} | null}} Estimate
 * @typedef {{corrected: Estimate, judge: number | null}} Figure
 */

const GRADED_KINDS = ["classification", "rating", "pairwise"];
/** The judge's own figure from fewer verdicts would mislead, unless it has graded every task. */
const MIN_VERDICTS = 30;

/** @type {(project: {form: Form}) => any[]} the questions that have a corrected figure */
export function gradedQuestions({ form }) {
  return form.questions.filter((question) =>
    GRADED_KINDS.includes(question.kind) && !question.each && !question.retired && !isComment(question) &&
    (question.kind === "pairwise" || !question.options?.length));
}

/** @param {Form} form */
export function holdsChats({ fields }) {
  return fields.some(({ type }) => type === "chat");
}

/** @param {{form: Form}} project */
export function gradesChats(project) {
  return holdsChats(project.form) && gradedQuestions(project).length > 0;
}

/** @type {(form: Form, count: number) => string} such as "4,000 chats" */
export function countedTasks(form, count) {
  return t(holdsChats(form) ? "judge.chats" : "takeover.tasks", { count });
}

export class Subject {
  /** @type {"label" | "rating" | "comparison"} */
  kind;
  /** The answer whose share is shown, and whose tasks are offered for export. */
  answer;
  question;
  #answers;
  #form;

  /**
   * @param {Form} form
   * @param {{question: string, kind: Subject["kind"], answers: string[]}} figures
   * @param {string} [chosenAnswer]
   */
  constructor(form, { question, kind, answers }, chosenAnswer = "") {
    this.kind = kind;
    this.question = form.questions.find(({ name }) => name === question);
    this.#answers = answers;
    this.#form = form;
    const usual = kind === "rating" ? answers[answers.length - 1] : likelyGoodLabel(answers);
    this.answer = answers.includes(chosenAnswer) ? chosenAnswer : usual;
  }

  /** The good one of two labels, or null if their names do not show which is good. */
  get goodAnswer() {
    const good = this.#answers.filter(isGoodLabel);
    return this.kind === "label" && this.#answers.length === 2 && good.length === 1 ? good[0] : null;
  }

  /** The last part of the keys of messages that name the figure. */
  get wording() {
    return this.kind === "label" && /^pass$/i.test(this.answer) ? "pass" : this.kind;
  }

  /** The name of the label or the option that the figure is about. */
  get name() {
    return this.nameOf(this.kind === "comparison" ? "a" : this.answer);
  }

  /** The lowest and the highest figure that are possible. */
  get limits() {
    const ratings = this.#answers.map(Number);
    return this.kind === "rating" ? { low: Math.min(...ratings), high: Math.max(...ratings) } : { low: 0, high: 1 };
  }

  /** @param {string} answer */
  nameOf(answer) {
    return this.kind === "comparison" ? winnerName(this.#form, this.question, answer) : answer;
  }

  /** @type {(figures: any) => Figure} of all tasks, or of a slice */
  figureOf({ shares, mean, win_rate: winRate, judged, tasks }) {
    const share = shares.find((/** @type {any} */ { answer }) => answer === this.answer);
    const figure = { label: share, rating: mean, comparison: winRate }[this.kind] ?? { corrected: { value: null, interval: null }, judge: null };
    return judged < Math.min(MIN_VERDICTS, tasks) ? { ...figure, judge: null } : figure;
  }

  /** @param {number} value */
  format(value) {
    return this.kind === "rating" ? formatDecimal(value, 2) : formatPercent(value);
  }

  /** @param {number} distance between two figures */
  formatDistance(distance) {
    if (this.kind === "rating") return formatDecimal(distance, 2);
    return t("judge.points", { points: formatCount(Number((100 * distance).toFixed(distance < 0.1 ? 1 : 0))) });
  }

  /** @param {number} count */
  counted(count) {
    return countedTasks(this.#form, count);
  }
}
