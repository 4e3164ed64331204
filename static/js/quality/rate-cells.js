import { element } from "../dom.js";
import { formatDecimal, formatPercent, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";

export function formatCoefficient(value) {
  return value === null ? "–" : formatDecimal(value, 2);
}

/** A confidence interval in parentheses, or "" if there is none. */
export function formatInterval(interval, format) {
  return interval === null ? "" : t("quality.interval", { low: format(interval.low), high: format(interval.high) });
}

/** A match rate with its confidence interval and counts. */
export function matchRateCell({ compared, matched, share: { value, interval } }) {
  if (compared === 0) return "–";
  const counts = t("quality.matched", { matched, compared });
  return withDetail(formatPercent(value), `${formatInterval(interval, formatPercent)} ${counts}`);
}

/** @type {(estimate: {value: number, interval: any}) => any[]} a share with its confidence interval */
export function shareCell({ value, interval }) {
  return withDetail(formatPercent(value), formatInterval(interval, formatPercent));
}

/** @type {(agreement: any) => any[]} how often a model agrees with people, beside a person's figure on the same tasks */
export function alikeCell({ judge, person }) {
  return withDetail(formatPercent(judge.value), t("quality.a-person", { value: formatPercent(person.value) }));
}

/** An error rate with its confidence interval. */
export function errorRateCell({ value, interval }) {
  return value === null ? "–" : withDetail(formatRate(value), formatInterval(interval, formatRate));
}

/** Adds "better" or "worse" if the baseline is outside the confidence interval. */
export function withTrend(text, { interval }, baseline, isLowBetter) {
  if (interval === null || baseline === null) return text;
  const isAbove = interval.low > baseline;
  const isBelow = interval.high < baseline;
  if (!isAbove && !isBelow) return text;
  const trend =
    isBelow === isLowBetter
      ? element("span", { class: "muted" }, t("quality.better"))
      : element("span", { class: "verdict warn" }, t("quality.worse"));
  return [text, " ", trend];
}

/** An item with a figure from 0 to 1, its interval on a gauge with a stroke at `mark`, a remark and an action. */
export function gaugeLine({ title, estimate: { value, interval }, format, mark, isLow, remark, action }) {
  const style = { "--at": value, "--low": interval?.low ?? value, "--high": interval?.high ?? value, "--mark": mark };
  const range = formatInterval(interval, format);
  return element("li", { class: isLow ? "low" : null }, [
    element("p", {}, title),
    element("b", { class: "number" }, value === null ? "–" : format(value)),
    element("span", range ? { class: "gauge", style, role: "img", title: range } : {}),
    element("p", {}, remark),
    action,
  ]);
}

function withDetail(text, detail) {
  return [text, " ", element("span", { class: "interval" }, detail)];
}
