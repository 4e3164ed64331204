const MAX_GRAPHEME_LENGTH = 32;
const POSSESSIVE = /^['’][sS]$/;
const POSSESSIVE_LENGTH = 2;

/** The words and characters of a text. All offsets count Unicode code points, and a range is `{start, end}`. */
export class TextUnits {
  #text;
  #codePoints;
  #words = null;
  #dropsPossessives;

  /** With `dropsPossessives`, a word ends before its ’s, as a name does. */
  constructor(text, dropsPossessives = false) {
    this.#dropsPossessives = dropsPossessives;
    this.#text = text;
    this.#codePoints = Array.from(text);
  }

  get length() {
    return this.#codePoints.length;
  }

  /** The range of each word, also in scripts without spaces. Its `fullEnd` lies after an ’s that was dropped. */
  get words() {
    return (this.#words ??= segments(this.#text, "word").filter(({ isWordLike }) => isWordLike).map(({ start, end }) => {
      const stem = end - POSSESSIVE_LENGTH;
      const isCut = this.#dropsPossessives && stem > start && POSSESSIVE.test(this.slice({ start: stem, end }));
      return { start, end: isCut ? stem : end, fullEnd: end };
    }));
  }

  /** Where a range would end with the ’s that follows it, or without the one that it ends in. Otherwise undefined. */
  otherEnd({ start, end }) {
    const word = this.words.find((each) => start < each.end && each.end < each.fullEnd && each.end <= end && end <= each.fullEnd);
    return word && (end === word.end ? word.fullEnd : word.end);
  }

  slice({ start, end }) {
    return this.#codePoints.slice(start, end).join("");
  }

  /** Every range with the same text. Unless the given range cuts a word, those that do are left out. */
  occurrences(range) {
    const wanted = this.#codePoints.slice(range.start, range.end);
    const isInWord = new Uint8Array(this.length + 1);
    for (const { start, end } of this.words) isInWord.fill(1, start + 1, end);
    const cutsWord = ({ start, end }) => isInWord[start] || isInWord[end];
    const found = [];
    for (let start = 0; start + wanted.length <= this.length; start += 1) {
      const other = { start, end: start + wanted.length };
      if (start < found.at(-1)?.end || (cutsWord(other) && !cutsWord(range))) continue;
      if (wanted.every((point, index) => point === this.#codePoints[start + index])) found.push(other);
    }
    return found;
  }

  /** Shrinks a range to exclude leading and trailing white space. */
  trim({ start, end }) {
    while (start < end && /\s/u.test(this.#codePoints[start])) start += 1;
    while (end > start && /\s/u.test(this.#codePoints[end - 1])) end -= 1;
    return { start, end };
  }

  /** Widens a range to the whole of the words that it cuts. */
  snap({ start, end }) {
    const cutAt = (offset) => this.words.find((word) => word.start < offset && offset < word.end);
    const atApostrophe = this.words.find((word) => start < word.end && word.end < end && end < word.fullEnd);
    return { start: cutAt(start)?.start ?? start, end: (cutAt(end) ?? atApostrophe)?.end ?? end };
  }

  /** The offset one character after (`step` 1) or before (-1) another. A letter keeps its accents. */
  step(offset, step) {
    const start = Math.max(offset - MAX_GRAPHEME_LENGTH, 0);
    const nearby = segments(this.slice({ start, end: offset + MAX_GRAPHEME_LENGTH }), "grapheme");
    const edges = [start, ...nearby.map(({ end }) => start + end)];
    return (step > 0 ? edges.find((edge) => edge > offset) : edges.findLast((edge) => edge < offset)) ?? offset;
  }
}

function segments(text, granularity) {
  let end = 0;
  return Array.from(new Intl.Segmenter(undefined, { granularity }).segment(text), ({ segment, isWordLike }) => {
    const start = end;
    end += Array.from(segment).length;
    return { start, end, isWordLike };
  });
}
