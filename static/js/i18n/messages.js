// Looks up the interface's text in the catalogue of the current language. Catalogues are flat i18next JSON (v4):
// `{{name}}` is a placeholder, and a message that depends on `count` has a key for each plural form, such as `_one`.
// Importing this module also translates the static text of the page.

import { staticURL } from "../static-url.js";
import { direction, isolate, language, locale } from "./language.js";

const PLACEHOLDER = /\{\{(\w+)\}\}/;
const TRANSLATED_ATTRIBUTES = ["aria-label", "placeholder", "title", "label"];

const plurals = new Intl.PluralRules(locale);
const numbers = new Intl.NumberFormat(locale);
const messages = await loadCatalogue(language);

document.documentElement.lang = language;
document.documentElement.dir = direction;
translatePage();

/**
 * The message with this key. Numbers among the values are formatted for the locale.
 *
 * @param {string} key
 * @param {Record<string, string | number>} [values] `count` also selects the plural form
 */
export function t(key, values = {}) {
  return tNodes(key, values).join("");
}

/** Like `t`, but values may be elements, such as a link inside a sentence. Returns children for `element`. */
export function tNodes(key, values = {}) {
  // Splitting on a pattern with a group puts the placeholders' names at the odd indices.
  return template(key, values.count)
    .split(PLACEHOLDER)
    .map((part, index) => (index % 2 === 0 ? part : display(values[part])));
}

/** Whether the catalogue has this key. Use it for names that a newer server may add. */
export function hasMessage(key) {
  return key in messages;
}

function template(key, count) {
  const plural = typeof count === "number" ? (messages[`${key}_${plurals.select(count)}`] ?? null) : null;
  const message = plural ?? messages[key];
  if (message === undefined) console.error(`The catalogue "${language}" has no message "${key}".`);
  return message ?? key;
}

function display(value) {
  if (typeof value === "number") return numbers.format(value);
  return typeof value === "string" ? isolate(value) : value;
}

export async function loadCatalogue(name) {
  return (await fetch(staticURL(`locales/${name}.json`))).json();
}

/** Fills in the message that `data-t` names as an element's text, and `data-t-title` and the like as attributes. */
function translatePage() {
  const roots = [document, ...[...document.querySelectorAll("template")].map((each) => each.content)];
  const select = (selector) => roots.flatMap((root) => [...root.querySelectorAll(selector)]);
  for (const target of select("[data-t]")) target.textContent = t(target.dataset.t);
  for (const name of TRANSLATED_ATTRIBUTES) {
    const source = `data-t-${name}`;
    for (const target of select(`[${source}]`)) target.setAttribute(name, t(target.getAttribute(source)));
  }
}
