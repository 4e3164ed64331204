import { CAPTIONS } from "../file-extensions.js";
import { endingIn } from "../file-patterns.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { asFolder, isPicture, sortOf, toImport } from "../sources/file-sorts.js";
import { filesIn, packed, withShownName } from "../ui/folders.js";
import { namedAfter, unpaired } from "./pairing.js";

/** As much of a text as its first task is likely to have. */
const SAMPLE_BYTES = 4000;
const SAMPLE_LENGTH = 400;
/** The texts that a browser can show as they are. */
const PLAIN_TEXT = /\.(txt|text|md|markdown)$/i;
/** Without a recording, captions are texts. */
const CAPTION_FILE = endingIn(CAPTIONS);
/** Other texts are sent to the server for their preview, up to this size. */
const MAX_PREVIEWED_BYTES = 10_000_000;
/** A folder with more recordings is quicker to send as one archive. */
const MAX_SINGLE_UPLOADS = 200;
/** The formats of transcripts that have only their file's name to find their recording by. */
const NAMELESS_TRANSCRIPTS = ["whisper", "whisper-tsv", "srt", "vtt", "sbv", "ass", "textgrid", "audacity"];

/**
 * @typedef {object} Question one that a file has answers to
 * @property {string} name
 * @property {string[]} kinds
 * @property {string[]} labels
 * @property {number} votes the most answers that an item has
 * @property {{min: number, max: number}} [scale]
 */

/**
 * @typedef {object} TablePreview the response of `POST /table-previews`
 * @property {string} [tool]
 * @property {string[]} columns
 * @property {string[][]} rows
 * @property {number} records how many were looked at
 * @property {boolean} complete whether the file has no more
 * @property {Record<string, string>} roles
 * @property {Record<string, string[]>} values
 * @property {string} read_as
 * @property {string[]} kinds
 * @property {string[]} labels
 * @property {Question[]} questions
 * @property {"text" | "audio"} media
 * @property {string} subject
 * @property {string[]} subjects
 * @property {{fields: import("../builder/outline.js").Field[], first: Record<string, any>, needed: boolean,
 *   calls?: boolean}} [form]
 */

/**
 * @typedef {object} Dropped files of one sort
 * @property {"table" | "text" | "recording"} sort an archive counts as a table
 * @property {File[]} files
 * @property {File[]} companions the transcripts and texts of the recordings
 * @property {TablePreview[]} previews one for each table
 * @property {string} sample the start of the first text, or "" if only cutting will show it
 */

/**
 * Looks into dropped files. A project starts with one sort of them.
 *
 * @param {import("../api.js").API} api
 * @param {File[]} all
 * @returns {Promise<{dropped: Dropped | null, leftOut: File[], remark?: string}>}
 */
export async function readFiles(api, all) {
  const { sort, files, companions = [], leftOut } = sortOut(isFolderOfRecordings(all) ? filesIn(all[0]) : all);
  if (files.length === 0) return { dropped: null, leftOut };
  const previews = [];
  for (const file of sort === "table" ? files : []) previews.push(await preview(api, file));
  if (leftOut.some(isPicture) && previews[0]?.form?.fields.some(({ type }) => type === "image")) {
    const folder = asFolder([...files.flatMap(filesIn), ...leftOut.filter(isPicture)], files[0]);
    return readFiles(api, [folder, ...leftOut.filter((file) => !isPicture(file))]);
  }
  const members = [...files.flatMap(filesIn), ...companions];
  const recordings = members.filter((file) => sortOf(file) === "recording");
  const others = members.filter((file) => ["table", "transcript"].includes(sortOf(file)));
  const areTranscripts = recordings.length > 0 && NAMELESS_TRANSCRIPTS.includes(previews[0]?.tool ?? "");
  const transcripts = areTranscripts ? others : companions;
  if (members.length === 2 && transcripts.length === 1) {
    const paired = namedAfter(transcripts[0], recordings[0]);
    if (paired !== transcripts[0]) {
      const names = { name: transcripts[0].name, recording: recordings[0].name, listed: paired.name };
      const pair = { files: recordings, companions: [paired], previews: [], sample: "" };
      return { dropped: { sort: "recording", ...pair }, leftOut, remark: t("start.paired", names) };
    }
  }
  const strays = unpaired(transcripts, recordings).map(({ name }) => name);
  const remark = strays.length > 0 ? t("start.unpaired", { names: formatList(strays) }) : undefined;
  const sample = sort === "text" ? await sampleOf(api, files[0]) : "";
  return { dropped: { sort, files, companions, previews, sample }, leftOut, remark };
}

/**
 * @param {import("../api.js").API} api
 * @param {File} file
 * @param {string} format detected if empty
 * @returns {Promise<TablePreview>}
 */
async function preview(api, file, format = "") {
  try {
    return await api.upload(`/table-previews?${new URLSearchParams({ filename: file.name, format })}`, file, () => {});
  } catch (/** @type {any} */ error) {
    error.message = withShownName(error.message, file);
    throw error;
  }
}

/**
 * @param {import("../api.js").API} api
 * @param {File} file a document or captions
 */
async function sampleOf(api, file) {
  if (PLAIN_TEXT.test(file.name)) return file.slice(0, SAMPLE_BYTES).text();
  if (file.size > MAX_PREVIEWED_BYTES) return "";
  // If the file cannot be read, its upload will say why.
  const start = await preview(api, file, sortOf(file) === "text" ? "untimed-text" : "").catch(() => null);
  return start?.rows[0]?.[start.columns.indexOf("text")] ?? "";
}

/**
 * Whether the files are about recordings that are not among them.
 *
 * @param {Dropped} dropped
 */
export function lacksRecordings({ files, previews }) {
  return previews[0]?.media === "audio" && !files.some((file) => sortOf(file) === "archive");
}

/**
 * Whether this is one folder with nothing but recordings. Sent singly, they have a preview and can be resumed.
 *
 * @param {File[]} all
 */
function isFolderOfRecordings(all) {
  const folder = all.length === 1 ? packed.get(all[0]) : undefined;
  if (!folder?.isFlat || folder.files.length === 0 || folder.files.length > MAX_SINGLE_UPLOADS) return false;
  return folder.files.every(({ type }) => /^(audio|video)\//.test(type));
}

/**
 * Recordings take the other files along. Without recordings, the more frequent of tables and texts win.
 *
 * @param {File[]} all
 * @returns {{sort: Dropped["sort"], files: File[], companions?: File[], leftOut: File[]}}
 */
function sortOut(all) {
  const except = (/** @type {File[]} */ files) => {
    const taken = new Set(files);
    return all.filter((file) => !taken.has(file));
  };
  const usable = all.filter((file) => sortOf(file) !== "other");
  const pictures = all.filter(isPicture);
  if (usable.length === 0 && pictures.length > 0) {
    return { sort: "table", files: [asFolder(pictures)], leftOut: except(pictures) };
  }
  const recordings = usable.filter((file) => sortOf(file) === "recording");
  const tables = toImport(usable);
  if (recordings.length === 0) {
    const texts = usable.filter((file) => sortOf(file) === "text" || CAPTION_FILE.test(file.name));
    const [sort, files] = tables.length >= texts.length ? ["table", tables] : ["text", texts];
    return { sort: /** @type {Dropped["sort"]} */ (sort), files, leftOut: except(files) };
  }
  if (tables.length === 0) {
    const companions = usable.filter((file) => sortOf(file) !== "recording");
    return { sort: "recording", files: recordings, companions, leftOut: except(usable) };
  }
  // Clips with their manifest, or with another tool's export, are read like a folder.
  const members = usable.filter((file) => sortOf(file) !== "archive");
  return { sort: "table", files: [asFolder(members, tables[0])], leftOut: except(members) };
}

/** @type {(text: string, cut: string) => string} roughly the first task that this way of cutting gives */
export function firstPassage(text, cut) {
  const [passage] = cut === "whole" ? [text.trim()] : text.trim().split(cut === "lines" ? /[\r\n]/ : /\n\s*\n/);
  return passage.length > SAMPLE_LENGTH ? `${passage.slice(0, SAMPLE_LENGTH)}…` : passage;
}
