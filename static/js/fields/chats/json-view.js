// What a tool was given or returned: indented JSON, or else plain text. Long parts are drawn when they are asked for.

import { element, toolButton } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { sizeOf } from "./call-summary.js";
import { isContainer, jsonSource, membersOf, readable } from "./json-source.js";

/**
 * @typedef {import("./json-source.js").Member} Member
 * @typedef {{lines: number, depth: number}} Budget how many more lines one step may draw, and down to which depth
 */

/** An object or a list of up to this many characters stays on one line. */
const MAX_INLINE_LENGTH = 44;
const FOLDED_LENGTH = 200;
const FIRST_FIELDS = 30;
const FIRST_VALUES = 10;
/** Of a list of objects, the first is drawn in full and the second is folded. */
const FIRST_OBJECTS = 2;
const FIRST_CHARACTERS = 3000;
/** What one click adds. */
const STEP = { members: 100, characters: 100_000, lines: 2000, depth: 8 };

/** @param {string} text */
export function toolText(text) {
  const source = jsonSource(text);
  if (source === null) return element("div", { class: "tool-text plain" }, shortened(text, FIRST_CHARACTERS));
  return element("div", { class: "tool-text", dir: "ltr" }, lines({ key: null, source }, 0, "", budgetAt(0)));
}

/** @type {(depth: number) => Budget} */
function budgetAt(depth) {
  return { lines: STEP.lines, depth: depth + STEP.depth };
}

/** @type {(member: Member, depth: number, comma: string, budget: Budget) => HTMLElement[]} */
function lines(member, depth, comma, budget) {
  const { key, source } = member;
  budget.lines -= 1;
  if (fitsOneLine(source)) return [line(depth, inline(member), comma)];
  if (budget.lines < 0 || depth >= budget.depth) return [foldedLine(member, depth, comma)];
  const members = membersOf(source);
  const hasObjects = source[0] === "[" && members.some((item) => !fitsOneLine(item.source));
  const count = source[0] === "{" ? FIRST_FIELDS : hasObjects ? FIRST_OBJECTS : FIRST_VALUES;
  const first = members.slice(0, count).flatMap((item, index) => {
    const isFolded = hasObjects && index > 0 && members.length > count && !fitsOneLine(item.source);
    return (isFolded ? foldedLine : lines)(item, depth + 1, commaAfter(members, index), budget);
  });
  const opening = line(depth, keyOf(key), source[0]);
  return [opening, ...first, ...moreLines(members, count, depth + 1), line(depth, source.at(-1), comma)];
}

/** @type {(members: Member[], start: number, depth: number) => HTMLElement[]} a button, if any members are left */
function moreLines(members, start, depth) {
  const left = members.length - start;
  if (left <= 0) return [];
  const count = Math.min(left, STEP.members);
  const label = count < left ? t("chat.show-more-of", { number: count, left }) : t("chat.show-more", { number: count });
  const button = toolButton("more", label, () => {
    const budget = budgetAt(depth);
    const added = members.slice(start, start + count)
      .flatMap((member, index) => lines(member, depth, commaAfter(members, start + index), budget));
    replace(own, [...added, ...moreLines(members, start + count, depth)]);
  }, { dir: "auto" });
  const own = line(depth, button);
  return [own];
}

/** @type {(member: Member, depth: number, comma: string, budget?: Budget) => HTMLElement} */
function foldedLine(member, depth, comma) {
  const start = [keyOf(member.key), member.source.slice(0, FOLDED_LENGTH), comma];
  const unfold = () => replace(own, lines(member, depth, comma, budgetAt(depth)));
  const own = line(depth, toolButton("folded", start, unfold, { "aria-expanded": "false" }));
  return own;
}

/** @type {(member: Member) => unknown[]} */
function inline({ key, source }) {
  if (!isContainer(source)) {
    // A line break in a string keeps its escape, and also breaks the line.
    const text = readable(source).replace(/\\./g, (escape) => (escape === "\\n" ? "\\n\n" : escape));
    return [keyOf(key), element("bdi", { class: "code-value" }, shortened(text, FIRST_CHARACTERS))];
  }
  return [keyOf(key), source[0], membersOf(source).map((item, index) => [index > 0 && ", ", inline(item)]), source.at(-1)];
}

/** @type {(text: string, length: number) => (string | HTMLElement)[]} its start, and a button for the rest */
function shortened(text, length) {
  if (text.length <= length) return [text];
  // The cut must not fall inside a surrogate pair.
  const end = /[\udc00-\udfff]/.test(text[length]) ? length - 1 : length;
  const label = t("chat.show-rest", { size: sizeOf(text.slice(end)) });
  const button = toolButton("more", label, () => replace(button, shortened(text.slice(end), STEP.characters)));
  return [text.slice(0, end), button];
}

/** @type {(old: HTMLElement, parts: (string | HTMLElement)[]) => void} keeps the focus in the text, if it was there */
function replace(old, parts) {
  const text = /** @type {HTMLElement} */ (old.closest(".tool-text"));
  if (old.matches(":focus-within")) Object.assign(text, { tabIndex: -1 }).focus({ preventScroll: true });
  old.replaceWith(...parts);
}

/** @param {string} source */
function fitsOneLine(source) {
  return !isContainer(source) || source.length <= MAX_INLINE_LENGTH;
}

/** @param {string | null} key */
function keyOf(key) {
  return key !== null && [element("bdi", {}, readable(key)), ": "];
}

/** @type {(members: Member[], index: number) => string} */
function commaAfter(members, index) {
  return index < members.length - 1 ? "," : "";
}

/** @type {(depth: number, ...content: unknown[]) => HTMLElement} */
function line(depth, ...content) {
  return element("div", { class: "json-line", style: { "--depth": depth } }, content);
}
