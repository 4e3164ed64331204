// A model's accuracy against the number of labels that it learned from, with its confidence band.

import { element, svgElement } from "../dom.js";
import { formatCount, formatPercent } from "../i18n/format.js";
import { direction } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { formatInterval } from "../quality/rate-cells.js";

/** @typedef {{labels: number, accuracy: {share: {value: number, interval: {low: number, high: number}}}}} Point */

/** @param {Point[]} curve at least one point, by the number of labels */
export function learningCurve(curve) {
  const [first, last] = [curve[0], curve[curve.length - 1]];
  const lowestTenth = Math.min(9, ...curve.map(({ accuracy }) => Math.floor(10 * accuracy.share.interval.low)));
  const step = lowestTenth < 4 ? 2 : 1;
  const levels = Array.from({ length: Math.ceil((10 - lowestTenth) / step) + 1 }, (_, index) => (10 - index * step) / 10);
  const x = (/** @type {number} */ labels) => (97 * labels) / last.labels;
  const y = (/** @type {number} */ share) => (100 * (1 - share)) / (1 - levels[levels.length - 1]);
  const line = (/** @type {(share: Point["accuracy"]["share"]) => number} */ pick) =>
    curve.map(({ labels, accuracy }) => `${x(labels).toFixed(1)} ${y(pick(accuracy.share)).toFixed(1)}`);
  const middle = line(({ value }) => value);
  const band = [...line(({ interval }) => interval.high), ...line(({ interval }) => interval.low).reverse()];
  const paths = [
    [null, levels.map((level) => `M0 ${y(level)}H100`).join("")],
    ["soft", `M${band.join("L")}z`],
    ["trend", `M${middle.join("L")}`],
    ["trend dots", middle.map((point) => `M${point}h0.01`).join("")],
  ].map(([name, d]) => svgElement("path", { class: name, d }));
  const { value, interval } = last.accuracy.share;
  const label = t("learning.curve.label", {
    first: formatPercent(first.accuracy.share.value),
    from: first.labels,
    last: formatPercent(value),
    to: last.labels,
  });
  return element(
    "div",
    { class: "chart curve", role: "img", "aria-label": label },
    svgElement("svg", { viewBox: "0 0 100 100", preserveAspectRatio: "none" }, paths),
    levels.map((level) => element("span", { class: "left y", style: { top: `${y(level)}%` } }, formatPercent(level))),
    [0, Math.round(last.labels / 2), last.labels].map((labels) =>
      element("span", { class: "mid x", style: { left: `${x(labels)}%` } }, formatCount(labels)),
    ),
    element("span", { class: "mid caption", dir: "auto" }, t("learning.curve.axis")),
    element(
      "span",
      { class: "left latest", dir: direction, style: { top: `${y(interval.high)}%` } },
      element("b", {}, formatPercent(value)),
      " ",
      formatInterval(interval, formatPercent),
    ),
  );
}
