import { pack } from "../ui/folders.js";

/** @typedef {"table" | "archive" | "text" | "transcript" | "recording" | "other"} FileSort */

/** @type {[FileSort, RegExp][]} */
const SORTS = [
  ["table", /\.(csv|tsv|tab|jsonl|ndjson|json|parquet|pq|parq|arrow|ipc|feather|xlsx|xlsm)$/i],
  ["table", /\.(conll|conllup?|iob2?|bio|train|dev|test[ab]?)$/i],
  ["archive", /\.(zip|tar|tgz|tbz2|txz|tar\.(gz|bz2|xz|zst))$/i],
  ["text", /\.(txt|text|md|markdown|x?html?|docx|epub|pdf)$/i],
  ["transcript", /\.(srt|vtt|sbv|textgrid|eaf|ctm|stm|rttm|cha|trs|ass|ssa)$/i],
  ["other", /\.(doc|odt|rtf|pptx?|xls|ods|gz|7z|rar)$/i],
  ["other", /\.(mobi|azw3?|kfx|fb2|lit|chm|djvu|o?xps|wp[ds]|hwpx?|pages|fodt|mht(ml)?)$/i],
];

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
    /\.(json|tsv|csv|xlsx)$/i.test(name) && (names.has(stem(name)) || names.has(stem(stem(name))));
  return files.filter((file) => sortOf(file) === "archive" || (sortOf(file) === "table" && !isTranscript(file)));
}

/** @type {(file: File) => boolean} whether a form can show it */
export const isPicture = ({ name }) => /\.(png|jpe?g|webp)$/i.test(name);

/**
 * Packs files that belong together.
 *
 * @param {File[]} files
 * @param {File} namesake
 */
export function asFolder(files, namesake = files[0]) {
  return pack(namesake.name.replace(/\.\w+$/, ""), files.map((file) => ({ path: file.name, file })));
}
