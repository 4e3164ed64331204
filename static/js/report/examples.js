import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { icon } from "../player/icons.js";
import { said } from "../ui/said.js";
import { showToast } from "../ui/toast.js";
import { splitName } from "./checks.js";

/**
 * @typedef {import("./checks.js").Example} Example
 * @typedef {object} Origin how to reach the examples of a report
 * @property {(example: Example) => string | Node} locate names an example's task or row
 * @property {string} [numbering] says how the rows are counted
 * @property {(example: Example) => string} [recordingURL]
 * @property {(label: string) => string} [labelText]
 */

const FIRST_ROWS = 6;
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
  let shown = 0;
  const first = sets.filter((set) => (shown += set.length) - set.length < FIRST_ROWS);
  /** @param {Example[]} set */
  const list = (set) => element("ul", {}, set.map((example) => exampleRow(example, origin)));
  const rest = sets.slice(first.length).map(list);
  const more = rest.length > 0 && element("details", {}, element("summary", {}, t("report.more-examples")), rest);
  return [
    element("h3", {}, t("report.examples")),
    element("div", { class: "examples dense" }, first.map(list), more),
    origin.numbering && element("p", { class: "hint" }, origin.numbering),
  ];
}

/**
 * @param {Example} example
 * @param {Origin} origin
 */
function exampleRow(example, { locate, recordingURL, labelText = String }) {
  const { split, text, label, suggested_label: suggested } = example;
  const isPlayable = example.is_recording && recordingURL;
  return element(
    "li",
    {},
    isPlayable && playButton(recordingURL(example), t("report.play", { task: String(example.task) })),
    element("span", { class: "origin muted" }, element("bdi", {}, splitName(split)), " ", locate(example)),
    text !== undefined && !isPlayable && element("span", { class: "excerpt" }, said(text)),
    label !== undefined && element("span", { class: "answer-text" }, said(labelText(label))),
    suggested !== undefined && element("span", { class: "muted" }, t("report.suggested", { label: suggested })),
  );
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
