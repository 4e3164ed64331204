// Marks the words in which texts differ. The functions return children for `element`.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { alignWords } from "./alignment.js";

/**
 * Marks each text wherever the texts do not all agree. Case and punctuation only count if nothing else differs.
 *
 * @param {string[]} texts
 */
export function markDisagreements(texts) {
  const slots = alignWords(texts);
  if (!slots) return texts.map((text) => [text]);
  const isExact = !slots.some((slot) => differs(slot, false));
  return texts.map((_, index) => render(slots, index, isExact));
}

/** Marks where a text differs from a reference. With `isExact`, case and punctuation count too. */
export function markAgainst(text, reference, { isExact = false } = {}) {
  const slots = text === reference ? null : alignWords([reference, text]);
  return slots ? render(slots, 1, isExact) : [text];
}

/** Whether more than half of the words are marked in a result of the functions above. */
export function isMostlyMarked(children) {
  const words = children.filter((child) => child !== " ");
  return 2 * words.filter((word) => typeof word !== "string").length > words.length;
}

function differs(slot, isExact) {
  return new Set(slot.map((word) => (isExact ? word?.text : word?.key))).size > 1;
}

function render(slots, index, isExact) {
  return slots.flatMap((slot, position) => {
    const word = slot[index];
    // One mark stands for a run of missing words.
    if (!word && position > 0 && slots[position - 1][index] === null) return [];
    const part = !word ? gap() : differs(slot, isExact) ? element("mark", {}, word.text) : word.text;
    const isJoined = word ? word.isJoined : slot.some((other) => other?.isJoined);
    return position === 0 || isJoined ? [part] : [" ", part];
  });
}

function gap() {
  const name = t("review.no-word");
  return element("mark", { class: "gap", role: "img", title: name, "aria-label": name }, "–");
}
