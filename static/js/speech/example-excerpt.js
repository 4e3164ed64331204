import { alignWords } from "../review/alignment.js";

const MAX_WORDS = 12;
/** A loop without spaces is a single word. */
const MAX_CHARACTERS = 120;

/**
 * The same few words of an example's three texts: those in which training made the most difference.
 *
 * @param {import("./state.js").Example} example
 * @param {boolean} isWorse whether to look for spoiled words instead of fixed ones
 * @returns {import("./state.js").Example}
 */
export function exampleExcerpt(example, isWorse) {
  const { task, truth, before, after } = changedWords(example, isWorse);
  return { task, truth: shortened(truth), before: shortened(before), after: shortened(after) };
}

/** @param {string} text */
function shortened(text) {
  const characters = [...text];
  return characters.length > MAX_CHARACTERS ? `${characters.slice(0, MAX_CHARACTERS).join("")}…` : text;
}

/** @type {typeof exampleExcerpt} */
function changedWords(example, isWorse) {
  /** @type {({text: string, key: string, isJoined?: boolean} | null)[][] | null} */
  const slots = alignWords([example.truth, example.before, example.after]);
  if (!slots || slots.length <= MAX_WORDS) return example;
  const gains = slots.map(([said, old, now]) => Number(now?.key === said?.key) - Number(old?.key === said?.key));
  const scores = Array.from({ length: slots.length - MAX_WORDS + 1 }, (_, first) =>
    gains.slice(first, first + MAX_WORDS).reduce((sum, gain) => sum + gain));
  const start = scores.indexOf(isWorse ? Math.min(...scores) : Math.max(...scores));
  const end = start + MAX_WORDS;
  const textAt = (/** @type {number} */ index) => {
    const words = slots.slice(start, end).flatMap((slot) => slot[index] ?? []);
    const text = words.map((word) => (word.isJoined ? word.text : ` ${word.text}`)).join("").trim();
    return (start > 0 ? "…" : "") + text + (end < slots.length ? "…" : "");
  };
  return { task: example.task, truth: textAt(0), before: textAt(1), after: textAt(2) };
}
