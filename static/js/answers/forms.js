// Reads and writes the answers to a form, and works out what it asks of a task.

import { callsOf, callTitle } from "../fields/chats/calls.js";
import { optionsOf } from "../fields/options.js";
import { fieldTitle, itemTitle, optionFields, textOf, titleOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { shapeOf } from "./question-shapes.js";
import { isWithin } from "./trees/label-tree.js";

/**
 * @typedef {import("../fields/values.js").Form} Form
 * @typedef {Map<string, string[]>} Values for each question, the stored answer to each of its parts, or ""
 *
 * @typedef {object} Part a question, or with `each` the question about one element
 * @property {any} question
 * @property {number} position among the question's values
 * @property {string} key stays the same while other spans come and go
 * @property {number} [index] of its item or turn in the field
 * @property {string} subject the name of its element, or ""
 * @property {string} text what is to be marked
 * @property {string} prefill
 * @property {string} [regions] the answer with the span or segment that it is about
 * @property {import("./relations/ends.js").End[]} options what it compares, ranks, chooses from or links, as shown
 */

/**
 * Gives one question of a form the look of a project of its kind.
 *
 * @param {any} project
 * @param {any} question
 */
export function questionAsProject(project, question) {
  const { kind, labels = [], label_descriptions = {}, scale = null, scale_ends, match, tolerance, overlap } = question;
  const { options, optional, ties, symmetric, transitive, leaves } = question;
  return {
    ...project,
    kind, labels, label_descriptions, scale, scale_ends, match, tolerance, overlap,
    options, optional, ties, symmetric, transitive, leaves,
    question: titleOf(question),
    policy: question.agree ? project.policy?.replace(/^\d+/, question.agree) : project.policy,
  };
}

/** @param {any} question */
export function isComment(question) {
  return question.match === "none";
}

/**
 * @param {Form} form
 * @param {string} answer stored, perhaps only in part, or ""
 * @returns {Values}
 */
export function readValues(form, answer) {
  const members = new Map(Object.entries(JSON.parse(answer || "{}")));
  return new Map(form.questions.map(({ name, each }) => {
    const member = members.get(name);
    return [name, (each && Array.isArray(member) ? member : [member]).map(textOf)];
  }));
}

/**
 * An input's value as the server stores it in a form, with sorted keys, so that the two can be compared as text.
 *
 * @param {any} question
 * @param {string} value
 */
export function storedValue(question, value) {
  if (value === "" || !shapeOf(question).isJSON) return value;
  return JSON.stringify(JSON.parse(value), (_, item) =>
    item?.constructor === Object ? sortedObject(Object.entries(item)) : item,
  );
}

/** @param {any[][]} entries */
function sortedObject(entries) {
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * The inverse of `readValues`.
 *
 * @param {Form} form
 * @param {Values} values
 */
export function writeValues(form, values) {
  const members = form.questions.flatMap((question) => {
    const parse = (/** @type {string} */ value) => (shapeOf(question).isJSON ? JSON.parse(value) : value);
    const list = Array.from(values.get(question.name) ?? [], (value) => (value ? parse(value) : null));
    return list.every((value) => value === null) ? [] : [[question.name, question.each ? list : list[0]]];
  });
  return JSON.stringify(sortedObject(members));
}

/**
 * @param {Values} values
 * @param {any} question
 * @param {number} [position] ignored without `each`
 */
export function valueAt(values, question, position = 0) {
  return values.get(question.name)?.[question.each ? position : 0] ?? "";
}

/**
 * Whether these values meet the question's `when`, and have what it would link. The server's rule is `FormAnswer.asks`.
 *
 * @param {Form} form
 * @param {{question: any, position: number}} part
 * @param {Values} values
 */
export function isAsked(form, { question, position }, values) {
  const linked = linkedQuestion(form, question);
  if (linked && valueAt(values, linked) === "") return false;
  return Object.entries(question.when ?? {}).every(([name, listed]) => {
    const parent = form.questions.find((each) => each.name === name);
    const value = parent ? valueAt(values, parent, position) : "";
    if (value === "") return false;
    const shape = shapeOf(parent);
    // A question about each span or segment depends on that one's own label.
    const own = question.each === name ? shape.labelAt?.(value, position) : shape.isJSON ? JSON.parse(value) : value;
    return [own ?? []].flat().map((item) => String(item.label ?? item)).some((label) =>
      [listed].flat().some((choice) => (parent.match === "path" ? isWithin(label, choice) : label === String(choice))),
    );
  });
}

/**
 * The earlier question whose regions this one links, if any.
 *
 * @type {(form: Form, question: any) => any}
 */
export function linkedQuestion(form, question) {
  return form.questions.find(({ name }) => name === question.on);
}

/**
 * The field that a question marks, or in which it links what another has marked.
 *
 * @type {(form: Form, question: any) => string}
 */
export function markedField(form, question) {
  return (linkedQuestion(form, question) ?? question).on;
}

/** @type {(form: Form, question: any, fields: Map<string, any>, values: Values) => Part["options"]} */
export function partOptions(form, question, fields, values) {
  const { name, kind, on, labels = [] } = question;
  const linked = linkedQuestion(form, question);
  if (linked) {
    const marked = valueAt(values, linked) || "[]";
    const [regions, named] = [JSON.parse(marked), shapeOf(linked).regionsIn?.(marked, "") ?? []];
    return named.map(({ key, text }, position) => ({ position, key, title: text, text: "", region: regions[position] }));
  }
  if (kind !== "ranking" || question.options) {
    return optionsOf(form, kind === "relations" ? [on] : optionFields(question), fields);
  }
  return (form.order?.[name] ?? [...labels.keys()]).map((position) => ({ position, title: labels[position], text: "" }));
}

/**
 * The earlier question about each of whose regions this one is asked, if any.
 *
 * @param {Form} form
 * @param {any} question
 */
export function regionQuestion(form, question) {
  return form.questions.find(({ name }) => name === question.each);
}

/**
 * @param {Form} form
 * @param {any} question
 * @param {Map<string, any>} fields
 * @param {Values} values those of the earlier questions
 * @returns {Part[]}
 */
export function partsOf(form, question, fields, values) {
  const { each, role } = question;
  const parent = regionQuestion(form, question);
  const regions = parent ? valueAt(values, parent) : "";
  /** @type {{subject: string, key?: string, index?: number, item?: any}[]} */
  let elements = [{ subject: question.about ? fieldTitle(form, question.about) : "" }];
  if (parent) {
    const named = (regions && shapeOf(parent).regionsIn?.(regions, textOf(fields.get(parent.on)))) || [];
    elements = named.map(({ key, text }) => ({ key, subject: text }));
  } else if (question.calls) {
    elements = callsOf([fields.get(each) ?? []].flat())
      .map(({ name }, index, { length }) => ({ subject: [callTitle(index, length), name].filter(Boolean).join(" · ") }));
  } else if (each) {
    elements = [fields.get(each) ?? []].flat()
      .map((item, index) => ({ item, index, subject: itemTitle(form, each, index, item) }))
      .filter(({ item }) => !role || item?.role === role);
  }
  const options = partOptions(form, question, fields, values);
  const marker = linkedQuestion(form, question) ?? question;
  const marked = shapeOf(marker).marksText && marker.on;
  return elements.map(({ subject, key, index, item }, position) => {
    const [text, prefill] = [marked, question.prefill].map((name) => textOf(name === each ? item : fields.get(name)));
    return { question, position, key: key ?? String(position), index, subject, text, prefill, regions, options };
  });
}

/**
 * What the parts of a question about each segment have in common.
 *
 * @type {(form: Form, question: any, fields: Map<string, any>, values: Values) => Part}
 */
export function commonPart(form, question, fields, values) {
  return { ...partsOf(form, { ...question, each: null }, fields, values)[0], question };
}

/** @param {Part} part */
export function partTitle({ question, subject }) {
  const title = titleOf({ ...question, about: null });
  return subject ? t("answers.form.about", { question: title, subject }) : title;
}

/**
 * A form with only the questions that a task asks. A label may leave out those that were retired or added too late for it.
 *
 * @param {any} form
 * @param {{questions?: any}} task
 * @param {boolean} isLabel
 */
export function formAsAsked(form, task, isLabel) {
  const mayLack = (/** @type {any} */ question) => question.retired || question.earlier_tasks === "blank";
  const names = isLabel || !Array.isArray(task.questions) ? null : task.questions;
  const questions = form.questions
    .filter((/** @type {any} */ { name, retired }) => names?.includes(name) ?? (isLabel || !retired))
    .map((/** @type {any} */ question) => (isLabel && mayLack(question) ? { ...question, optional: true } : question));
  return { ...form, questions };
}
