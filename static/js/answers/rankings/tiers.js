// Changes to a ranking. Each returns a new one.

/**
 * @typedef {number[][]} Tiers the best first; the options of one tier are tied
 * @typedef {"before" | "with" | "after"} Side
 */

/** @type {(tiers: Tiers, option: number) => number} */
export function tierOf(tiers, option) {
  return tiers.findIndex((tier) => tier.includes(option));
}

/** @type {(tiers: Tiers, option: number, side: Side, tier: number) => Tiers} */
export function placed(tiers, option, side, tier) {
  const result = tiers.map((each) => each.filter((other) => other !== option));
  if (side === "with") result[tier].push(option);
  else result.splice(side === "before" ? tier : tier + 1, 0, [option]);
  return result.filter((each) => each.length > 0);
}

/**
 * Moves an option out of its tie, or else past the next tier.
 *
 * @type {(tiers: Tiers, option: number, step: number) => Tiers}
 */
export function moved(tiers, option, step) {
  const own = tierOf(tiers, option);
  const passed = tiers[own].length > 1 ? own : Math.max(own + step, 0);
  return placed(tiers, option, step < 0 ? "before" : "after", passed);
}

/**
 * Ties an option with the one above it, or parts the two.
 *
 * @type {(tiers: Tiers, option: number) => Tiers}
 */
export function tieToggled(tiers, option) {
  const own = tierOf(tiers, option);
  const [result, tier, index] = [[...tiers], tiers[own], tiers[own].indexOf(option)];
  if (index > 0) result.splice(own, 1, tier.slice(0, index), tier.slice(index));
  else if (own > 0) result.splice(own - 1, 2, [...tiers[own - 1], ...tier]);
  return result;
}
