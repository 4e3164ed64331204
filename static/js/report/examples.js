import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { icon } from "../player/icons.js";
import { said } from "../ui/said.js";
import { showToast } from "../ui/toast.js";

/**
 * @typedef {import("./checks.js").Example} Example
 * @typedef {object} Origin how to reach the examples of a report
 * @property {(example: Example) => string | Node} locate names an example's task or row
 * @property {(example: Example) => string} [recordingURL]
 * @property {(label: string) => string} [labelText]
 */

const player = new Audio();
/** @type {HTMLElement | null} */
let playing = null;
player.addEventListener("ended", stop);

/**
 * The first rows of a finding. Rows that belong together share a list.
 *
 * @param {Example[][]} sets
 * @param {Origin} origin
 */
export function exampleList(sets, origin) {
  const lists = sets.every((set) => set.length === 1) ? [sets.flat()] : sets;
  return [element("h3", {}, t("report.examples")), element("div", {}, lists.map((set) => quotedRows(set, origin)))];
}

/**
 * @param {Example[]} examples
 * @param {Origin} origin
 */
export function quotedRows(examples, origin) {
  const rows = examples.map((example, index) => quotedRow(example, examples.length === 2 ? examples[1 - index] : null, origin));
  return rows.length > 0 && element("ul", { class: "quoted-rows" }, rows);
}

/**
 * @param {Example} example
 * @param {Example | null} twin
 * @param {Origin} origin
 */
function quotedRow(example, twin, { locate, recordingURL, labelText = String }) {
  const { column, text, path, label, suggested_label: suggested } = example;
  // A version's recordings are played, and their paths are the server's own.
  const file = path && !recordingURL && element("code", { dir: "ltr" }, path);
  const content = example.is_recording && recordingURL
    ? playButton(recordingURL(example), t("report.play"))
    : text?.trim() ? !(file && text === path) && said(markDifferences(text, twin?.text ?? "")) : !file && element("i", {}, t("report.no-text"));
  const remark = label && t(suggested ? "report.reads-like" : "report.labeled", { label: labelText(label), suggested: suggested ?? "" });
  return element(
    "li",
    {},
    element("span", { class: "caption" }, locate(example)),
    element("span", {}, file && [file, " "], column && [element("bdi", {}, column), ": "], content, " ", element("span", { class: "caption" }, remark)),
  );
}

/**
 * Marks the words that the other text lacks, if the two are nearly the same.
 *
 * @param {string} text
 * @param {string} other
 */
function markDifferences(text, other) {
  const shared = new Set(other.split(/\s+/));
  const isOwn = (/** @type {string} */ part) => part.trim() !== "" && !shared.has(part);
  const words = text.split(/\s+/);
  if (words.filter(isOwn).length > words.length / 3) return text;
  return text.split(/(\s+)/).map((part) => (isOwn(part) ? element("mark", {}, part) : part));
}

/**
 * @param {string} url
 * @param {string} label
 */
function playButton(url, label) {
  const button = actionButton("button quiet icon", icon("play"), async () => {
    const wasPlaying = playing === button;
    stop();
    if (wasPlaying) return;
    playing = button;
    button.replaceChildren(icon("pause"));
    player.src = url;
    try {
      await player.play();
    } catch (error) {
      if (/** @type {Error} */ (error).name === "AbortError") return;
      stop();
      showToast(t("report.unplayable"));
    }
  }, { "aria-label": label });
  return button;
}

function stop() {
  player.pause();
  playing?.replaceChildren(icon("play"));
  playing = null;
}
