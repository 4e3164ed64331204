// Formats numbers, sizes and times for the current locale.

import { isolate, locale } from "./language.js";

const BYTE_UNITS = ["byte", "kilobyte", "megabyte", "gigabyte", "terabyte"];
const formats = new Map();

/** Creating a formatter is slow, and a table needs the same one for every row. */
function formatter(Type, options = {}) {
  const key = Type.name + JSON.stringify(options);
  if (!formats.has(key)) formats.set(key, new Type(locale, options));
  return formats.get(key);
}

const fixed = (digits) => ({ minimumFractionDigits: digits, maximumFractionDigits: digits });

export function formatCount(value) {
  return formatter(Intl.NumberFormat).format(value);
}

export function formatDecimal(value, digits) {
  return formatter(Intl.NumberFormat, fixed(digits)).format(value);
}

export function formatPercent(value) {
  return formatter(Intl.NumberFormat, { style: "percent", ...fixed(0) }).format(value);
}

/** A percentage with one decimal place, for small rates. */
export function formatRate(value) {
  return formatter(Intl.NumberFormat, { style: "percent", ...fixed(1) }).format(value);
}

/** Rewrites a figure in English notation, such as `1,200`, `7.9 %` or `< 0.001`. Its digits and grouping stay. */
export function formatFigure(figure) {
  const [, bound = "", whole, fraction = "", percent] = figure.match(/^([<>] )?(-?\d[\d,]{0,18})(?:\.(\d{1,15}))?( ?%)?$/) ?? [];
  const value = Number(`${whole?.replaceAll(",", "")}.${fraction}`);
  if (!Number.isSafeInteger(Math.trunc(value))) return figure;
  const options = { style: percent ? "percent" : "decimal", useGrouping: whole.includes(","), ...fixed(fraction.length) };
  return bound + formatter(Intl.NumberFormat, options).format(percent ? value / 100 : value);
}

/** For example `4.6 sec`. `unit` is one that `Intl.NumberFormat` knows. */
export function formatUnit(value, unit, digits = 0) {
  const unitDisplay = unit === "byte" ? "long" : "short";
  return formatter(Intl.NumberFormat, { style: "unit", unit, unitDisplay, ...fixed(digits) }).format(value);
}

/** A length of time, in the unit that suits it. */
export function formatDuration(seconds) {
  const size = Math.abs(seconds);
  if (size < 120) return formatUnit(seconds, "second", size < 20 ? 1 : 0);
  return size < 7200 ? formatUnit(seconds / 60, "minute") : formatUnit(seconds / 3600, "hour", 1);
}

/** An amount in an ISO 4217 currency. A fraction of a cent keeps two digits, so that it does not look like nothing. */
export function formatMoney(amount, currency) {
  const digits = amount > 0 && amount < 0.01 ? { maximumSignificantDigits: 2 } : {};
  return formatter(Intl.NumberFormat, { style: "currency", currency, ...digits }).format(amount);
}

export function formatBytes(bytes) {
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), BYTE_UNITS.length - 1);
  const value = bytes / 1000 ** power;
  return formatUnit(value, BYTE_UNITS[power], power > 0 && value < 10 ? 1 : 0);
}

/** @param {string | number | Date} time */
export function formatDate(time, options = { dateStyle: "medium" }) {
  const date = new Date(time);
  return Number.isNaN(date.getTime()) ? String(time) : formatter(Intl.DateTimeFormat, options).format(date);
}

export function formatDateTime(time) {
  return formatDate(time, { dateStyle: "medium", timeStyle: "short" });
}

/** Formats a position in a recording as `1:05.2`, or as `1:01:05.2` from one hour up. */
export function formatSeconds(seconds, digits = 1) {
  const rounded = Number(seconds.toFixed(digits));
  const hours = Math.floor(rounded / 3600);
  const minutes = Math.floor((rounded % 3600) / 60);
  const padded = (value, places) =>
    formatter(Intl.NumberFormat, { minimumIntegerDigits: 2, ...fixed(places) }).format(value);
  const start = hours > 0 ? `${formatCount(hours)}:${padded(minutes, 0)}` : formatCount(minutes);
  return `${start}:${padded(rounded % 60, digits)}`;
}

/** Joins items with commas and "and", or with "or" if `type` is `disjunction`. */
export function formatList(items, type = "conjunction") {
  return formatter(Intl.ListFormat, { type }).format(items.map(isolate));
}

/** @param {string} title returned without its final punctuation, for a sentence that goes on with its own */
export function withinSentence(title) {
  return title.replace(/\s*[.:?!؟]+$/, "");
}
