import { MAX_WORDS, normaliseWord } from "../answers/words.js";

/**
 * Splits a text into words and white space, and flags the words that have no match in another text.
 *
 * Case and punctuation are ignored. Nothing is flagged if either text has more than `MAX_WORDS` words.
 *
 * @returns {{text: string, differs: boolean}[]}
 */
export function differingWords(text, other) {
  // The capture group keeps the white space, so words are at the even indices.
  const parts = text.split(/(\s+)/u);
  const words = parts.filter((_, index) => index % 2 === 0).map(normaliseWord);
  const others = other.split(/\s+/u).map(normaliseWord);
  const common = words.length > MAX_WORDS || others.length > MAX_WORDS ? null : commonWords(words, others);
  return parts.map((part, index) => ({
    text: part,
    differs: common !== null && index % 2 === 0 && part !== "" && !common.has(index / 2),
  }));
}

/** The positions in `words` of a longest common subsequence. */
function commonWords(words, others) {
  const lengths = Array.from({ length: words.length + 1 }, () => new Uint16Array(others.length + 1));
  for (let i = words.length - 1; i >= 0; i -= 1) {
    for (let j = others.length - 1; j >= 0; j -= 1) {
      lengths[i][j] =
        words[i] === others[j] ? lengths[i + 1][j + 1] + 1 : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
    }
  }
  const common = new Set();
  for (let i = 0, j = 0; i < words.length && j < others.length; ) {
    if (words[i] === others[j]) {
      common.add(i);
      i += 1;
      j += 1;
    } else if (lengths[i + 1][j] >= lengths[i][j + 1]) i += 1;
    else j += 1;
  }
  return common;
}
