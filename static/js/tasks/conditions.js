import { formatDate, formatDateTime, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";

export const COMPARISONS = ["equals", "contains", "min", "max"];

/** @type {(people: {id: number, name: string}[], id: number | string) => string} */
export function personName(people, id) {
  return people.find((each) => String(each.id) === String(id))?.name ?? t("tasks.somebody");
}

/**
 * The conditions of a filter that have no picker, in words, each with the change of the address that removes it.
 *
 * @type {(filter: Record<string, any> & {columns?: any[]}, people: any[]) => {text: string, removal: object}[]}
 */
export function furtherConditions({ columns = [], ...filter }, people) {
  // The pages filter by whole days, and the API by any time.
  const time = (/** @type {string} */ value, offset = 0) =>
    new Date(value).setHours(0, 0, 0, 0) === Date.parse(value) ? formatDate(Date.parse(value) + offset) : formatDateTime(value);
  /** @type {Record<string, (value: any) => string>} */
  const texts = {
    group: (value) => t("tasks.chip.group", { value }),
    min_agreement: (value) => t("tasks.chip.min-agreement", { value: formatPercent(value / 100) }),
    max_agreement: (value) => t("tasks.chip.max-agreement", { value: formatPercent(value / 100) }),
    since: (value) => t("tasks.chip.since", { value: time(value) }),
    before: (value) => t("tasks.chip.until", { value: time(value, -1) }),
    flagged: (isFlagged) => t(isFlagged ? "tasks.flagged" : "tasks.not-flagged"),
    skipped: (isSkipped) => t(isSkipped ? "tasks.skipped" : "tasks.not-skipped"),
    omits_marks: (omits) => t(omits ? "tasks.omits-marks" : "tasks.omits-no-marks"),
    differs_from_model: (value) => t("tasks.chip.differs-from-model", { value: modelTitle(value) }),
    differs_from_annotator: (id) => t("tasks.chip.differs-from-annotator", { value: personName(people, id) }),
    sample: (isSampled) => t(isSampled ? "tasks.in-sample" : "tasks.not-in-sample"),
    counted_for_model: (value) => t("tasks.chip.counted-for-model", { value: modelTitle(value) }),
    tasks: (ids) => t("tasks.chip.tasks", { count: ids.length }),
  };
  const own = Object.keys(texts).filter((key) => key in filter)
    .map((key) => ({ text: texts[key](filter[key]), removal: { [key === "before" ? "until" : key]: "" } }));
  return own.concat(columns.flatMap((column) => COMPARISONS.filter((each) => each in column).map((comparison) => ({
    text: t(`tasks.chip.${comparison}`, { name: column.name, value: String(column[comparison]) }),
    removal: { columns: columns.length > 1 ? JSON.stringify(columns.filter((other) => other !== column)) : "" },
  }))));
}
