import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount, formatDecimal } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";
import { verdict } from "../ui/status.js";
import { table } from "../ui/table.js";
import { errorRateCell, matchRateCell, withTrend } from "./rate-cells.js";

/** The columns after the name. One that is empty for everybody is left out. */
const COLUMNS = {
  answers: (person) => formatCount(person.answers),
  labels: (person) => matchRateCell(person.labels),
  "word-errors": (person) => (person.word_error_rate ? errorRateCell(person.word_error_rate) : "–"),
  recent: recentCell,
  experts: (person) => matchRateCell(person.experts),
  gold: (person) => matchRateCell(person.gold),
  seconds: (person) => (person.median_seconds === null ? "–" : formatDecimal(person.median_seconds, 1)),
};

/** @param {((annotator: object) => void) | null} onPause pauses or resumes somebody; null if the user may not */
export function reliabilityTable(project, annotators, onPause) {
  const columns = Object.entries(COLUMNS)
    .map(([name, cell]) => ({ name, cells: annotators.map(cell) }))
    .filter(({ cells }) => cells.some((cell) => cell !== "–"));
  return table(
    t("quality.people-table"),
    [t("quality.column.name"), ...columns.map(({ name }) => t(`quality.column.${name}`))],
    annotators.map((person, row) => [nameCell(project, person, onPause), ...columns.map(({ cells }) => cells[row])]),
    columns.map((_, index) => index + 1),
  );
}

/** The pause button is in the first column, so that it stays visible in a narrow window. */
function nameCell(project, person, onPause) {
  const { id, name, paused } = person;
  const [text, label] = paused === null
    ? [t("quality.pause"), t("quality.pause-name", { name })]
    : [t("quality.resume"), t("quality.resume-name", { name })];
  return element(
    "div",
    { class: "person nowrap" },
    element("a", { href: pageURL(project, "tasks", { annotator: id }), dir: "auto" }, name),
    paused !== null && verdict("warn", t(`quality.paused.${paused}`)),
    onPause && busyButton("button small", text, () => onPause(person), { "aria-label": label }),
  );
}

/** Whether the recent answers are significantly better or worse than all of them. */
function recentCell({ labels, word_error_rate: errorRate, recent }) {
  const [overall, now, isLowBetter] = errorRate
    ? [errorRate, recent.word_error_rate, true]
    : [labels.share, recent.labels.share, false];
  if (now.value === null || recent.labels.compared === labels.compared) return "–";
  return withTrend("", now, overall.value, isLowBetter) || t("quality.steady");
}
