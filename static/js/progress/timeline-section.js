import { dayNumber, formatDay } from "../charts/days.js";
import { isByClock, stepsOf } from "../charts/time-steps.js";
import { timelineChart } from "../charts/timeline-chart.js";
import { element } from "../dom.js";
import { formatCount, formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { table } from "../ui/table.js";

/** @typedef {import("../charts/time-steps.js").Steps} Steps */
/** @typedef {import("../charts/time-steps.js").Timeline} Timeline */

const MIN_SETTLED = 2;
const MIN_DAYS_FOR_PACE = 3;
/** A project has stalled after this many days without a settled task. */
const STALLED_DAYS = 7;
/** A finish that is further away is only given as a part of a month. */
const MAX_DAYS_FOR_DATE = 28;
const MAX_LISTED_STEPS = 180;

/** @param {Timeline} timeline */
export function hasChart({ days, tasks }) {
  return days.length > 0 && tasks.settled >= MIN_SETTLED;
}

/**
 * A sentence about the progress, the chart, and the same numbers as a table.
 *
 * @param {Timeline & {judge?: import("./judge-progress.js").JudgeProgress | null}} response
 */
export function timelineSection(response) {
  const steps = stepsOf(response);
  const isYoung = isByClock(steps) || daysSince(response.days[0].date, response) < MIN_DAYS_FOR_PACE;
  // People are not meant to label the tasks that a judge has graded, so there is no end to forecast.
  const isLeftToJudge = Boolean(response.judge?.hasGradedRest);
  const timeline = isYoung || isLeftToJudge ? { ...response, pace: null, finish: null } : response;
  const [title, remark] = isLeftToJudge ? [settledSentence(timeline, steps), null] : sentences(timeline, steps);
  return [
    element("div", {}, element("h2", { id: "timeline-title" }, title), remark && element("p", { class: "note muted" }, remark)),
    timelineChart(timeline, steps),
    stepTable(timeline, steps),
  ];
}

/** @type {(timeline: Timeline, steps: Steps) => [string, string | null]} */
function sentences(timeline, steps) {
  const { today, days, tasks, finish } = timeline;
  const last = days[days.length - 1].date;
  const left = tasks.open + tasks.contested;
  if (finish) return [finishSentence(finish.expected, timeline), paceSentence(timeline)];
  if (left === 0 && (last !== today || !isByClock(steps))) return [t("progress.finished", { day: longDay(last) }), null];
  if (daysSince(last, timeline) >= STALLED_DAYS) {
    return [t("progress.stalled", { day: longDay(last) }), t("progress.left", { count: left })];
  }
  return [settledSentence(timeline, steps), left === 0 ? null : (paceSentence(timeline) ?? t("progress.too-early"))];
}

/** @type {(timeline: Timeline, steps: Steps) => string} */
function settledSentence({ days, tasks }, steps) {
  return isByClock(steps)
    ? t(`progress.settled-in.${steps.unit}`, { settled: tasks.settled, count: steps.last - steps.first + 1 })
    : t("progress.settled-since", { count: tasks.settled, day: longDay(days[0].date) });
}

/** @type {(date: string, timeline: Timeline) => string} */
function finishSentence(date, timeline) {
  const daysLeft = -daysSince(date, timeline);
  if (daysLeft === 0) return t("progress.finish.today");
  if (daysLeft <= MAX_DAYS_FOR_DATE) return t("progress.finish.around", { day: longDay(date) });
  const dayOfMonth = new Date(date).getUTCDate();
  const part = dayOfMonth <= 10 ? "early" : dayOfMonth <= 20 ? "middle" : "late";
  /** @type {any} */
  const options = { month: "long", year: daysLeft > 183 ? "numeric" : undefined, timeZone: "UTC" };
  return t(`progress.finish.${part}`, { month: formatDate(date, options) });
}

/** @param {Timeline} timeline without a previous pace, people began less than a week ago */
function paceSentence({ pace, previous_pace: previous }) {
  if (!pace) return null;
  return t(previous === null ? "progress.pace.so-far" : "progress.pace.week", { count: rounded(pace) });
}

/** @type {(timeline: Timeline, steps: Steps) => HTMLElement} */
function stepTable({ finish, pace, previous_pace: previous }, steps) {
  const [heading, name] = isByClock(steps) ? [t("progress.time"), steps.name] : [t("progress.day"), formatDay];
  let total = 0;
  const rows = [...steps.settled].map(([step, settled]) => [name(step), formatCount(settled), formatCount((total += settled))]);
  const headers = [heading, t("state.settled"), t("progress.total")];
  const remarks = [
    finish && finishRange(finish),
    pace !== null && previous !== null && t("progress.pace.previous", { pace: rounded(previous) }),
  ].filter(Boolean);
  return element(
    "details",
    { class: "dense" },
    element("summary", { class: "muted" }, t("progress.as-table")),
    remarks.length > 0 && element("p", { class: "note muted" }, remarks.join(" ")),
    table(t("progress.settled-over-time"), headers, rows.slice(-MAX_LISTED_STEPS).reverse(), [1, 2]),
  );
}

/** @param {import("../charts/time-steps.js").Finish} finish */
function finishRange({ earliest, latest }) {
  if (latest === null) return t("progress.finish.open-range", { earliest: longDay(earliest) });
  return latest !== earliest && t("progress.finish.range", { earliest: longDay(earliest), latest: longDay(latest) });
}

/** @type {(date: string, timeline: Timeline) => number} */
const daysSince = (date, { today }) => dayNumber(today) - dayNumber(date);
/** @type {(date: string) => string} */
const longDay = (date) => formatDay(dayNumber(date));
/** @type {(pace: number) => number} */
const rounded = (pace) => Number(pace.toPrecision(2));
