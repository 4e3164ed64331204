/** @typedef {"table" | "text" | "recording" | "other"} FileSort */

const TABLE = /\.(csv|tsv|tab|jsonl|ndjson|json|parquet|pq|parq|arrow|ipc|feather|xlsx|xlsm)$/i;
const TEXT = /\.(txt|text|md|markdown|srt|vtt)$/i;
const DOCUMENT = /\.(pdf|docx?|odt|rtf|pptx?|xls|ods|html?|epub|zip|gz|tar|7z)$/i;

/**
 * What a file is, going by its name. There are many formats of recordings, so the server gets to try unknown ones.
 *
 * @param {File} file
 * @returns {FileSort}
 */
export function sortOf({ name, type }) {
  if (TABLE.test(name)) return "table";
  if (TEXT.test(name)) return "text";
  return DOCUMENT.test(name) || type.startsWith("image/") ? "other" : "recording";
}
