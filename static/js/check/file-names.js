// What the names of uploaded files say about them.

const SPLIT_WORDS = {
  train: /^train(ing)?(set|data)?$/,
  validation: /^(val|valid|validation|dev|devel|eval)(set|data)?$/,
  test: /^(test|testing|holdout)(set|data)?$/,
};
export const SPLITS = Object.keys(SPLIT_WORDS);

/** @param {string} filename */
export function isSettingsFile(filename) {
  return /\.ya?ml$/i.test(filename);
}

/** @param {string} filename */
export function isTable(filename) {
  return !isSettingsFile(filename) && !/\.txt$/i.test(filename);
}

/**
 * The split that a file's name suggests. The last word counts, as in `train_test_split-test.csv`.
 *
 * @param {string} filename
 */
export function guessSplit(filename) {
  const words = filename.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase().split(/[^a-z]+/).reverse();
  for (const word of words) {
    for (const [split, pattern] of Object.entries(SPLIT_WORDS)) if (pattern.test(word)) return split;
  }
  return null;
}
