// A judge's figure for each value of an imported column.

import { axisFor, rangeChart } from "../../charts/range-chart.js";
import { element } from "../../dom.js";
import { pageURL } from "../../frame/project-nav.js";
import { formatCount } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { table } from "../../ui/table.js";
import { outstandingSlice, sliceHeading } from "./headings.js";

/** @typedef {import("./subject.js").Subject} Subject */

/** @type {(project: any, subject: Subject, figures: any, column: string, picker: HTMLElement | null) => HTMLElement} */
export function sliceSection(project, subject, figures, column, picker) {
  /** @type {any[]} */
  const slices = figures.slices.map((/** @type {any} */ slice) => ({ ...slice, figure: subject.figureOf(slice) }));
  slices.sort((a, b) => (a.figure.corrected.value ?? Infinity) - (b.figure.corrected.value ?? Infinity) || b.tasks - a.tasks);
  const axis = axisFor(slices.map(({ figure }) => figure), subject.limits);
  const outstanding = outstandingSlice(subject, figures);
  const rows = slices.map(({ value, tasks, labeled, figure }) => {
    const href = pageURL(project, "tasks", { columns: JSON.stringify([{ name: column, equals: value }]) });
    return [
      value ? element("a", { href }, element("bdi", {}, value)) : t("judge.slice.empty"),
      formatCount(tasks),
      rangeChart(figure, axis),
      figures.basis === null ? "–" : correctedText(subject, figure.corrected, labeled, outstanding !== null && value === outstanding.value),
      figure.judge === null ? "–" : subject.format(figure.judge),
    ];
  });
  const chartHeader = element("span", { class: "visually-hidden" }, t("judge.slice.range"));
  const figureHeader = t(`judge.column.${subject.wording}`, { name: subject.name });
  const headers = [element("bdi", {}, column), t("takeover.column.tasks"), chartHeader, figureHeader, t("judge.column.judge")];
  const heading = element("div", { class: "row heading" }, element("h2", {}, sliceHeading(subject, figures, column)), picker);
  return element("section", { class: "stack tight slices", id: "slices" }, heading, table(t("judge.slice.table", { column }), headers, rows, [1, 4]));
}

/** @type {(subject: Subject, estimate: import("./subject.js").Estimate, labeled: number, standsOut: boolean) => HTMLElement} */
function correctedText(subject, { value, interval }, labeled, standsOut) {
  if (value === null) return element("span", { class: "caption nowrap" }, t("judge.slice.labeled", { labeled }));
  const range = interval !== null && interval.low < interval.high &&
    t("judge.slice.between", { low: subject.format(interval.low), high: subject.format(interval.high) });
  const figure = element(standsOut ? "strong" : "b", {}, subject.format(value));
  return element("span", { class: "nowrap" }, figure, " ", element("span", { class: "caption" }, range));
}
