// Guesses from their names which of a question's labels is the good one.

const GOOD = /^(pass(ed)?|good|correct|success(ful)?|solved|helpful|safe|accept(ed|able)?|ok|bestanden|gut|richtig)$/i;
/** These are good only if the question does not ask for a fault. */
const AFFIRMATIVE = /^(yes|true|1)$/i;

/** @param {string} label which is good whatever the question is */
export function isGoodLabel(label) {
  return GOOD.test(label);
}

/** @type {(labels: string[]) => string} a default that the user can change */
export function likelyGoodLabel(labels) {
  return labels.find(isGoodLabel) ?? labels.find((label) => AFFIRMATIVE.test(label)) ?? labels[0];
}
