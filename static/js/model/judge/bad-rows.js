// When a judge keeps so many bad rows that it should be improved before anybody trains on them.

const MAX_BAD_SHARE = 0.1;

/**
 * @param {number | null} bad the estimated number of kept rows that people would not keep
 * @param {number} rows all kept rows, including people's
 * @returns {number | null} the share of bad rows, or null if it is unknown or tolerable
 */
export function excessiveShare(bad, rows) {
  return bad !== null && bad > MAX_BAD_SHARE * rows ? bad / rows : null;
}
