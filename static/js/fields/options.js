// The fields, items or turns that a question compares, ranks, chooses from or links.

import { fieldTitle, holdsFiles, itemOrder, itemTitle, letter, sideOrder, textOf } from "./values.js";

/**
 * @typedef {import("./values.js").Form} Form
 *
 * @typedef {object} Option
 * @property {number} position what an answer calls it
 * @property {string} title
 * @property {string} text the start of its text, or ""
 * @property {[string, number?]} [place] its field, and its index in that
 * @property {string} [picture] its URL
 */

const EXCERPT_LENGTH = 60;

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
    return sideOrder(form).filter((name) => names.includes(name)).map((name) => ({
      position: names.indexOf(name), title: fieldTitle(form, name), place: [name], ...glimpse(form, name, values.get(name)),
    }));
  }
  const [name] = names;
  const items = [values.get(name) ?? []].flat();
  return itemOrder(form, name, items.length).map((position) => ({
    position,
    title: itemTitle(form, name, position, items[position]),
    place: [name, position],
    ...glimpse(form, name, items[position]),
  }));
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
  const start = textOf(Array.isArray(value) ? value.at(-1) : value).slice(0, 4 * EXCERPT_LENGTH);
  const plain = field.type === "text" ? start : start.replace(/^(#+ |> |```.*)|\*\*|`/gm, "");
  const characters = Array.from(plain.replace(/\s+/g, " ").trim());
  return { text: characters.slice(0, EXCERPT_LENGTH).join("") + (characters.length > EXCERPT_LENGTH ? "…" : "") };
}
