// How many tasks people label to correct a judge's figures.

/** @typedef {import("../takeover.js").TaskCounts} TaskCounts */

const USUAL_SIZE = 200;
export const MAX_SHARE = 0.5;
/** A figure needs this many labels, and a fair test needs as many new ones. */
export const MIN_LABELS = 30;
/** Half of a smaller project could give fewer than `MIN_LABELS`. */
const MIN_TASKS = 80;

/** @param {TaskCounts} counts */
export function totalTasks({ open, settled, contested }) {
  return open + settled + contested;
}

/**
 * Returns the sample to draw, or null if every task is labeled already or should be.
 *
 * `labeled` is how many of its tasks can be expected to have a label already.
 *
 * @param {TaskCounts} counts
 */
export function plannedSample(counts) {
  const total = totalTasks(counts);
  if (total < MIN_TASKS || counts.settled === total) return null;
  const share = Math.min(MAX_SHARE, USUAL_SIZE / total);
  return { share, tasks: Math.round(share * total), labeled: Math.round(share * counts.settled) };
}
