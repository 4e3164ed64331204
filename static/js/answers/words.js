/** Longer texts are not compared word by word, because that takes quadratic time. */
export const MAX_WORDS = 400;

/** Letters and digits, a number's sign, its leading point, and the marks between its digits. */
const SIGNIFICANT = /[\p{L}\p{M}\p{N}]|(?<![\p{LC}\d-])-(?=\p{Sc}?\.?\d)|(?<![\p{L}.])\.(?=\d)|(?<=\d)[,/:](?=\d)/gu;

/** Removes case and punctuation for comparison. A word that is all punctuation is left as it is. */
export function normaliseWord(word) {
  const plain = word.normalize("NFKC").toLowerCase().replace(/[\u2010-\u2013\u2212]/gu, "-");
  return plain.match(SIGNIFICANT)?.join("") ?? word;
}

/** Removes case, accents and vowel signs, so that a search finds a word however it is typed. */
export function searchKey(text) {
  return text.normalize("NFKD").replace(/[\u0300-\u036f\u064b-\u065f]/gu, "").toLowerCase();
}
