// Looks up the interface's text in the catalogue of the current language. Catalogues are flat i18next JSON (v4):
// `{{name}}` is a placeholder, and a message that depends on `count` has a key for each plural form, such as `_one`.
// A text without a translation is shown in English. Importing this module also translates the page's static text.

import { trackedFetch } from "../readiness.js";
import { staticURL } from "../static-url.js";
import { direction, isolate, language, locale } from "./language.js";

/** @typedef {Record<string, string>} Catalogue */

const PLACEHOLDER = /\{\{(\w+)\}\}/;
const TRANSLATED_ATTRIBUTES = ["aria-label", "placeholder", "title", "label"];

const plurals = new Intl.PluralRules(locale);
const englishPlurals = new Intl.PluralRules("en");
const numbers = new Intl.NumberFormat(locale);
const { english, translated } = await loadCatalogues("locales");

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

/** Whether the English catalogue has this key. Use it for names that a newer server may add. */
export function hasMessage(key) {
  return key in english;
}

function template(key, count) {
  const original = lookUp(english, englishPlurals, key, count);
  if (original === undefined) {
    console.error(`The English catalogue has no message "${key}".`);
    return key;
  }
  return lookUp(translated, plurals, key, count) ?? original;
}

/** @type {(catalogue: Catalogue, rules: Intl.PluralRules, key: string, count: unknown) => string | undefined} */
function lookUp(catalogue, rules, key, count) {
  const plural = typeof count === "number" ? catalogue[`${key}_${rules.select(count)}`] : undefined;
  return plural ?? catalogue[key];
}

function display(value) {
  if (typeof value === "number") return numbers.format(value);
  return typeof value === "string" ? isolate(value) : value;
}

/**
 * Loads the English catalogue of a folder, and that of the current language. On an English page they are the same.
 *
 * @param {string} folder
 * @returns {Promise<{english: Catalogue, translated: Catalogue}>}
 */
export async function loadCatalogues(folder) {
  const load = async (/** @type {string} */ tag) => (await trackedFetch(staticURL(`${folder}/${tag}.json`))).json();
  const loadingEnglish = load("en");
  const loadingTranslated = language === "en" ? loadingEnglish : load(language);
  const [english, translated] = await Promise.all([loadingEnglish, loadingTranslated]);
  return { english, translated };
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
