import { fieldValues, formAsShown } from "../../fields/values.js";
import { t } from "../../i18n/messages.js";
import {
  isAsked, isComment, linkedQuestion, partOptions, partsOf, partTitle, questionAsProject, readValues, regionQuestion,
  valueAt, writeValues,
} from "../forms.js";
import { answerText, shapeOf } from "../question-shapes.js";
import { explainedQuestion, orderNote, SHORT_KINDS } from "./form-remarks.js";

/**
 * @typedef {import("../forms.js").Part} Part
 * @typedef {import("../forms.js").Values} Values
 */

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
    const form = formAsShown(project.form, task);
    this.#project = project;
    this.#form = form;
    this.#task = task;
    for (const annotation of task.annotations) {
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
    return this.#answers.filter(({ annotation }) => !annotation.set_aside);
  }

  /** Also those that are set aside. */
  get all() {
    return this.#answers;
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
   * How many were asked a part, and left it blank.
   *
   * @param {Part} part
   */
  blanks(part) {
    if (isComment(part.question)) return 0;
    return this.#asked(part).filter(({ answer, set_aside }) => answer === "" && !set_aside).length;
  }

  /**
   * The comments that stand beside no option, each with its author's vote.
   *
   * @param {Part} part a comment
   */
  remarks(part) {
    const explained = explainedQuestion(this.#form, part.question);
    const loose = this.annotations(part)
      .filter(({ values, position }) => !explained || valueAt(values, explained, position) === "");
    return loose.map((annotation) => {
      const vote = this.#shortAnswers(annotation.values);
      return this.#remark(annotation, annotation.answer, vote && t("review.comment.vote", { vote }));
    });
  }

  /** @type {(annotation: any, text: string, vote?: string) => import("./remarks.js").Remark} */
  #remark({ annotator, shown_order: order, set_aside: isSetAside }, text, vote = "") {
    const facts = [vote, orderNote(this.#form, order), isSetAside && t("review.set-aside")];
    return { text, annotator, facts: facts.filter(Boolean) };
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

  /**
   * Those who have answered a part, each with only that answer, and with the `remarks` that explain it.
   *
   * @param {Part} part
   */
  annotations(part) {
    const comments = this.#form.questions.filter((each) => explainedQuestion(this.#form, each)?.name === part.question.name);
    return this.#asked(part).filter(({ answer }) => answer !== "").map((annotation) => {
      const texts = comments.map((comment) => valueAt(annotation.values, comment, annotation.position));
      return { ...annotation, remarks: texts.filter(Boolean).map((text) => this.#remark(annotation, text)) };
    });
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
      return [{ ...annotation, answer, values, position, key: moved || key || answer }];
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
