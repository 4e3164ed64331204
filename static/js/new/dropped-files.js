import { sortOf } from "../sources/file-sorts.js";

/** As much of a text as its first task is likely to have. */
const SAMPLE_BYTES = 4000;
const SAMPLE_LENGTH = 400;

/**
 * @typedef {object} TablePreview the response of `POST /table-previews`
 * @property {string} [tool]
 * @property {string[]} columns
 * @property {string[][]} rows
 * @property {Record<string, string>} roles
 * @property {Record<string, string[]>} values
 */

/**
 * @typedef {object} Dropped files of one sort
 * @property {"table" | "text" | "recording"} sort
 * @property {File[]} files
 * @property {TablePreview[]} previews one for each table
 * @property {string} sample the start of the first text
 */

/**
 * Looks into dropped files. A project starts with one sort of them, the most frequent.
 *
 * @param {import("../api.js").API} api
 * @param {File[]} all
 * @returns {Promise<{dropped: Dropped | null, leftOut: File[]}>}
 */
export async function readFiles(api, all) {
  const [{ sort, files }] = /** @type {const} */ (["recording", "table", "text"])
    .map((each) => ({ sort: each, files: all.filter((file) => sortOf(file) === each) }))
    .sort((first, second) => second.files.length - first.files.length);
  const leftOut = all.filter((file) => sortOf(file) !== sort);
  if (files.length === 0) return { dropped: null, leftOut };
  const previews = [];
  for (const file of sort === "table" ? files : []) {
    previews.push(await api.upload(`/table-previews?${new URLSearchParams({ filename: file.name })}`, file, () => {}));
  }
  const sample = sort === "text" ? firstPassage(await files[0].slice(0, SAMPLE_BYTES).text()) : "";
  return { dropped: { sort, files, previews, sample }, leftOut };
}

/** @param {string} text */
function firstPassage(text) {
  const [paragraph] = text.trim().split(/\n\s*\n/);
  return paragraph.length > SAMPLE_LENGTH ? `${paragraph.slice(0, SAMPLE_LENGTH)}…` : paragraph;
}
