// What the names of uploaded files say about them.

import { FULL_EXTENSION } from "../file-patterns.js";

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

/** @param {{name: string, path?: string}} file an uploaded one, which has a path if it came in a folder or an archive */
export function pathOf({ name, path }) {
  return path ?? name;
}

/** @param {string} path */
export function baseName(path) {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** @type {(path: string, suffix: string) => string} such as `train-cleaned.csv` */
export function withSuffix(path, suffix) {
  return baseName(path).replace(FULL_EXTENSION, `-${suffix}$&`);
}

/** @param {string} path one of a report */
export function shownPath(path) {
  return path.replace(/^\.\//, "");
}

/**
 * A split for each table, if their names settle that. Otherwise Quorum must look at the files to propose a reading.
 *
 * @param {{name: string, path?: string}[]} files
 * @param {{name: string, split: string}[]} known those that already have a split
 */
export function splitsByName(files, known) {
  const added = files.filter(({ name }) => isTable(name)).map(({ name }) => ({ name, split: guessSplit(name) ?? "train" }));
  const members = [...known, ...added];
  const isJoined = added.some((file) => members.some((other) => other !== file && other.split === file.split));
  return isJoined || files.some(({ path }) => path) ? undefined : members;
}

/**
 * The settings file that counts among new files. A folder can have other YAML files further down.
 *
 * @param {{name: string, path?: string}[]} files
 */
export function newestSettingsFile(files) {
  return files.filter((file) => isSettingsFile(file.name) && pathOf(file).split("/").at(-1) === file.name).at(-1)?.name;
}
