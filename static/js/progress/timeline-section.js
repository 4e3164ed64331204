import { dayNumber, formatDay } from "../charts/days.js";
import { timelineChart } from "../charts/timeline-chart.js";
import { element } from "../dom.js";
import { formatCount, formatDecimal } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { table } from "../ui/table.js";
import { sectionHeading } from "../ui/section.js";

const MAX_LISTED_DAYS = 180;

/** The chart with the forecast and the pace beside it, and the same numbers as a table. */
export function timelineSection(timeline) {
  const { line, bars, axis } = timelineChart(timeline);
  const { settled, open, contested } = timeline.tasks;
  const classes = ["timeline", open + contested > 0 && "has-future", 3 * settled < open + contested && "early"];
  return [
    sectionHeading("timeline", t("progress.over-time")),
    element(
      "div",
      { class: classes.filter(Boolean).join(" ") },
      line,
      bars,
      axis,
      finishCaption(timeline.finish),
      paceCaption(timeline),
    ),
    dayTable(timeline),
  ];
}

function finishCaption(finish) {
  if (finish === null) return null;
  const day = (date) => formatDay(dayNumber(date));
  const earliest = day(finish.earliest);
  const range =
    finish.latest === null
      ? t("progress.finish.open-range", { earliest })
      : finish.latest !== finish.earliest && t("progress.finish.range", { earliest, latest: day(finish.latest) });
  return caption("finish", t("progress.finish.expected", { day: day(finish.expected) }), range);
}

function paceCaption({ pace, previous_pace: previous }) {
  if (pace === null) return null;
  const format = (rate) => formatDecimal(rate, rate < 10 && !Number.isInteger(rate) ? 1 : 0);
  const before = previous !== null && t("progress.pace.previous", { pace: format(previous) });
  return caption("pace", t("progress.pace.current", { pace: format(pace) }), before);
}

function caption(name, text, detail) {
  return element("p", { class: `caption ${name}` }, element("b", {}, text), " ", detail);
}

function dayTable({ days }) {
  let total = 0;
  const rows = days.map(({ date, settled }) => [date, settled, (total += settled)]).slice(-MAX_LISTED_DAYS).reverse();
  return element(
    "details",
    { class: "dense" },
    element("summary", { class: "muted" }, t("progress.as-table")),
    table(
      t("progress.settled-per-day"),
      [t("progress.day"), t("state.settled"), t("progress.total")],
      rows.map(([date, settled, sum]) => [formatDay(dayNumber(date)), formatCount(settled), formatCount(sum)]),
      [1, 2],
    ),
  );
}
