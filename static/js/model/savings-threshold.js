// Recommends from which confidence on to accept a model's predictions.

import { element } from "../dom.js";
import { formatCount, formatDecimal, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { errorRateCell, formatInterval } from "../quality/rate-cells.js";
import { actionsHeader, rowAction } from "../ui/row-action.js";
import { table } from "../ui/table.js";

/** The sentence recommends the threshold for this limit, and the table offers the others. */
const DEFAULT_MAX_ERROR_RATE = 0.05;
const COLUMNS = ["limit", "confidence", "tasks", "errors", "error-rate"];

/**
 * @param {object | null} acceptance null for a sample
 * @param {((threshold: number) => Promise<void>) | null} accept null if the user may not accept
 */
export function thresholdPart(acceptance, accept) {
  if (acceptance === null) return null;
  const title = element("h3", {}, t("quality.accept.title"));
  const obstacle = obstacleOf(acceptance);
  if (obstacle) return element("div", { class: "stack" }, title, element("p", {}, obstacle));
  const { basis, labels, recommendations } = acceptance;
  // Of several limits that lead to the same threshold, the strictest says the most.
  const distinct = recommendations.filter((entry, index) => entry.threshold !== recommendations[index - 1]?.threshold);
  const best = distinct.findLast((entry) => entry.max_error_rate <= DEFAULT_MAX_ERROR_RATE);
  const headers = [...COLUMNS.map((name) => t(`savings.threshold.${name}`)), ...(accept ? [actionsHeader()] : [])];
  const source = element("p", {}, t(`savings.basis.${basis.replace("_", "-")}`, { labels }));
  return element(
    "div",
    { class: "stack" },
    title,
    element("p", {}, best ? recommendation(best) : noneWithin(DEFAULT_MAX_ERROR_RATE)),
    basis === "all" ? element("div", { class: "notice warn" }, source) : element("div", { class: "muted" }, source),
    table(t("savings.threshold.table"), headers, distinct.map((entry) => row(entry, best, accept)), [1, 2, 3, 4, 5]),
    element("p", { class: "hint" }, t("savings.threshold.hint")),
  );
}

function obstacleOf({ waiting, scored, basis, labels, min_labels: needed, recommendations }) {
  if (waiting === 0) return t("savings.threshold.none-waiting");
  if (scored === 0) return t("savings.threshold.no-scores");
  if (basis === null) return t("savings.threshold.too-few", { labels, needed });
  return recommendations.length === 0 ? noneWithin(0.2) : null;
}

function noneWithin(limit) {
  return t("savings.threshold.none", { limit: formatPercent(limit) });
}

function recommendation({ threshold, tasks, share, errors }) {
  return t("savings.threshold.recommended", {
    count: tasks,
    threshold: formatThreshold(threshold),
    share: formatPercent(share),
    errors: Math.round(errors.value),
    most: Math.ceil(errors.interval.high),
  });
}

function row(entry, best, accept) {
  const { value, interval } = entry.errors;
  const range = formatInterval({ low: Math.floor(interval.low), high: Math.ceil(interval.high) }, formatCount);
  return [
    formatPercent(entry.max_error_rate),
    formatThreshold(entry.threshold),
    `${formatCount(entry.tasks)} (${formatPercent(entry.share)})`,
    [formatCount(Math.round(value)), " ", element("span", { class: "interval" }, range)],
    errorRateCell(entry.error_rate),
    ...(accept ? [acceptButton(entry, entry === best, accept)] : []),
  ];
}

function acceptButton({ threshold }, isRecommended, accept) {
  const label = t("savings.threshold.accept", { threshold: formatThreshold(threshold) });
  const button = rowAction(t("quality.accept.submit"), label, () => accept(threshold));
  button.classList.toggle("quiet", !isRecommended);
  return button;
}

/** Thresholds have up to four decimal places. */
function formatThreshold(threshold) {
  return formatDecimal(threshold, Math.max(2, String(threshold).length - 2));
}
