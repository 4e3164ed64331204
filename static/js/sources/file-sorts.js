import {
  ARCHIVES, COMPRESSIONS, CONLL, SHOWN_IMAGES, TABLES, TRANSCRIPT_TABLES, TRANSCRIPTS,
} from "../file-extensions.js";
import { endingIn } from "../file-patterns.js";
import { pack } from "../ui/folders.js";

/** @typedef {"table" | "archive" | "text" | "transcript" | "recording" | "other"} FileSort */

/** @type {[FileSort, RegExp][]} */
const SORTS = [
  ["table", endingIn(TABLES, { mayBeCompressed: true })],
  ["table", endingIn([...CONLL, "train", "dev", "test", "testa", "testb"])],
  ["archive", endingIn(ARCHIVES)],
  ["text", /\.(txt|text|md|markdown|x?html?|docx|epub|pdf)$/i],
  ["transcript", endingIn(TRANSCRIPTS)],
  ["other", /\.(doc|odt|rtf|pptx?|xls|ods|7z|rar)$/i],
  ["other", endingIn(COMPRESSIONS)],
  ["other", /\.(mobi|azw3?|kfx|fb2|lit|chm|djvu|o?xps|wp[ds]|hwpx?|pages|fodt|mht(ml)?)$/i],
];
const TRANSCRIPT_TABLE = endingIn(TRANSCRIPT_TABLES);
const SHOWN_IMAGE = endingIn(SHOWN_IMAGES);

/**
 * What a file is, going by its name. There are many formats of recordings, so the server gets to try unknown ones.
 *
 * @param {File} file
 * @returns {FileSort}
 */
export function sortOf({ name, type }) {
  return SORTS.find(([, pattern]) => pattern.test(name))?.[0] ?? (type.startsWith("image/") ? "other" : "recording");
}

/**
 * The files that are imported after a preview, rather than uploaded. A recogniser's JSON or TSV is not among them if
 * its recording is dropped too, as with talk.json or talk.wav.tsv beside talk.wav.
 *
 * @param {File[]} files
 * @returns {File[]}
 */
export function toImport(files) {
  const stem = (/** @type {string} */ name) => name.replace(/\.[^.]*$/, "").toLowerCase();
  const recordings = files.filter((file) => sortOf(file) === "recording");
  const names = new Set(recordings.flatMap(({ name }) => [stem(name), name.toLowerCase()]));
  const isTranscript = (/** @type {File} */ { name }) =>
    TRANSCRIPT_TABLE.test(name) && (names.has(stem(name)) || names.has(stem(stem(name))));
  return files.filter((file) => sortOf(file) === "archive" || (sortOf(file) === "table" && !isTranscript(file)));
}

/** @type {(file: File) => boolean} whether a form can show it */
export const isPicture = ({ name }) => SHOWN_IMAGE.test(name);

/**
 * Packs files that belong together.
 *
 * @param {File[]} files
 * @param {File} namesake
 */
export function asFolder(files, namesake = files[0]) {
  return pack(namesake.name.replace(/\.\w+$/, ""), files.map((file) => ({ path: file.name, file })));
}
