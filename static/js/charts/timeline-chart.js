// The settled tasks over time, and the forecast. Sentences stand above the chart, and never in it.

import { element, svgElement } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { dayNumber, monthStarts } from "./days.js";
import { isByClock } from "./time-steps.js";

/** @typedef {import("./time-steps.js").Finish} Finish */
/** @typedef {import("./time-steps.js").Steps} Steps */
/** @typedef {import("./time-steps.js").Timeline} Timeline */
/** @typedef {[number, number]} Point */

const SIZE = 1000;
/** The future's max width, relative to the past's. */
const MAX_FUTURE_RATIO = 1.5;
/** The min distance between two labels of the time axis. */
const LABEL_GAP = 0.19 * SIZE;

/** @type {(timeline: Timeline, steps: Steps) => HTMLElement} only steps of days or weeks can have a finish */
export function timelineChart(timeline, steps) {
  const { tasks, finish } = timeline;
  const scale = new Scale(timeline, steps);
  const points = pointsOf(steps, tasks.settled, scale);
  const [x, y] = points[points.length - 1];
  const levels = [...new Set([0, Math.round(scale.goal / 2), scale.goal])];
  const drawing = svgElement("svg", { viewBox: `0 0 ${SIZE} ${SIZE}`, preserveAspectRatio: "none" }, [
    levels.map((count) => path(count === 0 ? "base" : null, [[0, scale.y(count)], [SIZE, scale.y(count)]])),
    path("soft", [...points, [x, SIZE]]),
    finish && forecast(finish, [x, y], scale),
    path("trend", points),
  ]);
  const expected = finish ? dayNumber(finish.expected) : Infinity;
  // Close to the top, the count of settled tasks needs the room.
  const showsFinish = expected <= scale.last && y > SIZE / 5;
  const name = t("progress.chart.line", { since: steps.name(steps.first), settled: tasks.settled, total: scale.goal });
  const style = { "--digits": formatCount(scale.goal).length };
  return element("div", { class: "chart growth", role: "img", "aria-label": name, style }, drawing, [
    levels.map((count) => label("level", [0, scale.y(count)], formatCount(count))),
    label("above", [0, 0], t("progress.chart.all")),
    showsFinish && label(`above ${alignment(scale.x(expected))}`, [scale.x(expected), 0], steps.name(expected)),
    label("dot", [x, y], ""),
    label("now", [x, y], formatCount(tasks.settled)),
    timeAxis(steps, scale),
  ]);
}

/** Maps steps and numbers of tasks to the drawing. */
class Scale {
  /**
   * @param {Timeline} timeline
   * @param {Steps} steps
   */
  constructor({ tasks, finish }, { first, last }) {
    this.first = first;
    this.now = last;
    this.goal = tasks.settled + tasks.open + tasks.contested;
    const futureDays = finish ? dayNumber(finish.latest ?? finish.expected) - last + 1 : 0;
    this.last = last + Math.min(futureDays, Math.floor((last - first + 1) * MAX_FUTURE_RATIO));
  }

  /** @param {number} step the position is that of the step's end */
  x(step) {
    return (SIZE * (step - this.first + 1)) / (this.last - this.first + 1);
  }

  /** @param {number} count */
  y(count) {
    return SIZE * (1 - count / this.goal);
  }
}

/** @type {(steps: Steps, total: number, scale: Scale) => Point[]} weeks are counted back from the last day */
function pointsOf({ unit, first, last, settled }, total, scale) {
  /** @type {Point[]} */
  const points = [];
  for (let step = last; step >= first; step--) {
    if (unit !== "week" || (last - step) % 7 === 0) points.unshift([scale.x(step), scale.y(Math.max(total, 0))]);
    total -= settled.get(step) ?? 0;
  }
  return [[0, SIZE], ...points];
}

/**
 * A cone between the earliest and the latest finish, and a dotted line to the expected one.
 *
 * @type {(finish: Finish, start: Point, scale: Scale) => SVGElement[]}
 */
function forecast(finish, start, scale) {
  /** @type {(date: string | null) => Point} where the line to a finish leaves the drawing; level without a finish */
  const end = (date) => {
    const day = date === null ? Infinity : dayNumber(date);
    if (day <= scale.last) return [scale.x(day), 0];
    return [SIZE, start[1] * (1 - (scale.last - scale.now) / (day - scale.now))];
  };
  const [earliest, latest] = [end(finish.earliest), end(finish.latest)];
  return [path("cone", [start, earliest, [latest[0], earliest[1]], latest]), path("guess", [start, end(finish.expected)])];
}

/** @type {(steps: Steps, scale: Scale) => HTMLElement[]} the start, the present, and what fits between and after them */
function timeAxis(steps, scale) {
  const nowX = scale.x(steps.last);
  // A time of day marks the boundary between two steps, so the end of a step has the name of the next.
  const endOf = (/** @type {number} */ step) => steps.name(isByClock(steps) ? step + 1 : step);
  const present = steps.isCurrent ? t(isByClock(steps) ? "progress.chart.now" : "progress.chart.today") : endOf(steps.last);
  const ticks = steps.unit === "week" ? monthTicks(scale) : evenTicks(scale).map((step) => ({ step, text: endOf(step) }));
  // The first label starts at the edge, and that of an hour may have a weekday.
  const start = steps.unit === "hour" ? 1.3 * LABEL_GAP : LABEL_GAP;
  const isClear = (/** @type {number} */ x) => x >= start && Math.abs(x - nowX) >= 0.6 * LABEL_GAP;
  return [
    label("below", [0, SIZE], steps.name(steps.first)),
    label(`below today ${alignment(nowX)}`, [nowX, SIZE], present),
    ...ticks
      .filter(({ step }) => isClear(scale.x(step)))
      .map(({ step, text }) => label(`below minor ${alignment(scale.x(step))}`, [scale.x(step), SIZE], text)),
  ];
}

/** @param {Scale} scale */
function evenTicks(scale) {
  const interval = Math.ceil(LABEL_GAP / scale.x(scale.first));
  const steps = [];
  for (let step = scale.first + ((scale.now - scale.first) % interval); step <= scale.last; step += interval) steps.push(step);
  return steps;
}

/** @param {Scale} scale in days */
function monthTicks(scale) {
  const interval = Math.ceil((0.6 * LABEL_GAP) / scale.x(scale.first + 29));
  return monthStarts(scale.first, scale.last)
    .filter((_, index) => index % interval === 0)
    .map(({ day, name }) => ({ step: day - 1, text: name }));
}

/** @param {number} x a label at the right edge must not be centered */
function alignment(x) {
  return x > 0.95 * SIZE ? "left" : "mid";
}

/** @type {(name: string, position: Point, text: string) => HTMLElement} */
function label(name, [x, y], text) {
  return element("span", { class: name, dir: "auto", style: { left: `${(100 * x) / SIZE}%`, top: `${(100 * y) / SIZE}%` } }, text);
}

/** @type {(name: string | null, points: Point[]) => SVGElement} */
function path(name, points) {
  const corners = points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`);
  return svgElement("path", { class: name, d: `M${corners.join("L")}` });
}
