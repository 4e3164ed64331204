/** Longer texts are not compared word by word, because that takes quadratic time. */
export const MAX_WORDS = 400;

/** Removes case and punctuation for comparison. A word that is all punctuation is left as it is. */
export function normaliseWord(word) {
  const letters = word.normalize("NFKC").toLowerCase().replace(/[^\p{L}\p{M}\p{N}]/gu, "");
  return letters === "" ? word : letters;
}

/** Removes case, accents and vowel signs, so that a search finds a word however it is typed. */
export function searchKey(text) {
  return text.normalize("NFKD").replace(/[\u0300-\u036f\u064b-\u065f]/gu, "").toLowerCase();
}
