// What becomes of the answers about a segment when it is split or joined.

/**
 * @typedef {import("./segments.js").Answers} Answers
 * @typedef {{name: string, isTyped?: boolean, isTranscript?: boolean}} OwnQuestion
 */

const UNSPACED = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u;
const WORD_START = new RegExp(`(?<=\\s)\\S|(?=\\p{L})${UNSPACED.source}|$`, "gu");

/**
 * A transcript is cut at the caret, or else at the word nearest to `share` of its length. Other answers go to both.
 *
 * @type {(answers: Answers, questions: OwnQuestion[], share: number) => Answers[]}
 */
export function splitAnswers(answers, questions, share) {
  const [first, second] = [{ ...answers }, { ...answers }];
  for (const { name } of questions.filter(({ isTranscript }) => isTranscript)) {
    const text = answers[name] ?? "";
    const distance = (/** @type {number} */ index) => Math.abs(index - share * text.length);
    const starts = Array.from(text.matchAll(WORD_START), ({ index = 0 }) => index);
    const cut = caretIn(text) ?? starts.reduce((best, index) => (distance(index) < distance(best) ? index : best), 0);
    [first[name], second[name]] = [text.slice(0, cut).trim(), text.slice(cut).trim()];
  }
  return [first, second];
}

/** @param {string} text */
function caretIn(text) {
  const field = document.activeElement;
  if (!(field instanceof HTMLTextAreaElement) || field.value.trim() !== text) return null;
  return field.value.slice(0, field.selectionStart).trimStart().length;
}

/**
 * Texts follow each other. A choice on which the two differ is asked again.
 *
 * @type {(first: Answers, second: Answers, questions: OwnQuestion[]) => Answers}
 */
export function joinAnswers(first, second, questions) {
  return Object.fromEntries(questions.map(({ name, isTyped, isTranscript }) => {
    const [a, b] = [first[name] ?? "", second[name] ?? ""];
    if (a === "" || b === "" || (a === b && !isTranscript)) return [name, a || b];
    const space = UNSPACED.test(a.slice(-1)) && UNSPACED.test(b[0]) ? "" : " ";
    return [name, isTyped ? a + space + b : ""];
  }));
}
