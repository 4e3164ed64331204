import {
  isAsked, isComment, linkedQuestion, partOptions, partsOf, partTitle, questionAsProject, readValues, regionQuestion,
  valueAt, writeValues,
} from "../answers/forms.js";
import { answerText, shapeOf } from "../answers/question-shapes.js";
import { actionButton, element } from "../dom.js";
import { comparedFields, fieldTitle, fieldValues, itemTitle } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { taskState } from "../ui/status.js";
import { answerGroups, groupAnswers } from "./answer-groups.js";
import { disputedParts } from "./disputed-parts.js";

/**
 * @typedef {import("../answers/forms.js").Part} Part
 * @typedef {import("../answers/forms.js").Values} Values
 */

/** A question can be about thousands of segments. */
const ROWS_AT_ONCE = 50;
/** The kinds whose answers take only a few words. */
export const SHORT_KINDS = ["classification", "rating", "pairwise"];

/** The answers to a task with a form, question by question. */
export class FormVotes {
  #project;
  #form;
  #task;
  /** @type {{annotation: any, values: Values, keys: Values}[]} */
  #answers = [];
  /** @type {Map<string, any[]>} how the vote on each active part stands, by question and position */
  #standings = new Map();
  /** @type {Values} */
  #settled;

  /**
   * @param {any} project
   * @param {any} task an item of `GET /projects/:project/tasks`
   */
  constructor(project, task) {
    const { form } = project;
    this.#project = project;
    this.#form = form;
    this.#task = task;
    for (const annotation of task.annotations) {
      if (annotation.set_aside) continue;
      const [values, keys] = [annotation.answer, annotation.key].map((answer) => readValues(form, answer));
      this.#answers.push({ annotation, values, keys });
    }
    for (const [name, whole] of Object.entries(task.questions ?? {})) {
      const standings = [];
      for (const standing of whole.elements ?? [whole]) standings[standing.position ?? 0] = standing;
      this.#standings.set(name, standings);
    }
    this.#settled = task.consensus
      ? readValues(form, task.consensus.label)
      : new Map([...this.#standings].map(([name, standings]) => [name, standings.map(({ label }) => label ?? "")]));
  }

  /** The values that have settled, as an unfinished answer. */
  get settled() {
    return writeValues(this.#form, this.#settled);
  }

  get settledValues() {
    return this.#settled;
  }

  /** The values that have settled, and in a contested task also the parts that have a quorum. */
  get agreedValues() {
    return this.#task.agreed ? readValues(this.#form, this.#task.agreed) : this.#settled;
  }

  /** The answers that count. */
  get counted() {
    return this.#answers;
  }

  /** Those of each answer that counts. */
  get values() {
    return this.#answers.map(({ values }) => values);
  }

  /**
   * An item of the task's `questions` or of their `elements`, unless the part is not active.
   *
   * @param {Part} part
   */
  standing(part) {
    return this.#standings.get(part.question.name)?.[this.#positions(part, this.#settled)[0]];
  }

  /**
   * What those who were asked said.
   *
   * @param {Part} part
   * @param {object} options those of `answerGroups`
   * @returns {HTMLElement[]}
   */
  votes(part, options) {
    const { question } = part;
    const asked = this.#asked(part);
    const annotations = asked.filter(({ answer }) => answer !== "");
    const blanks = isComment(question) ? 0 : asked.length - annotations.length;
    const task = { annotations, chunk: part };
    return [
      annotations.length > 0 && answerGroups(questionAsProject(this.#project, question), task, options),
      blanks > 0 && element("p", { class: "note muted" }, t("review.form.blanks", { number: blanks })),
    ].filter(Boolean);
  }

  /**
   * What is disputed within a part, or null.
   *
   * @param {Part} part
   */
  disputed(part) {
    const { question } = part;
    // The votes are on the ends that have settled, and the reviewer may have changed those since.
    const options = linkedQuestion(this.#form, question)
      ? partOptions(this.#form, question, new Map(), this.#settled)
      : part.options;
    return disputedParts(questionAsProject(this.#project, question), this.standing(part)?.details, { ...part, options });
  }

  /**
   * Each comment with its author's vote, and with the option that "the first" meant to them.
   *
   * @param {Part} part
   */
  comments(part) {
    return this.#asked(part).filter(({ answer }) => answer !== "").map(({ answer, values, shown_order: order }) => {
      const vote = this.#shortAnswers(values);
      const facts = [
        vote && t("review.comment.vote", { vote }),
        order?.length > 0 && t("review.comment.saw-first", { name: this.#optionTitle(order[0]) }),
      ];
      const captions = facts.filter(Boolean).map((fact) => element("p", { class: "caption" }, fact));
      return element("div", { class: "comment-quote" }, said(answer, { tag: "p" }), captions);
    });
  }

  /** @param {Values} values */
  #shortAnswers(values) {
    const fields = fieldValues(this.#form, this.#task);
    /** @type {any[]} */
    const questions = this.#form.questions;
    const short = questions.filter(({ kind, each }) => SHORT_KINDS.includes(kind) && !each);
    return short.filter((question) => valueAt(values, question) !== "").map((question) => {
      const [part] = partsOf(this.#form, question, fields, values);
      const text = answerText(questionAsProject(this.#project, question), valueAt(values, question), part);
      return short.length > 1 ? `${text} (${partTitle(part)})` : text;
    }).join(" · ");
  }

  /** @param {string} name an entry of `shown_order`: a field, a label, or an item such as "replies 1" */
  #optionTitle(name) {
    const [, list, number] = name.match(/^(.+) (\d+)$/) ?? [];
    const isItem = comparedFields(this.#form).includes(list);
    return isItem ? itemTitle(this.#form, list, Number(number) - 1) : fieldTitle(this.#form, name);
  }

  /**
   * Each answer to a part, with relations moved to the part's ends.
   *
   * @param {Part} part
   * @returns {string[]}
   */
  given(part) {
    return this.annotations(part).map(({ answer }) => answer);
  }

  /**
   * Those who have answered a part, each with only that answer.
   *
   * @param {Part} part
   */
  annotations(part) {
    return this.#asked(part).filter(({ answer }) => answer !== "");
  }

  /**
   * The answers that `votes` lists, in its order.
   *
   * @param {Part} part
   */
  answers(part) {
    return groupAnswers(this.#asked(part).filter(({ answer }) => answer !== "")).map(({ answer }) => answer);
  }

  /**
   * One line with a part's title, its value and how its vote stands.
   *
   * @param {Part} part
   * @param {string} value
   */
  summary(part, value) {
    const { state, label } = this.standing(part) ?? {};
    const project = questionAsProject(this.#project, part.question);
    const isChanged = state === "settled" && value !== (label ?? "");
    const blank = state === "settled" && element("span", { class: "muted" }, t("answers.form.blank"));
    return element(
      "span",
      { class: "vote-summary" },
      element("bdi", {}, partTitle(part)),
      value === "" ? blank : said(answerText(project, value, part)),
      element("span", { class: "note" }, isChanged ? t("review.form.changed") : state && taskState(state)),
    );
  }

  /**
   * Each of these questions that has a value or a vote. Settled ones are folded.
   *
   * @param {any[]} questions
   */
  overview(questions = this.#form.questions) {
    const fields = fieldValues(this.#form, this.#task);
    const rows = questions.map((question) => this.#rows(partsOf(this.#form, question, fields, this.#settled)));
    return element("div", { class: "form-votes" }, rows);
  }

  /** @type {(parts: Part[]) => HTMLElement[]} */
  #rows(parts) {
    const rows = [];
    for (const [index, part] of parts.entries()) {
      if (rows.length === ROWS_AT_ONCE) return [...rows, this.#moreButton(parts.slice(index))];
      const [value, standing] = [valueAt(this.#settled, part.question, part.position), this.standing(part)];
      const votes = this.votes(part, { reference: value, showNames: true });
      if (!value && !standing && !(isComment(part.question) && votes.length > 0)) continue;
      const summary = element("summary", {}, this.summary(part, value));
      rows.push(element("details", { open: standing?.state !== "settled" }, summary, votes));
    }
    return rows;
  }

  /** @param {Part[]} parts */
  #moreButton(parts) {
    const button = actionButton("button quiet", t("common.more"), () => {
      const rows = this.#rows(parts);
      button.replaceWith(...rows);
      rows[0]?.querySelector("summary")?.focus();
    });
    return button;
  }

  /** @param {Part} part */
  #asked(part) {
    const { question } = part;
    return this.#answers.flatMap(({ annotation, values, keys }) => {
      const positions = this.#positions(part, values);
      const [position = -1] = positions;
      if (position < 0 || !isAsked(this.#form, { question, position }, values)) return [];
      // Somebody may have split the same words over several segments.
      const joined = shapeOf(question).isTranscript ? [...positions].sort((a, b) => a - b) : [position];
      const [given, key] = [values, keys].map((all) => joined.flatMap((at) => valueAt(all, question, at) || []).join(" "));
      const moved = this.#withEndsOf(part, given, values);
      const answer = moved || given;
      return [{ ...annotation, answer, values, key: moved || key || answer, suggestion: null }];
    });
  }

  /**
   * Somebody's relations between their own spans or segments, moved to those of the part. "" for any other answer.
   *
   * @type {(part: Part, answer: string, values: Values) => string}
   */
  #withEndsOf({ question, options }, answer, values) {
    const linked = linkedQuestion(this.#form, question);
    if (!linked || answer === "") return "";
    const from = partOptions(this.#form, question, new Map(), values);
    return shapeOf(question).moveEnds?.(question, answer, { from, to: options, overlap: linked.overlap }) ?? "";
  }

  /**
   * Where other values have this part, the best place first. Everybody has their own spans and segments.
   *
   * @param {Part} part
   * @param {Values} values
   */
  #positions({ question, position, key, regions = "" }, values) {
    const parent = regionQuestion(this.#form, question);
    if (!parent) return [position];
    const marked = valueAt(values, parent);
    if (marked === "") return [];
    const shape = shapeOf(parent);
    return shape.counterparts?.(parent, regions, marked)[position] ?? [shape.findRegion?.(key, marked) ?? -1];
  }
}
