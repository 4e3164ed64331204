import { element } from "../dom.js";
import { formatPercent, formatRate } from "../i18n/format.js";

/** A confidence interval in parentheses, or "" if there is none. */
export function formatInterval(interval, format) {
  return interval === null ? "" : ` (${format(interval.low)} to ${format(interval.high)})`;
}

/** A match rate with its confidence interval and counts. */
export function matchRateCell({ compared, matched, share: { value, interval } }) {
  if (compared === 0) return "–";
  return [
    `${formatPercent(value)} `,
    element(
      "span",
      { class: "interval" },
      `${formatInterval(interval, formatPercent).trim()} ${matched} of ${compared}`,
    ),
  ];
}

/** An error rate with its confidence interval. */
export function errorRateCell({ value, interval }) {
  if (value === null) return "–";
  return [formatRate(value), element("span", { class: "interval" }, formatInterval(interval, formatRate).trim())];
}

/** Adds "better" or "worse" if the baseline is outside the confidence interval. */
export function withTrend(text, { interval }, baseline, isLowBetter) {
  if (interval === null || baseline === null) return text;
  const isAbove = interval.low > baseline;
  const isBelow = interval.high < baseline;
  if (!isAbove && !isBelow) return text;
  const isBetter = isBelow === isLowBetter;
  return [text, " ", element("span", { class: isBetter ? "better" : "worse" }, isBetter ? "better" : "worse")];
}
