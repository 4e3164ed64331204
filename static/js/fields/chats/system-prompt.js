// A long system prompt is one line, which says whether the person has just seen the same prompt.

import { element, projectIdFromURL } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { excerpt } from "../../ui/said.js";
import { plainLine } from "../values.js";
import { fold } from "./fold.js";

/** @typedef {[task: number, hash: string][]} Seen the tasks that this tab has shown, the latest last */

const MAX_OPEN_LENGTH = 600;
const MAX_OPEN_LINES = 8;
const MAX_SEEN_TASKS = 100;

/** @param {string} prompt */
export function isLongPrompt(prompt) {
  return prompt.length > MAX_OPEN_LENGTH || prompt.split("\n").length > MAX_OPEN_LINES;
}

/**
 * @param {string} prompt
 * @param {HTMLElement | null} body
 * @param {number | null} repeats as `notePrompt` returns them
 */
export function foldedPrompt(prompt, body, repeats) {
  const comparison = repeats === 0
    ? element("strong", { class: "differs" }, t("chat.prompt.differs"))
    : repeats !== null && t("chat.prompt.same", { count: repeats });
  const facts = element("span", { class: "muted" }, comparison && [comparison, " · "], wordCount(prompt));
  return fold("prompt turn-text", [element("bdi", { class: "fold-title" }, headingOf(prompt)), facts], () => body);
}

/** @param {string} text */
export function wordCount(text) {
  let count = 0;
  for (const { isWordLike } of new Intl.Segmenter(undefined, { granularity: "word" }).segment(text)) {
    if (isWordLike) count += 1;
  }
  return t("chat.words", { count });
}

/**
 * Returns the first line that has words.
 *
 * @param {string} prompt
 */
function headingOf(prompt) {
  return excerpt(plainLine(prompt.split("\n").find((line) => /[\p{L}\p{N}]/u.test(line)) ?? prompt));
}

/**
 * Remembers a hash of a task's prompt in this tab.
 *
 * @param {string} field
 * @param {number} task
 * @param {string} prompt "" if the chat has none
 * @returns {number | null} how many tasks in a row had this prompt before, or null if no other task was shown
 */
export function notePrompt(field, task, prompt) {
  const key = `quorum.prompts.${projectIdFromURL()}.${field}`;
  const { seen, repeats } = withPrompt(JSON.parse(sessionStorage.getItem(key) ?? "[]"), task, prompt);
  try {
    sessionStorage.setItem(key, JSON.stringify(seen));
  } catch {
    // The next task must not be compared with an older one.
    sessionStorage.removeItem(key);
  }
  return repeats;
}

/** @type {(seen: Seen, task: number, prompt: string) => {seen: Seen, repeats: number | null}} */
export function withPrompt(seen, task, prompt) {
  const [others, hash] = [seen.filter(([other]) => other !== task), hashOf(prompt)];
  const repeats = others.length - 1 - others.map(([, other]) => other === hash).lastIndexOf(false);
  return { seen: [...others.slice(1 - MAX_SEEN_TASKS), [task, hash]], repeats: others.length > 0 ? repeats : null };
}

/**
 * FNV-1a with 64 bits. Browsers offer their own hashes only over HTTPS.
 *
 * @param {string} text
 */
function hashOf(text) {
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(36);
}
