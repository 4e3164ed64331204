// Keeps track of words in a text that is being edited. A range is `{start, end}` in UTF-16 code units.

import { alignSplitWords } from "../review/alignment.js";
import { CHARACTER, UNSPACED } from "./word-breaks.js";

const LETTERS = String.raw`(?:(?!${UNSPACED})[\p{L}\p{M}\p{N}\u200c\u200d])+`;
const WORD = new RegExp(String.raw`${CHARACTER}|${LETTERS}(?:['’]${LETTERS})*`, "gu");

/** Converts ranges of code points to ranges of the words that they touch, without the punctuation around them. */
export function wordRanges(text, codePointRanges) {
  const offsets = [0];
  for (const character of text) offsets.push(offsets.at(-1) + character.length);
  const words = wordsOf(text);
  const ranges = [];
  for (const { start, end } of codePointRanges) {
    const from = Math.max(offsets[start], ranges.at(-1)?.end ?? 0);
    const touched = words.filter((word) => word.end > from && word.start < offsets[end]);
    if (touched.length > 0) ranges.push({ start: touched[0].start, end: touched.at(-1).end });
  }
  return ranges;
}

/**
 * Moves ranges along with one edit, and drops those that it changed.
 *
 * @param {number} caret where the edit ends in `after`, which tells repeated words apart
 */
export function followEdit(ranges, before, after, caret = 0) {
  const shared = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (suffix < Math.min(shared, after.length - caret) && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  while (prefix < shared - suffix && before[prefix] === after[prefix]) prefix++;
  const shift = after.length - before.length;
  return ranges.flatMap(({ start, end }) => {
    if (end <= prefix) return { start, end };
    return start >= before.length - suffix ? { start: start + shift, end: end + shift } : [];
  });
}

/** Finds ranges again after any number of unknown edits, and drops those whose words have changed. */
export function followEdits(ranges, before, after) {
  if (ranges.length === 0 || before === after) return ranges;
  const [oldWords, newWords] = [wordsOf(before), wordsOf(after)];
  const slots = alignSplitWords([oldWords, newWords]);
  if (slots === null) return followEdit(ranges, before, after);
  const newStarts = new Map();
  let [oldIndex, newIndex] = [0, 0];
  for (const [oldWord, newWord] of slots) {
    if (oldWord && newWord) newStarts.set(oldWords[oldIndex].start, newWords[newIndex].start);
    if (oldWord) oldIndex++;
    if (newWord) newIndex++;
  }
  return ranges.flatMap(({ start, end }) => {
    const moved = newStarts.get(start);
    const isUnchanged = moved !== undefined && after.startsWith(before.slice(start, end), moved);
    return isUnchanged ? { start: moved, end: moved + end - start } : [];
  });
}

/** The ranges that have not become part of a longer word. */
export function wholeWords(ranges, text) {
  const words = ranges.length > 0 ? wordsOf(text) : [];
  const [starts, ends] = [new Set(words.map(({ start }) => start)), new Set(words.map(({ end }) => end))];
  return ranges.filter(({ start, end }) => starts.has(start) && ends.has(end));
}

/** @type {(text: string) => {text: string, start: number, end: number}[]} */
export function wordsOf(text) {
  return [...text.matchAll(WORD)].map(({ 0: word, index }) => ({ text: word, start: index, end: index + word.length }));
}
