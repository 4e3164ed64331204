// The figures of the offers that one look at the sample has made.

/** @typedef {{label: string, tasks: number, wrong: number, standsOut: boolean}} LabelFigures */

/**
 * The offers of the latest look, the smallest first. There are none once one of them is accepted or has ended.
 *
 * @param {any[]} offers newest first
 */
export function openOffers(offers) {
  const latest = offers.slice(0, offers[0]?.choices).filter((offer, index) =>
    offer.look === offers[0].look && offers.slice(0, index).every(({ budget }) => budget > offer.budget));
  return latest.every((offer) => offer.is_current && !offer.is_accepted) ? latest.reverse() : [];
}

/** @param {any[]} offers the smallest first. Of two with the same tasks, that one has the tighter limit. */
export function distinctAmounts(offers) {
  return offers.filter((offer, index) => offer.tasks > (offers[index - 1]?.tasks ?? 0));
}

/** @type {(offer: any) => LabelFigures[]} */
export function labelFigures(offer) {
  /** @type {any[]} */
  const labels = offer.labels.filter((/** @type {any} */ { tasks }) => tasks > 0);
  const overall = errorRate(offer.accuracy) ?? 0;
  return labels.map(({ label, tasks, accuracy }) => ({
    label,
    tasks,
    wrong: tasks * (errorRate(accuracy) ?? overall),
    // Among many labels some are unlucky, so they share the 5% chance of a false alarm.
    standsOut: chanceOfErrors(accuracy, overall) < 0.05 / labels.length,
  }));
}

/**
 * Leaving out labels lowers the estimate. The limit stays, because all wrong labels might be among the others.
 *
 * @param {any} offer
 * @param {string[]} withoutLabels
 */
export function figuresOf(offer, withoutLabels) {
  const kept = labelFigures(offer).filter(({ label }) => !withoutLabels.includes(label));
  const tasks = kept.reduce((sum, each) => sum + each.tasks, 0);
  const most = Math.min(offer.max_errors, tasks);
  return { tasks, most, wrong: Math.min(most, Math.round(kept.reduce((sum, each) => sum + each.wrong, 0))) };
}

/** @param {{compared: number, matched: number}} accuracy */
function errorRate({ compared, matched }) {
  return compared > 0 ? 1 - matched / compared : null;
}

/**
 * The binomial chance of at least this many errors.
 *
 * @param {{compared: number, matched: number}} accuracy
 * @param {number} rate
 */
function chanceOfErrors({ compared, matched }, rate) {
  let [chance, logTerm] = [1, compared * Math.log1p(-rate)];
  for (let errors = 0; errors < compared - matched; errors++) {
    chance -= Math.exp(logTerm);
    logTerm += Math.log(((compared - errors) * rate) / ((errors + 1) * (1 - rate)));
  }
  return chance;
}
