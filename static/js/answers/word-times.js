// Finds the sound of words in a transcript that was edited after a model timed it.

import { wordsOf } from "./word-ranges.js";
import { MAX_WORDS, normaliseWord } from "./words.js";

/**
 * @typedef {{start: number, end: number}} Span in seconds
 * @typedef {Span & {text: string}} TimedWord
 */

/**
 * Returns when the selected words are spoken, or the word at the caret. Returns null if the selection touches no word.
 *
 * An unchanged word keeps its own time. Edited words get the time of the words that they replace. If the edit added
 * words, they get everything between their unchanged neighbours.
 *
 * @param {TimedWord[]} timed the words of the suggestion
 * @param {number} duration of the recording
 * @param {{value: string, selectionStart: number, selectionEnd: number}} field
 * @returns {Span | null}
 */
export function spokenSpan(timed, duration, { value, selectionStart: from, selectionEnd: to }) {
  const words = wordsOf(value);
  const selected = from === to ? wordAtCaret(words, value, from) : words.filter(({ start, end }) => start < to && end > from);
  if (selected.length === 0) return null;
  const heard = timed.flatMap((part) => wordsOf(part.text).map(({ text }) => ({ ...part, text })));
  const keys = (/** @type {{text: string}[]} */ list) => list.map(({ text }) => normaliseWord(text));
  const pairs = [[-1, -1], ...unchangedPairs(keys(heard), keys(words)), [heard.length, words.length]];
  /** @type {(word: {start: number}) => Span} */
  const spanOf = (word) => {
    const index = words.findIndex(({ start }) => start === word.start);
    const next = pairs.findIndex(([, position]) => position >= index);
    const [[heardBefore, before], [heardAfter, after]] = [pairs[next - 1], pairs[next]];
    if (after === index) return heard[heardAfter];
    const addsWords = after - before > heardAfter - heardBefore;
    if (addsWords) return { start: heard[heardBefore]?.end ?? 0, end: heard[heardAfter]?.start ?? duration };
    return { start: heard[heardBefore + 1].start, end: heard[heardAfter - 1].end };
  };
  const { start } = spanOf(selected[0]);
  return { start, end: Math.max(start, spanOf(selected[selected.length - 1]).end) };
}

/**
 * Returns the word that the caret touches, or whose punctuation it follows, as a list of at most one.
 *
 * @param {{start: number, end: number}[]} words
 * @param {string} text
 * @param {number} caret
 */
function wordAtCaret(words, text, caret) {
  const word = words.filter(({ start }) => start <= caret).at(-1);
  return word && !/\n/.test(text.slice(word.end, caret)) ? [word] : [];
}

/**
 * Returns the positions of a longest common subsequence. An alignment with substitutions would lose a word between a
 * deletion and an insertion.
 *
 * @type {(old: string[], edited: string[]) => number[][]}
 */
function unchangedPairs(old, edited) {
  const shared = Math.min(old.length, edited.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < shared && old[prefix] === edited[prefix]) prefix++;
  while (suffix < shared - prefix && old.at(-1 - suffix) === edited.at(-1 - suffix)) suffix++;
  const [oldEnd, editedEnd] = [old.length - suffix, edited.length - suffix];
  const middle = commonPairs(old.slice(prefix, oldEnd), edited.slice(prefix, editedEnd));
  return [
    ...Array.from({ length: prefix }, (_, index) => [index, index]),
    ...middle.map(([i, j]) => [prefix + i, prefix + j]),
    ...Array.from({ length: suffix }, (_, index) => [oldEnd + index, editedEnd + index]),
  ];
}

/** @type {(a: string[], b: string[]) => number[][]} */
function commonPairs(a, b) {
  if (a.length * b.length > MAX_WORDS ** 2) return [];
  const lengths = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      lengths[i][j] = a[i] === b[j] ? lengths[i + 1][j + 1] + 1 : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
    }
  }
  const pairs = [];
  for (let i = 0, j = 0; i < a.length && j < b.length; ) {
    if (a[i] === b[j]) pairs.push([i++, j++]);
    else if (lengths[i + 1][j] >= lengths[i][j + 1]) i++;
    else j++;
  }
  return pairs;
}
