// The settled tasks over time: a line with the forecast, and below it a bar for each day.

import { element, svgElement } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t, tNodes } from "../i18n/messages.js";
import { dayNumber, formatDay } from "./days.js";
import { totalOf } from "./progress-bar.js";

const SIZE = 1000;
const MIN_PAST_DAYS = 7;
const MAX_PAST_DAYS = 180;
/** The future's width relative to the past's. The lower end leaves room for the captions. */
const FUTURE_RATIO = { min: 0.7, max: 1.5 };

/** The three rows of the chart, for the response of `GET /projects/:project/timeline`. */
export function timelineChart(timeline) {
  const scale = new Scale(timeline);
  return { line: line(timeline, scale), bars: bars(scale), axis: axis(scale) };
}

/** Maps days and numbers of tasks to the drawing. */
class Scale {
  constructor({ today, days, tasks, finish }) {
    const settled = new Map(days.map((day) => [dayNumber(day.date), day.settled]));
    this.today = dayNumber(today);
    const pastDays = clamp(this.today - dayNumber(days[0].date) + 1, MIN_PAST_DAYS, MAX_PAST_DAYS);
    this.first = this.today - pastDays + 1;
    this.daily = Array.from({ length: pastDays }, (_, index) => settled.get(this.first + index) ?? 0);
    this.goal = totalOf(tasks) - tasks.discarded;
    const wanted = finish ? dayNumber(finish.latest ?? finish.expected) - this.today + 1 : 0;
    const futureDays = Math.ceil(clamp(wanted, pastDays * FUTURE_RATIO.min, pastDays * FUTURE_RATIO.max));
    this.last = this.today + (tasks.settled < this.goal ? futureDays : 0);
  }

  /** The end of a day. */
  x(day) {
    return (SIZE * (day - this.first + 1)) / (this.last - this.first + 1);
  }

  y(count) {
    return SIZE * (1 - count / this.goal);
  }
}

function line({ tasks, finish }, scale) {
  let total = tasks.settled - scale.daily.reduce((sum, count) => sum + count, 0);
  const points = [[0, scale.y(total)]];
  scale.daily.forEach((count, index) => points.push([scale.x(scale.first + index), scale.y((total += count))]));
  const [x, y] = points.at(-1);
  const drawing = [
    [0, 1, 2, 3, 4].map((quarter) => path(null, [[0, (SIZE * quarter) / 4], [SIZE, (SIZE * quarter) / 4]])),
    path("soft", [[0, SIZE], ...points, [x, SIZE]]),
    finish && forecast(finish, tasks.settled, scale),
    path("trend", points),
  ];
  const label = t("progress.chart.line", { since: formatDay(scale.first), settled: tasks.settled, total: scale.goal });
  const today = tNodes("progress.chart.today-count", { count: element("b", {}, formatCount(tasks.settled)) });
  // The label is above the line, which rises towards it. Close to the top, it also has to clear the goal's label.
  const labelY = y < SIZE / 5 ? 0 : y;
  return chart("line-chart", label, drawing, [
    element("span", { dir: "auto", style: { left: 0, top: "2%" } }, t("progress.chart.goal", { count: scale.goal })),
    element("span", { class: "now", dir: "auto", style: { left: percent(x), top: percent(labelY) } }, today),
  ]);
}

/** A cone between the earliest and the latest finish, and a dotted line to the expected one. */
function forecast(finish, settled, scale) {
  const start = [scale.x(scale.today), scale.y(settled)];
  // Where the straight line to a finish leaves the drawing. Without a finish, it stays level.
  const end = (date) => {
    const day = date === null ? Infinity : dayNumber(date);
    if (day <= scale.last) return [scale.x(day), 0];
    return [SIZE, start[1] * (1 - (scale.last - scale.today) / (day - scale.today))];
  };
  const [earliest, latest] = [end(finish.earliest), end(finish.latest)];
  const corner = [latest[0], earliest[1]];
  return [path("cone", [start, earliest, corner, latest]), path("guess", [start, end(finish.expected)])];
}

function bars(scale) {
  const best = Math.max(...scale.daily, 1);
  const width = scale.x(scale.first);
  const drawing = scale.daily.map((count, index) => {
    const height = (SIZE * count) / best;
    const isThisWeek = index >= scale.daily.length - 7;
    const box = { x: width * (index + 0.125), y: SIZE - height, width: width * 0.75, height };
    const title = t("progress.chart.bar", { day: formatDay(scale.first + index), count });
    return svgElement("rect", { class: isThisWeek ? "fill" : "rest", ...box }, svgElement("title", {}, title));
  });
  const baseline = path("base", [[0, SIZE], [SIZE, SIZE]]);
  return chart("bar-chart", t("progress.chart.bars", { best: Math.max(...scale.daily) }), [baseline, drawing], []);
}

function axis(scale) {
  const tick = (name, x, text) => element("span", { class: name, dir: "auto", style: { left: percent(x) } }, text);
  const short = (day) => formatDay(day, { month: "short" });
  const hasFuture = scale.last > scale.today;
  return element(
    "div",
    { class: "chart axis", "aria-hidden": "true" },
    tick(null, 0, short(scale.first)),
    tick(hasFuture ? "mid" : "left", scale.x(scale.today), t("progress.chart.today")),
    hasFuture && tick("left", SIZE, short(scale.last)),
  );
}

function chart(name, label, drawing, labels) {
  const svg = svgElement("svg", { viewBox: `0 0 ${SIZE} ${SIZE}`, preserveAspectRatio: "none" }, drawing);
  return element("div", { class: `chart ${name}`, role: "img", "aria-label": label }, svg, labels);
}

function path(name, points) {
  const corners = points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`);
  return svgElement("path", { class: name, d: `M${corners.join("L")}` });
}

const clamp = (value, min, max) => Math.min(Math.max(value, min), max);
const percent = (position) => `${(100 * position) / SIZE}%`;
