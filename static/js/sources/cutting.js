// How uploaded files are cut into tasks, and what their transcripts count as.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field, select } from "../ui/field.js";
import { sortOf } from "./file-sorts.js";
import { takesSegments } from "./form-sources.js";

const POLL_INTERVAL_MS = 500;
const TRANSCRIPT_CUTS = ["segments", "speakers"];
/** Screen recorders such as OBS write up to six audio tracks. */
const STREAMS = ["0", "1", "2", "3", "4", "5"];
/** The optional facts about a file. */
export const DETAILS = ["group", "language", "licence", "consent"];

/** @typedef {{recordings: boolean, texts: boolean, transcripts: boolean}} Uploads what may be uploaded */

/**
 * The fields `cut`, `stream`, `channels`, `as` and `author`, as far as they apply.
 *
 * @param {Uploads} uploads
 * @returns {HTMLElement[]}
 */
export function cuttingFields({ recordings, texts, transcripts }) {
  const cuts = ["whole", ...(texts ? ["lines"] : []), ...(transcripts ? TRANSCRIPT_CUTS : [])];
  const usual = !texts ? t("cut.pauses") : recordings ? t("cut.pauses-or-sentences") : t("cut.sentences");
  /** @type {(name: string, options: string[][]) => HTMLElement} */
  const choice = (name, options) => select(name, /** @type {[string, string][]} */ (options), "");
  const cut = field(t("cut.label"), choice("cut", [["", usual], ...cuts.map((each) => [each, t(`cut.${each}`)])]));
  const split = element("input", { type: "checkbox", name: "channels", value: "split" });
  const streams = [["", t("cut.stream.default")], ...STREAMS.map((each) => [each, t(`cut.stream.${each}`)])];
  return [
    cut,
    ...(transcripts ? [subjectField(t("cut.as")), authorField()] : []),
    ...(recordings ? [field(t("cut.stream"), choice("stream", streams))] : []),
    ...(recordings ? [element("label", { class: "check" }, split, t("cut.channels"))] : []),
  ];
}

function authorField() {
  return field(t("import.author"), element("input", { name: "author", maxlength: 200, dir: "auto" }));
}

/**
 * Shows the parts of `cuttingFields` that apply now. Timed files answer a form's segments, so they cannot also cut.
 *
 * @param {Record<string, any>} inputs
 * @param {import("./form-sources.js").Form | null} form
 */
export function updateCuttingFields({ cut, as, author }, form) {
  if (cut && form && (author || takesSegments(form))) {
    cut.options[0].text = marksSpeakers(form) ? t("cut.pauses-or-whole") : t("cut.pauses");
  }
  if (!author) return;
  author.closest(".field").hidden = author.disabled = as.value !== "annotations";
  for (const option of cut.options) {
    option.hidden = option.disabled = takesSegments(form) && TRANSCRIPT_CUTS.includes(option.value);
    if (option.disabled && option.selected) cut.value = "";
  }
}

/** @param {{questions: any[]}} form */
export function marksSpeakers({ questions }) {
  return questions.some(({ kind, labels }) => kind === "segments" && !labels?.length);
}

/**
 * The field `as`.
 *
 * @param {string} label
 * @returns {HTMLElement}
 */
export function subjectField(label) {
  const subjects = ["predictions", "annotations", "gold"].map((each) => [each, t(`cut.as.${each}`)]);
  return field(label, select("as", /** @type {[string, string][]} */ (subjects), ""));
}

/**
 * The entries of a form with those fields that apply to this file, without the empty ones.
 *
 * @param {File} file
 * @param {Record<string, string>} entries
 * @param {boolean} isTranscribing whether a text is a recording's transcript, rather than something to label
 * @param {import("./form-sources.js").Form | null} form with segments, a text may be Audacity's labels
 * @returns {Record<string, string>}
 */
export function uploadOptions(file, { cut, stream, channels, as, author, ...details }, isTranscribing, form) {
  const among = (/** @type {string[]} */ ...cuts) => (cuts.includes(cut) ? cut : "");
  const sort = sortOf(file);
  const forTranscript = sort === "text" && !takesSegments(form) ? {} : { as, author, cut: among(...TRANSCRIPT_CUTS) };
  const forText = { cut: among("whole", "lines") };
  const forRecording = { cut: among("whole"), stream, channels };
  const options = sort === "recording" ? forRecording : isTranscribing ? forTranscript : forText;
  return filled({ ...details, ...options });
}

/**
 * Like `uploadOptions`, for what is imported: a table, an archive or a prefix in S3.
 *
 * @param {Record<string, string>} entries
 * @param {boolean} takesSubject whether it has transcripts that may count as answers
 * @returns {Record<string, string>}
 */
export function importOptions({ as, author, ...others }, takesSubject) {
  // Transcripts are suggestions by default, and saying so would keep an export from bringing its items.
  return filled({ ...others, ...(takesSubject && as !== "predictions" && { as, author }) });
}

/** @param {Record<string, string | undefined>} entries */
function filled(entries) {
  return Object.fromEntries(Object.entries(entries).flatMap(([name, value]) => (value?.trim() ? [[name, value]] : [])));
}

/**
 * Waits until no file of the project is being cut.
 *
 * @param {{api: import("../api.js").API, path: string}} project
 * @param {(counts: Record<string, number>) => boolean} isEnough ends the wait sooner, given the files by state
 */
export async function waitUntilCut({ api, path }, isEnough = () => false) {
  for (;;) {
    const response = await api.get(`${path}/source-search?limit=1`).catch((error) => {
      if (!error.isTemporary) throw error;
    });
    if (response && (response.counts.queued + response.counts.chunking === 0 || isEnough(response.counts))) return;
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}
