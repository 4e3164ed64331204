// Divides a project's history into the steps of its chart.

import { formatDate } from "../i18n/format.js";
import { dayNumber, formatDay } from "./days.js";

/**
 * @typedef {object} Finish
 * @property {string} expected
 * @property {string} earliest
 * @property {string | null} latest
 *
 * @typedef {object} Timeline the response of `GET /projects/:project/timeline`
 * @property {string} today
 * @property {string} now
 * @property {string} started_at
 * @property {{date: string, settled: number}[]} days
 * @property {{at: string, settled: number}[] | null} moments
 * @property {number | null} moment_minutes
 * @property {{settled: number, open: number, contested: number}} tasks
 * @property {number | null} pace
 * @property {number | null} previous_pace
 * @property {Finish | null} finish
 *
 * @typedef {object} Steps Minutes, hours or days, which are numbered from 1970. Weeks are counted in days.
 * @property {"minute" | "hour" | "day" | "week"} unit
 * @property {number} first that of the first answer
 * @property {number} last the current one, or that of the last label if no task is left
 * @property {boolean} isCurrent whether the last one is the current one
 * @property {Map<number, number>} settled the tasks that were settled in each, oldest first
 * @property {(step: number) => string} name
 */

const MAX_STEPS = 60;
const MS_PER_MINUTE = 60_000;

/**
 * Chooses the finest unit that gives at most 60 steps.
 *
 * @param {Timeline} timeline with at least one settled task
 * @returns {Steps}
 */
export function stepsOf(timeline) {
  return clockSteps(timeline, "minute") ?? clockSteps(timeline, "hour") ?? calendarSteps(timeline);
}

/** @param {Steps} steps */
export const isByClock = ({ unit }) => unit === "minute" || unit === "hour";

/** @type {(timeline: Timeline, unit: "minute" | "hour") => Steps | null} */
function clockSteps(timeline, unit) {
  const { moments, moment_minutes: resolution, started_at: start, now } = timeline;
  const minutes = unit === "minute" ? 1 : 60;
  if (!moments?.length || resolution === null || resolution > minutes) return null;
  // In some time zones, an hour starts at half past in UTC.
  const offset = new Date(start).getTimezoneOffset();
  const stepAt = (/** @type {string} */ time) => Math.floor((Date.parse(time) / MS_PER_MINUTE - offset) / minutes);
  const extent = extentOf(timeline, moments.map(({ at, settled }) => [stepAt(at), settled]), stepAt(start), stepAt(now));
  if (extent.last - extent.first >= MAX_STEPS) return null;
  const timeOf = (/** @type {number} */ step) => (step * minutes + offset) * MS_PER_MINUTE;
  const isOneDay = localDay(timeOf(extent.first)) === localDay(timeOf(extent.last));
  /** @type {any} */
  const options = unit === "minute" ? { timeStyle: "short" } : { hour: "numeric", weekday: isOneDay ? undefined : "short" };
  return { ...extent, unit, name: (step) => formatDate(timeOf(step), options) };
}

/** @type {(timeline: Timeline) => Steps} */
function calendarSteps(timeline) {
  const { days, started_at: start, today } = timeline;
  const extent = extentOf(timeline, days.map(({ date, settled }) => [dayNumber(date), settled]), localDay(start), dayNumber(today));
  const unit = extent.last - extent.first < MAX_STEPS ? "day" : "week";
  return { ...extent, unit, name: (day) => formatDay(day, { month: "short" }) };
}

/** @type {(timeline: Timeline, counts: number[][], start: number, current: number) => Omit<Steps, "unit" | "name">} */
function extentOf({ tasks }, counts, start, current) {
  const settled = new Map();
  for (const [step, count] of counts) settled.set(step, (settled.get(step) ?? 0) + count);
  const [earliest, latest] = [counts[0][0], counts[counts.length - 1][0]];
  const last = tasks.open + tasks.contested === 0 ? latest : Math.max(latest, current);
  return { first: Math.min(start, earliest), last, isCurrent: last >= current, settled };
}

/** @param {string | number} time */
function localDay(time) {
  const date = new Date(time);
  return Math.floor((date.getTime() / MS_PER_MINUTE - date.getTimezoneOffset()) / (24 * 60));
}
