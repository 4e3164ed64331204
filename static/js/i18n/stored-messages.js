// Words the sentences of a report in the reader's language. `Message+Coding.swift` defines their stored form.

import { element } from "../dom.js";
import { formatFigure } from "./format.js";
import { direction, language } from "./language.js";
import { isTranslated, serverTemplate } from "./server-messages.js";

/**
 * @typedef {{text: string, message?: string}} Sentence the reports of earlier releases have only the English text
 * @typedef {string | {figure: string} | {subject: string} | unknown[]} Argument a list is a nested message
 */

const PLACEHOLDER = /\{(\d+)\}/;
const ENGLISH = { lang: "en", dir: "ltr" };
/** @type {Record<string, string>} */
const SEPARATORS = language === "ar" ? { ",": "،", ";": "؛" } : {};

/**
 * Returns a sentence with a capital letter and a final period.
 *
 * @param {Sentence} sentence
 * @returns {HTMLElement}
 */
export function sentenceView({ text, message }) {
  if (message === undefined) return element("span", ENGLISH, text);
  const view = element("span", {}, worded(parse(message), true));
  if (!/[.?!؟]$/.test(view.textContent ?? "")) view.append(".");
  return view;
}

/** @type {(sentence: Sentence) => string | undefined} its key in the catalogue of messages */
export function messageID({ message }) {
  return message && idOf(parse(message));
}

/** @param {unknown[]} parts wording and arguments in turn */
function idOf(parts) {
  return parts.map((part, index) => (index % 2 === 0 ? part : `{${(index - 1) / 2}}`)).join("");
}

/** @type {(stored: string) => unknown[]} returns wording and arguments in turn */
function parse(stored) {
  try {
    return stored.startsWith('["') ? JSON.parse(stored) : [stored];
  } catch {
    return [stored];
  }
}

/**
 * Returns a message as children for `element`. A message without a translation stays in English.
 *
 * @param {unknown[]} parts wording and arguments in turn
 * @param {boolean} startsSentence
 * @returns {unknown}
 */
function worded(parts, startsSentence) {
  const id = idOf(parts);
  const template = serverTemplate(id);
  // Splitting on a pattern with a group puts the arguments' numbers at the odd indices.
  const ordered = template?.split(PLACEHOLDER).map((part, index) => (index % 2 === 0 ? part : parts[2 * Number(part) + 1])) ?? parts;
  const onlyJoins = !/\p{L}/u.test(id);
  const children = ordered.map((part, index) => {
    if (index % 2 === 1) return argumentView(/** @type {Argument} */ (part ?? ""), startsSentence && index === 1 && ordered[0] === "");
    const wording = onlyJoins ? String(part).replace(/[,;]/g, (mark) => SEPARATORS[mark] ?? mark) : String(part);
    return startsSentence && index === 0 ? wording.charAt(0).toUpperCase() + wording.slice(1) : wording;
  });
  return !isTranslated(id) && !onlyJoins && language !== "en" ? element("span", ENGLISH, children) : children;
}

/**
 * Returns an argument, isolated so that its direction cannot reorder the sentence. Users' text keeps its case.
 *
 * @type {(argument: Argument, startsSentence: boolean) => unknown}
 */
function argumentView(argument, startsSentence) {
  if (Array.isArray(argument)) return worded(argument, startsSentence);
  if (typeof argument === "object" && "subject" in argument) return element("bdi", { class: "named-value" }, argument.subject);
  const text = typeof argument === "string" ? argument : formatFigure(argument.figure);
  return direction === "rtl" || /[^ -~]/.test(text) ? element("bdi", {}, text) : text;
}
