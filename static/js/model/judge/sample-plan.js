// How many tasks people label to correct a judge's figures.

/** @typedef {import("../takeover.js").TaskCounts} TaskCounts */

const USUAL_SIZE = 200;
export const MAX_SHARE = 0.5;
/** Half of a smaller project could give fewer than the 30 labels that a figure needs. */
const MIN_TASKS = 80;

/** @param {TaskCounts} counts */
export function totalTasks({ open, settled, contested }) {
  return open + settled + contested;
}

/**
 * Returns the sample to draw, or null if every task is labeled already or should be.
 *
 * @param {TaskCounts} counts
 */
export function plannedSample(counts) {
  const total = totalTasks(counts);
  if (total < MIN_TASKS || counts.settled === total) return null;
  const share = Math.min(MAX_SHARE, USUAL_SIZE / total);
  return { share, tasks: Math.round(share * total) };
}
