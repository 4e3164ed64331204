// A reading that rests on guesses: one assembled example, and the questions that only the user can answer.

import { element, flexRow, stack } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";
import { said } from "../ui/said.js";
import { table } from "../ui/table.js";
import { shownPath } from "./file-names.js";
import { usesOfColumns, withUses } from "./roles.js";

/**
 * @typedef {import("../report/checks.js").Report} Report
 * @typedef {import("../report/reading.js").Doubt} Doubt
 * @typedef {import("../report/reading.js").Cell} Cell
 */

const MAX_NAMES = 4;
const MAX_CELLS = { line: 3, table: 8 };

/**
 * @param {import("./context.js").Context} context
 * @param {any} check
 * @param {Report} report
 * @param {Cell[]} example
 */
export function doubtsView({ run }, { settings }, report, example) {
  const uses = usesOfColumns(report);
  /** @type {(text: string, column: string, use: string) => HTMLElement} */
  const answer = (text, column, use) =>
    busyButton("button small", text, () => run(withUses(settings, uses, new Map([[column, use]]))));
  const item = (/** @type {Doubt} */ doubt) => {
    const use = { input: "input", target: "label" }[doubt.topic];
    const answers = use ? doubt.columns.map((name) => answer(t(`check.answer.${use}`, { name }), name, use)) : [];
    return element("li", {}, question(doubt), answers.length > 0 && flexRow(answers));
  };
  const rows = ["input", "target"].flatMap((role) => example.filter((cell) => cell.role === role).slice(0, MAX_CELLS.table))
    .map(({ role, column, text }) => [t(`check.role.${role}`), element("bdi", {}, column), said(text)]);
  const headers = [t("reading.used-as"), t("reading.column"), t("check.example.value")];
  return [
    rows.length > 0 && stack(element("h2", {}, t("check.example.title")), table(t("check.example.title"), headers, rows)),
    element(
      "section",
      { class: "stack", "aria-label": t("check.doubts") },
      element("h2", {}, t("check.doubts")),
      element("ol", { class: "questions" }, report.doubts?.map(item)),
    ),
  ];
}

/** @param {Doubt} doubt the report's own sentence exists only in English, and names options of the command line */
function question({ topic, question: text, files, columns }) {
  const key = `check.doubt.${topic}`;
  if (!hasMessage(key)) return element("p", { lang: "en", dir: "ltr" }, text);
  const paths = [...new Set(files)].map(shownPath);
  const [first, second] = topic === "join" ? paths : columns;
  return element("p", {}, t(key, { files: nameList(paths), columns: nameList(columns), first, second }));
}

/** @param {string[]} names */
function nameList(names) {
  const rest = names.length - MAX_NAMES;
  return formatList(rest > 1 ? [...names.slice(0, MAX_NAMES), t("check.more", { total: formatCount(rest) })] : names);
}

/** @param {Cell[]} example shown in one line, as `"The strap broke." → negative` */
export function exampleLine(example) {
  const [input, target] = ["input", "target"].map((role) => {
    const cells = example.filter((cell) => cell.role === role);
    const shown = cells.slice(0, MAX_CELLS.line).map(({ column, text }) => (cells.length > 1 ? `${column}: ${text}` : text));
    return shown.length > 0 && said([...shown, ...(cells.length > shown.length ? ["…"] : [])].join(", "));
  });
  const arrow = input && target && ` ${document.dir === "rtl" ? "←" : "→"} `;
  return (input || target) && element("p", { class: "example-line" }, element("b", {}, t("check.example")), " ", input, arrow, target);
}
