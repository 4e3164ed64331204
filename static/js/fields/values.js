// What the fields of a task hold, and what their parts are called.

import { hasMessage, t } from "../i18n/messages.js";

/**
 * @typedef {{name: string, title?: string, type?: string, list?: boolean}} Field
 * @typedef {{swapped?: boolean, order?: Record<string, number[]>}} Shuffle how a task is shown to one person
 * @typedef {{fields: Field[], questions: any[]} & Shuffle} Form
 */

/**
 * @param {{name: string, title?: string, kind?: string, about?: any}} item a field or a question
 * @returns {string}
 */
export function titleOf({ name, title, kind, about }) {
  const usual = kind === "classification" ? "answers.question.label" : `kind.name.${kind}`;
  const own = title || (kind && name === "label" ? t(usual) : name);
  return about ? t("answers.form.about", { question: own, subject: about.name ?? about }) : own;
}

/** @type {(form: Form, question: any) => string} names its field as that is shown */
export function questionTitle(form, question) {
  return titleOf({ ...question, about: question.about && fieldTitle(form, question.about) });
}

/**
 * A task's values by field. An example of a version has only its main text.
 *
 * @param {Form} form
 * @param {{chunk: any}} task
 * @returns {Map<string, any>}
 */
export function fieldValues(form, { chunk }) {
  const [{ name, type, list }] = form.fields;
  return new Map(Object.entries(chunk.fields ?? (list || type === "chat" ? {} : { [name]: chunk.text })));
}

/** @param {Field} field */
export function holdsFiles({ type }) {
  return type === "audio" || type === "image";
}

/**
 * The text of a field, an item or a turn.
 *
 * @param {any} value
 * @returns {string}
 */
export function textOf(value) {
  const text = value?.role ? value.content : value;
  return typeof text === "string" ? text : text === null || text === undefined ? "" : JSON.stringify(text);
}

/**
 * Returns Markdown as one line without its commonest marks, for an excerpt.
 *
 * @param {string} markdown
 */
export function plainLine(markdown) {
  return markdown.replace(/^(#+ |> |```.*)|\*\*|`/gm, "").replace(/\s+/g, " ").trim();
}

/**
 * A form whose options have the order and the names that one person sees in one task.
 *
 * @type {(form: Form, task: Shuffle) => Form}
 */
export function formAsShown(form, { swapped, order }) {
  return { ...form, swapped, order };
}

/** @type {(question: any) => string[]} */
export function optionFields({ options }) {
  return [options ?? []].flat();
}

/**
 * The names of the fields that are options, or lists of options. They stand side by side.
 *
 * @param {Form} form
 */
export function comparedFields(form) {
  const lists = form.questions.map(optionFields).filter((names) => names.length > 1 || isList(form, names[0]));
  return [...new Set(lists.flat())];
}

/**
 * The fields that are options themselves, in the order in which they are shown.
 *
 * @param {Form} form
 */
export function sideOrder(form) {
  const names = [...shuffledSides(form), ...swappedFields(form).reverse(), ...comparedFields(form)];
  return [...new Set(names)].filter((name) => !isList(form, name));
}

/**
 * The indices of a list's items, in the order in which they are shown.
 *
 * @type {(form: Form, name: string, length: number) => number[]}
 */
export function itemOrder(form, name, length) {
  const indices = Array.from({ length }, (_, index) => index);
  return shuffledItems(form, name) ?? (isList(form, name) && swappedFields(form).includes(name) ? indices.reverse() : indices);
}

/**
 * An option without a title gets a letter, because a name such as "chosen" would give the answer away. A shuffled one
 * always gets the letter of its place.
 *
 * @param {Form} form
 * @param {string} name
 */
export function fieldTitle(form, name) {
  const pair = pairByPosition(form);
  if (pair.length === 2 && pair.includes(name)) return positionName(form, pair.indexOf(name));
  const shuffled = shuffledSides(form);
  const side = [...new Set([...shuffled, ...comparedFields(form)])].filter((other) => !isList(form, other)).indexOf(name);
  const title = !shuffled.includes(name) && form.fields.find((field) => field.name === name)?.title;
  return title || (side < 0 ? name : letter(side));
}

/**
 * The name of an item or a turn. One that changes places is named by its position, which hides the original order.
 *
 * @param {Form} form
 * @param {string} name of its field
 * @param {number} index
 * @param {any} [item]
 */
export function itemTitle(form, name, index, item) {
  if (item?.role) return [index + 1, roleTitle(item.role), item.name].filter(Boolean).join(" · ");
  if (isList(form, name) && pairByPosition(form).includes(name)) return positionName(form, index);
  return comparedFields(form).includes(name) ? letter(shuffledItems(form, name)?.indexOf(index) ?? index) : String(index + 1);
}

/** @param {string} role */
export function roleTitle(role) {
  return hasMessage(`fields.role.${role}`) ? t(`fields.role.${role}`) : role;
}

/** @param {number} index */
export function letter(index) {
  return "ABCDEFGHIJKLMNOPQRSTUVWXYZ"[index] ?? String(index + 1);
}

/** @type {(form: Form, name: string) => boolean} */
function isList(form, name) {
  return form.fields.some((field) => field.name === name && field.list);
}

/**
 * The compared fields, if an annotator sees them named by position. They keep their names while a question refers to one
 * of them in its words, as "How good is Reply A?" does, because it would be answered about the wrong one.
 *
 * @param {Form} form
 */
function pairByPosition(form) {
  const { swapped, fields, questions } = form;
  const names = typeof swapped === "boolean" ? swappedFields({ swapped: true, fields, questions }) : [];
  // A ranking of the same fields sets their order, and gives them the letters of their places.
  if (shuffles(form).some((shuffle) => shuffle.names.some((name) => names.includes(name)))) return [];
  const known = fields.filter(({ name }) => names.includes(name)).flatMap(({ name, title }) => [name, title || name]);
  const words = (/** @type {string} */ text) => ` ${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, " ")} `;
  const namesSide = (/** @type {string} */ text) =>
    /\b[AB]\b|_[ab]$/.test(text) || known.some((name) => name.length > 1 && words(text).includes(words(name)));
  const others = questions.filter(({ kind }) => kind !== "pairwise");
  return others.some(({ name, title, labels = [] }) => [title || name, ...labels].some(namesSide)) ? [] : names;
}

/** @type {(form: Form, index: number) => string} */
function positionName({ swapped }, index) {
  return t(swapped === (index === 1) ? "fields.first" : "fields.second");
}

/** @param {Form} form */
function swappedFields({ swapped, questions }) {
  return swapped ? [...new Set(questions.filter(({ kind }) => kind === "pairwise").flatMap(optionFields))] : [];
}

/** @param {Form} form */
function shuffles({ order, questions }) {
  return questions.flatMap((question) => {
    const positions = question.kind === "ranking" && order?.[question.name];
    return positions ? { names: optionFields(question), positions } : [];
  });
}

/** @param {Form} form */
function shuffledSides(form) {
  return shuffles(form).flatMap(({ names, positions }) => (names.length > 1 ? positions.map((each) => names[each]) : []));
}

/** @type {(form: Form, name: string) => number[] | undefined} */
function shuffledItems(form, name) {
  return shuffles(form).find(({ names }) => names.length === 1 && names[0] === name)?.positions;
}

/**
 * The text by which a task is listed. A chat is known by what the user said, since it may open with a mere greeting.
 *
 * @type {(form: Form, chunk: any) => string | null}
 */
export function gistOf(form, { fields, text }) {
  const requests = [fields?.[form.fields[0].name]].flat().filter((turn) => turn?.role === "user");
  return requests.map(textOf).filter(Boolean).join(" · ") || text;
}
