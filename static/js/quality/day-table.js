import { formatCount, formatPercent, formatRate } from "../i18n/format.js";
import { withTrend } from "./rate-cells.js";
import { table } from "../ui/table.js";

const day = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeZone: "UTC" });

/** Each model's predictions by day, compared with its first day. */
export function dayTable(models, isText) {
  return table(
    ["Model", "Day", "Predictions", "Mean score", "Label shift", isText ? "Word error rate" : "Matches final label"],
    models.flatMap(({ model, days }) =>
      days.map((entry) => [
        model,
        day.format(new Date(entry.day)),
        formatCount(entry.predictions),
        entry.mean_score === null ? "–" : entry.mean_score.toFixed(3),
        entry.label_shift === null ? "–" : entry.label_shift.toFixed(2),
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
