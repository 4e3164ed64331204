// A model's accuracy on held-out and suggested tasks, by language and by speaker.

import { actionButton, element, focusLabelled, stack } from "../dom.js";
import { formatCount, formatPercent } from "../i18n/format.js";
import { locale } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { errorRateCell, formatInterval } from "../quality/rate-cells.js";
import { table } from "../ui/table.js";

const POINTS = { minimumFractionDigits: 1, maximumFractionDigits: 1, signDisplay: "exceptZero" };
const ROWS_AT_FIRST = 8;

/** Shows whether people agree with the model because they saw its draft. */
export function holdoutPart({ holdout }, project) {
  const title = element("h3", {}, t("savings.holdout.title"));
  if (holdout === null) return stack(title, withoutHoldout(project));
  const { suggested, held_out: heldOut, difference } = holdout;
  const row = (name, cell, change) => [name, cell(suggested), cell(heldOut), differenceCell(change)];
  const rows = [
    [t("savings.labels"), ...[suggested, heldOut].map(({ accuracy }) => formatCount(accuracy.labels.compared)), ""],
    row(t("savings.holdout.matches"), (arm) => errorRateCell(arm.accuracy.labels.share), difference.accuracy),
    difference.word_error_rate &&
      row(
        t("quality.column.word-errors"),
        (arm) => errorRateCell(arm.accuracy.word_error_rate),
        difference.word_error_rate,
      ),
    difference.agreement.value !== null &&
      row(t("savings.holdout.agreement"), (arm) => errorRateCell(arm.agreement.share), difference.agreement),
  ];
  const headers = ["measure", "suggested", "held-out", "difference"].map((name) => t(`savings.holdout.${name}`));
  return stack(
    title,
    verdict(difference),
    table(t("savings.holdout.table"), headers, rows.filter(Boolean), [1, 2, 3]),
    element("p", { class: "hint" }, t("savings.holdout.hint", { share: formatPercent(holdout.share) })),
  );
}

function withoutHoldout(project) {
  const { prefill, holdout } = project.dispatch;
  if (prefill && holdout > 0) return element("p", {}, t("savings.holdout.too-few"));
  return element("p", {}, t(prefill ? "savings.holdout.off" : "savings.holdout.no-prefill"));
}

/** Rests on one measure, chosen beforehand, since one of several would differ by chance more often. */
function verdict({ accuracy, word_error_rate: wordErrorRate }) {
  const { value, interval } = wordErrorRate ?? accuracy;
  if (interval === null) return element("p", {}, t("savings.holdout.too-few"));
  // How much better the model looks to people who saw its draft.
  const [low, high] = wordErrorRate ? [-interval.high, -interval.low] : [interval.low, interval.high];
  const points = (difference) => formatCount(Number(Math.abs(100 * difference).toFixed(1)));
  if (high < 0) return element("p", {}, t("savings.holdout.stricter", { points: points(value) }));
  if (low <= 0) return element("p", {}, t("savings.holdout.unclear", { points: points(high) }));
  const warning = t("savings.holdout.biased", { points: points(value) });
  return element("div", { class: "notice warn" }, element("p", {}, warning));
}

function differenceCell({ value, interval }) {
  if (value === null) return "–";
  const format = (difference) => new Intl.NumberFormat(locale, POINTS).format(100 * difference);
  return [format(value), " ", element("span", { class: "interval" }, formatInterval(interval, format))];
}

/** @param {Set<string>} expanded the tables that show all their rows, which a refresh must not collapse */
export function groupTables({ languages, speakers }, expanded) {
  const parts = [groupTable("language", languages, expanded), groupTable("speaker", speakers, expanded)];
  return parts.some(Boolean) && element("div", { class: "savings-groups" }, parts);
}

function groupTable(kind, groups, expanded) {
  const { total, largest } = groups;
  if (total === 0) return null;
  const hasWords = largest.some(({ accuracy }) => accuracy.word_error_rate !== null);
  const title = t(`savings.by-${kind}`);
  const measure = t(hasWords ? "quality.column.word-errors" : "savings.accuracy");
  const rows = largest.map(({ name, accuracy: { labels, word_error_rate: wordErrorRate } }) => [
    element("bdi", {}, name),
    formatCount(labels.compared),
    errorRateCell(hasWords ? (wordErrorRate ?? { value: null }) : labels.share),
  ]);
  const shown = expanded.has(kind) ? rows : rows.slice(0, ROWS_AT_FIRST);
  const expand = () => {
    const whole = groupTable(kind, groups, expanded.add(kind));
    part.replaceWith(whole);
    focusLabelled(whole, title);
  };
  const part = stack(
    element("h3", {}, title),
    table(title, [t(`savings.${kind}`), t("savings.labels"), measure], shown, [1, 2]),
    shown.length < total && element("p", { class: "hint" }, t("savings.largest", { shown: shown.length, total })),
    shown.length < rows.length && actionButton("button quiet small", t("savings.show-more"), expand),
  );
  return part;
}
