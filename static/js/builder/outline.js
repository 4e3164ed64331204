// A form while it is edited. Its parts refer to each other as objects, so they can be renamed and moved freely.

import { KINDS } from "../answers/kinds.js";
import { EXACT_OVERLAP, marksNames } from "../answers/spans/names.js";
import { holdsFiles } from "../fields/values.js";
import { t } from "../i18n/messages.js";

/** @typedef {{name: string, type: string, list?: boolean, title?: string, role_key?: string, content_key?: string}} Field */
/** @typedef {Record<string, any>} Question */
/** @typedef {{fields: Field[], questions: Question[]}} FormJSON a form as the API has it */

export const MAX_SCALE = 100;
/**
 * A form has more kinds than a project without one. With `mayHaveLabels`, a kind also works without any.
 *
 * @type {Record<string, Record<string, any>>}
 */
export const QUESTION_KINDS = {
  ...KINDS,
  text: { name: t("kind.name.text"), shape: "text" },
  segments: { name: t("kind.name.segments"), shape: "segments", medium: "audio", mayHaveLabels: true },
  ranking: { name: t("kind.name.ranking"), shape: "ranking", minLabels: 2 },
  relations: { name: t("kind.name.relations"), shape: "relations", mayHaveLabels: true },
};
const REFERENCES = ["each", "on", "prefill", "about"];

/** @type {(question: Question) => Record<string, any>} */
export const kindOfQuestion = ({ kind }) => QUESTION_KINDS[kind];
export const isChoice = (/** @type {Question} */ { kind }) => kind === "classification" || kind === "multilabel";

/** Whether its labels can be renamed, merged and retired. Those of a ranking are the things to be ranked. */
export const hasEditableLabels = (/** @type {Question} */ { kind, labels }) => Boolean(labels?.length) && kind !== "ranking";
export const isText = (/** @type {Field} */ { type }) => type === "text" || type === "markdown";
export const isChat = (/** @type {any} */ part) => part?.type === "chat" && !part.list;
export const hasElements = (/** @type {Field} */ { type, list }) => list || type === "chat";

export class Outline {
  /** The added questions whose columns are named after their titles. */
  unnamed = new WeakSet();
  /** @type {Set<Question>} The texts that are verified only because they were the first question. */
  #soleTexts = new Set();
  /** The new questions with spans for which nobody has chosen how exact the edges must be. */
  openEdges = new WeakSet();

  /** @param {FormJSON} form */
  constructor(form) {
    const { fields, questions } = structuredClone(form);
    /** @type {Field[]} */
    this.fields = fields;
    /** @type {Question[]} */
    this.questions = questions;
    const named = (/** @type {string} */ name) => this.parts.find((part) => part.name === name);
    for (const question of this.questions) {
      for (const key of REFERENCES) question[key] = named(question[key]);
      question.options = [question.options ?? []].flat().map(named);
      question.when = new Map(Object.entries(question.when ?? {}).map(([name, values]) => [named(name), values]));
    }
    this.mend();
  }

  /** @returns {any[]} */
  get parts() {
    return [...this.fields, ...this.questions];
  }

  /**
   * @param {(part: Record<string, any>) => string} nameOf
   * @returns {FormJSON}
   */
  form(nameOf = ({ name }) => name) {
    const questions = this.questions.map((question) => {
      const conditions = [...question.when].map(([parent, values]) => [
        nameOf(parent),
        answersTo(parent).filter((value) => values.includes(value)),
      ]);
      const labels = new Set(question.labels);
      const descriptions = Object.entries(question.label_descriptions ?? {});
      return withoutBlanks({
        ...question,
        ...Object.fromEntries(REFERENCES.map((key) => [key, question[key] && nameOf(question[key])])),
        name: nameOf(question),
        options: question.options.map(nameOf),
        when: Object.fromEntries(conditions),
        label_descriptions: Object.fromEntries(descriptions.filter(([label]) => labels.has(label))),
      });
    });
    return { fields: this.fields.map((field) => withoutBlanks({ ...field, name: nameOf(field) })), questions };
  }

  /**
   * What each setting of a question can refer to. A setting without candidates does not apply.
   *
   * @param {Question} question
   * @returns {Record<string, any[]>}
   */
  candidates(question) {
    const { shape, medium, hasTextPair } = kindOfQuestion(question);
    const earlier = this.questions.slice(0, this.questions.indexOf(question));
    const regions = earlier.filter(({ each, kind }) => !each && (kind === "span" || kind === "segments"));
    const lists = this.fields.filter(hasElements);
    const own = this.fields.filter((field) => field === question.each && !question.calls);
    const single = [...own, ...this.fields.filter((field) => !hasElements(field))];
    const texts = single.filter((field) => !holdsFiles(field));
    const isAlongside = (/** @type {Question} */ { each, role, calls }) =>
      !each || (each === question.each && (role || "") === (question.role || "") && !calls === !question.calls);
    const recordings = single.filter(({ type }) => type === "audio");
    /** @type {Record<string, any[]>} */
    const subjects = {
      span: texts,
      transcription: recordings,
      segments: recordings.filter((field) => field === this.fields[0]),
      relations: [...regions].reverse().concat(lists),
    };
    return {
      each: hasTextPair || shape === "segments" || shape === "relations" ? [] : [...lists, ...regions],
      on: subjects[question.kind] ?? [],
      about: question.each || hasTextPair || subjects[question.kind] ? [] : this.fields.filter(({ list }) => !list),
      prefill: shape === "text" ? texts : [],
      options: hasTextPair || shape === "ranking" || isChoice(question) ? this.fields : [],
      when: earlier.filter((other) => hasChoices(other) && isAlongside(other)),
      match: shape === "text" ? matchesOf(medium, regions.includes(question.each)) : [],
    };
  }

  /** After a change, drops the settings that no longer apply and fills in those that are needed. */
  mend() {
    for (const field of this.fields.filter(({ type }) => type !== "chat")) {
      delete field.role_key;
      delete field.content_key;
    }
    for (const question of this.questions) {
      for (const key of REFERENCES) {
        if (!this.candidates(question)[key].includes(question[key])) delete question[key];
      }
      if (!isChat(question.each)) question.role = question.calls = undefined;
      const { on, options, when, match } = this.candidates(question);
      question.on ??= on[0];
      const { shape, minLabels, mayHaveLabels, hasTextPair } = kindOfQuestion(question);
      question.options = hasTextPair ? sides(question.options, options) : keptOptions(question, options);
      // A condition outlasts the typing of a role, during which it does not fit.
      for (const parent of question.when.keys()) {
        const mayFit = this.questions.includes(parent) && hasChoices(parent) && parent.each === question.each &&
          !parent.calls === !question.calls;
        if (!when.includes(parent) && !mayFit) question.when.delete(parent);
      }
      if (match.length > 0 && !match.includes(question.match)) question.match = match[0];
      if (minLabels && question.options.length === 0) question.labels ??= [];
      else if (!mayHaveLabels) question.labels = question.label_descriptions = undefined;
      if (question.match === "path" && !question.labels) delete question.match;
      if (question.match !== "path") delete question.leaves;
      if (shape === "number") question.scale ??= { lowest: 1, highest: 5 };
      else delete question.scale;
    }
    this.proposeEdges();
  }

  /** Names and the ends of relations need exact edges. Answers and errors keep the server's tolerance. */
  proposeEdges() {
    for (const question of this.questions.filter((each) => this.openEdges.has(each))) {
      const { kind, labels, match = "overlap" } = question;
      const isLinked = this.questions.some(({ on }) => on === question);
      const isExact = kind === "span" && match === "overlap" && (isLinked || marksNames({ kind, labels }));
      question.overlap = isExact ? EXACT_OVERLAP : undefined;
    }
  }

  /**
   * A new text beside other questions is an optional comment, which no other annotator reads.
   *
   * @param {Question} question one whose kind was just chosen
   */
  applyDefaults(question) {
    if (question.kind === "span") this.openEdges.add(question);
    if (question.kind !== "text") return;
    if (this.#votedBeside(question).length > 0) Object.assign(question, { match: "none", optional: true });
    else this.#soleTexts.add(question);
  }

  /** @param {Question} question */
  addQuestion(question) {
    this.questions.push(question);
    for (const text of this.#soleTexts) if (text.match === "verify") this.applyDefaults(text);
    this.#soleTexts.clear();
  }

  /** The questions whose texts annotators read before they answer the others. */
  get revealingTexts() {
    const isShown = (/** @type {Question} */ { match, retired }) => match === "verify" && !retired;
    return this.questions.filter((text) => isShown(text) && !this.#votedBeside(text).every(isShown));
  }

  /** @param {Question} question */
  #votedBeside(question) {
    return this.questions.filter((other) => other !== question && other.match !== "none" && !other.retired);
  }

  /**
   * Shows compared texts alike. Otherwise their look would sway the vote, and tell which is which.
   *
   * @param {object} [edited] a field whose type the others take; by default, Markdown wins
   * @param {Set<object>} [locked] fields that must not change
   */
  alignComparedTypes(edited, locked = new Set()) {
    for (const question of this.questions) {
      const texts = this.fields.filter((field) => question.options.includes(field) && isText(field));
      const model = texts.find((field) => locked.has(field)) ?? texts.find((field) => field === edited) ??
        texts.find(({ type }) => type === "markdown");
      for (const field of texts) if (model && !locked.has(field)) field.type = model.type;
    }
  }

  /**
   * Whether a question compares or rates this field. Without it, that question would turn to another one.
   *
   * @param {any} field
   */
  isJudged(field) {
    return this.questions.some(({ kind, options, about }) =>
      about === field || (kind === "pairwise" && options.includes(field)));
  }

  /**
   * @param {any} part
   * @returns {() => void} brings it back with the references to it, and keeps what was edited meanwhile
   */
  remove(part) {
    const parts = this.fields.includes(part) ? this.fields : this.questions;
    const index = parts.indexOf(part);
    const referring = this.questions.flatMap((question) => {
      const { each, role, calls, on, prefill, about, options, when } = question;
      const refers = [each, on, prefill, about, ...options, ...when.keys()].includes(part);
      return refers ? [[question, { each, role, calls, on, prefill, about, options, when: new Map(when) }]] : [];
    });
    parts.splice(index, 1);
    return () => {
      parts.splice(index, 0, part);
      for (const [question, references] of referring) Object.assign(question, references);
      this.mend();
    };
  }

  /** @param {string} wanted */
  freeName(wanted) {
    return freeName(wanted, this.parts.map(({ name }) => name), "_");
  }
}

/**
 * The answers that a later question can depend on.
 *
 * @param {Question} question
 * @returns {(string | number)[]}
 */
export function answersTo(question) {
  const { scale, labels } = question;
  if (!scale) return labels ?? Object.keys(kindOfQuestion(question).fixedLabels ?? {});
  const length = Math.min(scale.highest - scale.lowest, 2 * MAX_SCALE) + 1;
  return Array.from({ length }, (_, index) => scale.lowest + index);
}

/** @param {Question} question */
function hasChoices(question) {
  const takesOptions = isChoice(question) && question.options.length > 0;
  return !takesOptions && !["text", "ranking"].includes(kindOfQuestion(question).shape);
}

/**
 * @param {string | undefined} medium
 * @param {boolean} isAboutSpans everybody marks their own spans, so nobody can verify a text about one
 */
function matchesOf(medium, isAboutSpans) {
  if (medium === "audio") return ["word", "answer"];
  return [...(isAboutSpans ? [] : ["verify"]), "answer", "word", "none"];
}

/**
 * What a task brings to be ranked or chosen from: one list, or several other fields. Without any, labels are.
 *
 * @param {Question} question
 * @param {Field[]} fields
 */
function keptOptions(question, fields) {
  /** @type {Field[]} */
  const kept = question.options.filter((/** @type {Field} */ field) => fields.includes(field));
  if (kept.length === 1 && (kept[0].list || (isChoice(question) && hasElements(kept[0])))) return kept;
  const singles = kept.filter(({ list }) => !list);
  if (singles.length > 1) return singles;
  return question.kind === "ranking" && !question.labels ? fields.filter(({ list }) => list).slice(0, 1) : [];
}

/**
 * What a comparison compares: one list, or two other fields.
 *
 * @param {Field[]} chosen
 * @param {Field[]} fields
 */
function sides(chosen, fields) {
  const kept = chosen.filter((field) => fields.includes(field));
  const first = kept[0] ?? fields.find(({ list }) => list);
  if (first?.list) return [first];
  return [...new Set([...kept, ...fields.slice(-2), ...fields])].filter(({ list }) => !list).slice(0, 2);
}

/**
 * @param {Record<string, any>} settings
 * @returns {any}
 */
function withoutBlanks(settings) {
  const isBlank = (/** @type {unknown} */ value) =>
    [undefined, "null", "false", '""', "[]", "{}"].includes(JSON.stringify(value));
  // A name is required, and neither an empty normalisation nor a ranking without ties is the default.
  const isKept = (/** @type {string} */ key) => ["name", "normalisation", "ties"].includes(key);
  return Object.fromEntries(Object.entries(settings).filter(([key, value]) => isKept(key) || !isBlank(value)));
}

/** @type {(wanted: string, taken: string[], separator: string) => string} */
export function freeName(wanted, taken, separator) {
  let name = wanted;
  for (let number = 2; taken.includes(name); number += 1) name = `${wanted}${separator}${number}`;
  return name;
}
