import { dayNumber, formatDay } from "../charts/days.js";
import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { formatDuration } from "./concerns-section.js";
import { sectionHeading } from "./section.js";

/** A table of each person's answers per day. The latest day comes first, so that a narrow screen shows it. */
export function peopleSection(project, { days, people, people_count: peopleCount }) {
  const best = Math.max(1, ...people.flatMap((person) => person.by_day));
  const header = (text, name = "end") => element("th", { scope: "col", class: name }, text);
  const head = element(
    "tr",
    {},
    header(t("progress.people.name"), null),
    header(t("progress.total")),
    days.map((date) => header(formatDay(dayNumber(date), { weekday: "short" }))).reverse(),
    header(t("progress.people.agreement")),
    header(t("progress.people.time")),
  );
  const body = people.map((person) => row(project, person, best));
  return [
    sectionHeading("people-by-day", t("progress.people.title")),
    element(
      "div",
      { class: "table-frame dense", role: "group", "aria-label": t("progress.people.table"), tabindex: 0 },
      element("table", { class: "table by-day" }, element("thead", {}, head), element("tbody", {}, body)),
    ),
    element(
      "p",
      { class: "hint" },
      t("progress.people.hint"),
      peopleCount > people.length && [" ", t("progress.people.more", { shown: people.length, total: peopleCount })],
    ),
  ];
}

function row(project, { id, name, answers, by_day: byDay, agreement, median_seconds: seconds, concerns }, best) {
  const cell = (text) => element("td", { class: "end nowrap" }, text);
  const day = (count) =>
    count === 0
      ? element("td", { class: "end muted" }, "–")
      : element("td", { class: "end worked", style: { "--share": count / best } }, formatCount(count));
  const link = element("a", { href: pageURL(project, "tasks", { annotator: id }), dir: "auto" }, name);
  const mark = element("span", { class: "verdict warn", role: "img", "aria-label": t("progress.people.marked") });
  return element(
    "tr",
    {},
    element("th", { scope: "row", class: "nowrap" }, link, " ", concerns.length > 0 && mark),
    cell(formatCount(answers)),
    byDay.map(day).reverse(),
    cell(agreement.compared > 0 ? formatPercent(agreement.share.value) : "–"),
    cell(seconds === null ? "–" : formatDuration(seconds)),
  );
}
