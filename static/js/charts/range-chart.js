// A figure on a line. The dot is the corrected figure, the band its interval, and the ring the judge's own figure.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";

/**
 * @typedef {import("../model/judge/subject.js").Figure} Figure
 * @typedef {{low: number, high: number}} Span
 */

/** An axis ends at a multiple of this part of the scale. */
const AXIS_STEP = 0.1;
/** Numbers below the line that are closer than this part of it would touch. */
const MIN_TICK_DISTANCE = 0.13;

/**
 * The part of the scale that shows these figures, with some room around them.
 *
 * @type {(figures: Figure[], limits: Span) => Span}
 */
export function axisFor(figures, limits) {
  const values = figures.flatMap(({ corrected: { value, interval }, judge }) => [value, interval?.low, interval?.high, judge]);
  const known = values.flatMap((value) => value ?? []);
  if (known.length === 0) return limits;
  const step = AXIS_STEP * (limits.high - limits.low);
  const steps = (/** @type {number} */ value) => (value - limits.low) / step;
  return {
    low: Math.max(limits.low, limits.low + step * Math.floor(steps(Math.min(...known)) - 0.25)),
    high: Math.min(limits.high, limits.low + step * Math.ceil(steps(Math.max(...known)) + 0.25)),
  };
}

/** @type {(figure: Figure, axis: Span) => HTMLElement} hidden from screen readers, since a text has the same numbers */
export function rangeChart({ corrected: { value, interval }, judge }, axis) {
  /** @type {(name: string, at: number, more?: object) => HTMLElement} */
  const mark = (name, at, more) => element("i", { class: name, style: { "--at": position(at, axis), ...more } });
  return element(
    "div",
    { class: "range", "aria-hidden": "true" },
    interval && mark("band", interval.low, { "--to": position(interval.high, axis) }),
    value !== null && mark("dot", value),
    judge !== null && mark("ring", judge),
  );
}

/** @type {(figure: Figure, limits: Span, format: (value: number) => string) => HTMLElement} with names and numbers */
export function largeRangeChart(figure, limits, format) {
  const { corrected: { value, interval }, judge } = figure;
  // A short axis around an uncorrected figure would look like its range.
  const axis = value === null ? limits : axisFor([figure], limits);
  const marks = [{ at: value, name: "corrected" }, { at: judge, name: "judge" }]
    .flatMap(({ at, name }) => (at === null ? [] : { at, name }))
    .sort((a, b) => a.at - b.at);
  const names = marks.map(({ at, name }) => element("span", { class: name }, element("b", {}, format(at)), t(`judge.range.${name}`)));
  const extent = { "--at": position(marks[0].at, axis), "--to": position(marks[marks.length - 1].at, axis), "--names": marks.length };
  /** @type {number[]} */
  const ticks = [];
  const ends = interval && position(interval.high, axis) - position(interval.low, axis) >= MIN_TICK_DISTANCE ? [interval.low, interval.high] : [];
  for (const tick of [...ends, axis.low, axis.high]) {
    if (ticks.every((other) => Math.abs(position(other, axis) - position(tick, axis)) >= MIN_TICK_DISTANCE)) ticks.push(tick);
  }
  const chart = rangeChart(figure, axis);
  chart.classList.add("large");
  chart.append(
    element("div", { class: "names", style: extent }, names),
    ...ticks.map((tick) => element("span", { class: "tick", style: { "--at": position(tick, axis) } }, format(tick))),
  );
  return chart;
}

/** @type {(value: number, axis: Span) => number} from 0 to 1 */
function position(value, { low, high }) {
  return (value - low) / (high - low);
}
