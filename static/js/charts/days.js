// Calendar days as the server writes them, such as "2026-12-28". They have no time zone, so they are handled in UTC.

import { formatDate } from "../i18n/format.js";

const MS_PER_DAY = 86_400_000;

/** The number of days since 1970. */
export function dayNumber(date) {
  return Date.parse(date) / MS_PER_DAY;
}

/** Formats a day's number as "28 December", with the year if it is more than half a year away. */
export function formatDay(day, options = { month: "long" }) {
  const year = Math.abs(day - Date.now() / MS_PER_DAY) > 183 ? "numeric" : undefined;
  return formatDate(day * MS_PER_DAY, { day: "numeric", year, timeZone: "UTC", ...options });
}

/** The months that start between two days' numbers. They are named with their year if the days are a year apart. */
export function monthStarts(first, last) {
  const options = { month: "short", year: last - first > 365 ? "numeric" : undefined, timeZone: "UTC" };
  const starts = [];
  for (let day = first; day <= last; day++) {
    if (new Date(day * MS_PER_DAY).getUTCDate() === 1) starts.push({ day, name: formatDate(day * MS_PER_DAY, options) });
  }
  return starts;
}

/** Calls `get` with the query that makes the server count in the browser's days, or in UTC if it lacks that zone. */
export async function inLocalDays(get) {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  try {
    return await get(`?${new URLSearchParams({ time_zone: timeZone ?? "" })}`);
  } catch (error) {
    if (error.field !== "time_zone") throw error;
    return get("");
  }
}
