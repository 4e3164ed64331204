import { svgElement, whenVisible } from "../dom.js";

const BARS = 26;
const HEIGHT = 60;

/** A small waveform of a task's recording. It is downloaded when its row first scrolls into view. */
export function rowWaveform(api, task) {
  const path = svgElement("path");
  const box = { class: "row-wave", viewBox: `-0.5 0 ${BARS} ${HEIGHT}`, preserveAspectRatio: "none" };
  const drawing = svgElement("svg", { ...box, "aria-hidden": "true" }, path);
  whenVisible(drawing, () => {
    // The row is complete without it, and the player reports a recording that is missing.
    api.get(`/tasks/${task}/peaks`).then(({ data }) => path.setAttribute("d", bars(data)), () => {});
  });
  return drawing;
}

/** @param {number[]} peaks minima and maxima, alternating */
function bars(peaks) {
  const levels = Array(BARS).fill(0);
  for (const [index, peak] of peaks.entries()) {
    const bar = Math.floor((index / peaks.length) * BARS);
    levels[bar] = Math.max(levels[bar], Math.abs(peak));
  }
  const loudest = Math.max(1, ...levels);
  const heights = levels.map((level) => Math.max(2, Math.round((level / loudest) * HEIGHT)));
  return heights.map((height, bar) => `M${bar} ${(HEIGHT - height) / 2}v${height}`).join("");
}
