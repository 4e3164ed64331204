// The opening sentence and the main figures of a model's savings.

import { element } from "../dom.js";
import { formatDecimal, formatDuration, formatMoney, formatPercent, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { formatInterval } from "../quality/rate-cells.js";

/** @param {string} [currency] unknown once the model is disconnected */
export function summary({ cost_per_task: cost, time }, currency) {
  const { value, interval } = time.saved;
  let outcome = "unknown";
  if (interval !== null) outcome = interval.low > 0 ? "saves" : interval.high < 0 ? "slows" : "unclear";
  const values = { time: formatDuration(Math.abs(value ?? 0)) };
  if (!cost || !currency) return element("h2", {}, t(`savings.free.${outcome}`, values));
  return element("h2", {}, t(`savings.priced.${outcome}`, { ...values, cost: formatMoney(cost, currency) }));
}

export function figures({ drafts, time, accuracy, holdout, is_representative: isRepresentative }) {
  const hasWords = drafts.words !== null;
  const work = [timeFigure(time), savedFigure(time), editsFigure(drafts)];
  return [
    element("dl", { class: "figures" }, work, accuracyFigure(accuracy, isRepresentative, holdout, hasWords)),
    time.basis !== "holdout" && time.saved.value !== null && element("p", { class: "hint" }, t("savings.not-random")),
  ];
}

function figure(title, value, ...details) {
  const lines = details.filter(Boolean).map((detail) => element("dd", {}, detail));
  return element("div", {}, element("dt", {}, title), element("dd", {}, element("b", {}, value ?? "–")), lines);
}

function timeFigure({ with_draft: drafted, without_draft: undrafted, is_per_audio_second: isAudio }) {
  const duration = ({ seconds }) => (seconds === null ? "–" : formatDuration(seconds));
  const pace = ({ pace: { value } }) => (value === null ? "–" : formatDecimal(value, 1));
  return figure(
    t("savings.time"),
    duration(drafted),
    t("savings.time-without", { time: duration(undrafted) }),
    isAudio && t("savings.pace", { with: pace(drafted), without: pace(undrafted) }),
  );
}

function savedFigure({ saved_in_total: { value, interval }, with_draft: drafted, without_draft: undrafted }) {
  return figure(
    t("savings.saved"),
    interval && formatDuration(value),
    formatInterval(interval, formatDuration),
    t("savings.timed", { with: drafted.answers, without: undrafted.answers }),
  );
}

function editsFigure({ shown, kept, words }) {
  if (shown === 0) return figure(t("savings.drafts-changed"), null, t("savings.none-shown"));
  const unchanged = t("savings.kept", { kept, shown });
  if (!words?.total) return figure(t("savings.drafts-changed"), formatPercent(1 - kept / shown), unchanged);
  const changed = words.replaced + words.deleted + words.inserted;
  return figure(t("savings.words-changed"), formatRate(changed / words.total), t("savings.edits", words), unchanged);
}

/** Labels that were made from drafts flatter the model, so without a sample the held-out tasks stand beside them. */
function accuracyFigure(accuracy, isRepresentative, holdout, hasWords) {
  const measure = (of) => (hasWords ? of.word_error_rate : of.labels.share) ?? { value: null, interval: null };
  const { value, interval } = measure(accuracy);
  const heldOut = holdout && measure(holdout.held_out.accuracy);
  const range = heldOut?.interval && formatInterval(heldOut.interval, formatRate);
  return figure(
    t(hasWords ? "quality.column.word-errors" : "savings.accuracy"),
    value === null ? null : formatRate(value),
    formatInterval(interval, formatRate),
    t("savings.compared", { labels: accuracy.labels.compared }),
    t(isRepresentative ? "savings.representative" : "savings.not-representative"),
    !isRepresentative && range && t("savings.held-out-rate", { rate: formatRate(heldOut.value), range }),
  );
}
