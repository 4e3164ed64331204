import { element } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { placeWording } from "../player/places.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { said } from "../ui/said.js";

/** @typedef {{start: number, end: number, text: string}} Cue */

const CUE = /^(\d+):(\d\d):(\d\d,\d{3}) --> (\d+):(\d\d):(\d\d,\d{3})\n((?:.+\n?)*)/gm;

/**
 * Shows a file's captions as text with times, with its places to check in between.
 *
 * @param {import("./state.js").Page} page
 * @param {import("./state.js").CaptionFile} file
 */
export async function readCaptions({ api, path }, { id, filename, language, places }) {
  const srt = await (await api.file(api.url(`${path}/captions/${id}/file?format=srt`))).text();
  const rows = inOrderOfTime(cuesOf(srt), places).map((entry) => {
    if ("kind" in entry) return element("li", { class: "notice warn" }, element("p", {}, placeWording(entry)));
    const time = element("span", { class: "note muted number" }, formatSeconds(Math.floor(entry.start), 0));
    return element("li", {}, time, said(entry.text, { language: language ?? undefined }));
  });
  const list = element("ol", { class: "caption-text", tabindex: 0, "aria-label": filename }, rows);
  openDialog(element("bdi", {}, filename), list, closeButton());
}

/**
 * Reads the cues of an SRT file that Quorum wrote. The lines of a cue are joined.
 *
 * @param {string} srt
 * @returns {Cue[]}
 */
export function cuesOf(srt) {
  /** @param {string[]} parts */
  const seconds = (parts) => parts.reduce((sum, part) => 60 * sum + Number(part.replace(",", ".")), 0);
  return [...srt.replaceAll("\r", "").matchAll(CUE)].map((match) => ({
    start: seconds(match.slice(1, 4)), end: seconds(match.slice(4, 7)), text: match[7].trim().replaceAll("\n", " "),
  }));
}

/**
 * Puts each place before the cues that begin in it.
 *
 * @param {Cue[]} cues
 * @param {import("../player/places.js").Place[]} places
 */
export function inOrderOfTime(cues, places) {
  return [...places, ...cues].sort((a, b) => a.start - b.start);
}
