import { formatCount, formatDate, formatDecimal, formatPercent, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { table } from "../ui/table.js";
import { formatCoefficient, withTrend } from "./rate-cells.js";

/** Each model's predictions by day, compared with its first day. */
export function dayTable(models, isText) {
  const columns = ["day", "predictions", "mean-score", "label-shift", isText ? "word-errors" : "labels"];
  return table(
    t("quality.day-by-day"),
    [t("quality.model"), ...columns.map((name) => t(`quality.column.${name}`))],
    models.flatMap(({ model, days }) =>
      days.map((entry) => [
        modelTitle(model),
        formatDate(entry.day, { dateStyle: "medium", timeZone: "UTC" }),
        formatCount(entry.predictions),
        entry.mean_score === null ? "–" : formatDecimal(entry.mean_score, 3),
        formatCoefficient(entry.label_shift),
        isText ? errorRateCell(entry, days[0]) : accuracyCell(entry, days[0]),
      ]),
    ),
    [2, 3, 4, 5],
  );
}

function accuracyCell({ labels }, first) {
  if (labels.compared === 0) return "–";
  return withTrend(formatPercent(labels.share.value), labels.share, first.labels.share.value, false);
}

function errorRateCell({ word_error_rate: rate }, first) {
  if (rate.value === null) return "–";
  return withTrend(formatRate(rate.value), rate, first.word_error_rate.value, true);
}
