// The fields, items or turns that a question compares, ranks, chooses from or links.

import { excerpt } from "../ui/said.js";
import { fieldTitle, holdsFiles, itemOrder, itemTitle, letter, plainLine, sideOrder, textOf } from "./values.js";

/**
 * @typedef {import("./values.js").Form} Form
 *
 * @typedef {object} Option
 * @property {number} position what an answer calls it
 * @property {string} title
 * @property {string} text an excerpt of its text, or ""
 * @property {[string, number?]} [place] its field, and its index in that
 * @property {string} [picture] its URL
 */

const EXCERPT_LENGTH = 60;
/** How much of what it shares with another text an excerpt repeats. */
const LEAD_IN = 20;

/**
 * In the order in which they are shown.
 *
 * @param {Form} form
 * @param {string[]} names several fields, or one list or chat
 * @param {Map<string, any>} values of the task's fields
 * @returns {Option[]}
 */
export function optionsOf(form, names, values) {
  if (names.length === 0) return [];
  if (names.length > 1) {
    return withExcerpts(sideOrder(form).filter((name) => names.includes(name)).map((name) => ({
      position: names.indexOf(name), title: fieldTitle(form, name), place: [name], ...glimpse(form, name, values.get(name)),
    })));
  }
  const [name] = names;
  const items = [values.get(name) ?? []].flat();
  return withExcerpts(itemOrder(form, name, items.length).map((position) => ({
    position,
    title: itemTitle(form, name, position, items[position]),
    place: [name, position],
    ...glimpse(form, name, items[position]),
  })));
}

/**
 * Shortens the texts. Those that begin alike are quoted from where they differ.
 *
 * @type {<T extends {text: string}>(options: T[]) => T[]}
 */
export function withExcerpts(options) {
  const sorted = [...new Set(options.map(({ text }) => text))].sort();
  const excerpts = new Map(sorted.map((text, index) => {
    let shared = 0;
    for (const other of [sorted[index - 1], sorted[index + 1]]) {
      if (other?.startsWith(text.slice(0, shared))) while (text[shared] === other[shared]) shared += 1;
    }
    // The cut falls neither inside a word nor inside a surrogate pair.
    const leadIn = text.slice(shared - LEAD_IN, shared).replace(/^\S*\s|^[\udc00-\udfff]/, "");
    return [text, excerpt(shared > EXCERPT_LENGTH / 2 ? `…${leadIn}${text.slice(shared)}` : text, EXCERPT_LENGTH)];
  }));
  return options.map((option) => ({ ...option, text: excerpts.get(option.text) ?? "" }));
}

/**
 * Where a task's fields are not at hand, an option has only its letter.
 *
 * @type {(options: Option[], position: number) => Option}
 */
export function optionAt(options, position) {
  return options.find((option) => option.position === position) ?? { position, title: letter(position), text: "" };
}

/** @param {{title: string, text: string}} option */
export function optionText({ title, text }) {
  return text ? `${title} · ${text}` : title;
}

/** @type {(form: Form, name: string, value: any) => {text: string, picture?: string}} */
function glimpse(form, name, value) {
  const field = form.fields.find((each) => each.name === name) ?? { name };
  if (holdsFiles(field)) return { text: "", picture: field.type === "image" ? value : undefined };
  // Whole chats differ at their ends.
  const text = textOf(Array.isArray(value) ? value.at(-1) : value);
  return { text: field.type === "text" ? text.replace(/\s+/g, " ").trim() : plainLine(text) };
}
