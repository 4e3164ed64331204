// Sending doubted labels to people, and bringing their corrections back. All problems about labels share one project.

import { element, flexRow, folded, tightStack } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { progressOf } from "../report/report-view.js";
import { field, select } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { busyButton } from "../ui/row-action.js";
import { resultURL } from "./context.js";
import { guessSplit, withSuffix } from "./file-names.js";

/**
 * @typedef {import("./context.js").Context} Context
 * @typedef {{open: number, settled: number}} Tasks the project's counts
 */

/** @type {(text: string) => HTMLElement} */
const note = (text) => element("p", {}, text);

/**
 * The offer to send the rows to people.
 *
 * @param {Context} context
 * @param {any} check
 * @param {string[]} others the names of the other problems whose rows go along
 */
export function offerToSend(context, check, others) {
  const count = check.outcome.doubted_rows;
  return {
    main: busyButton("button small", t("check.ask"), () => openProjectDialog(context, check)),
    status: note(others.length > 0 ? t("check.doubted.with", { count, names: formatList(others) }) : t("check.doubted.rows", { count })),
  };
}

/**
 * How far the project is, and what the download has of its labels.
 *
 * @param {Context} context
 * @param {any} check
 * @param {Tasks | null} tasks null if the project has been deleted
 */
export function projectProgress(context, check, tasks) {
  if (!tasks) return { status: note(t("check.project-deleted")) };
  const { corrected, state, outcome } = check;
  const isCorrecting = state === "correcting";
  const correct = () => context.api.post(`${context.path}/corrections`).then(context.onChange);
  /** @type {(page: string, text: string, look?: string) => HTMLElement} */
  const link = (page, text, look = "quiet") => element("a", { class: `button small ${look}`, href: pageURL({ id: check.project }, page) }, text);
  const main = [
    tasks.settled > 0 && !isCorrecting && busyButton("button small", t(corrected ? "check.correct-again" : "check.correct"), correct),
    tasks.open > 0 && [link("annotate", t("check.label"), ""), link("people", t("check.invite"))],
    link("progress", t("check.open-project")),
  ];
  const total = outcome.doubted_tasks;
  const status = tightStack(
    isCorrecting ? progressOf(t("check.correcting"), check.progress) : progressOf(t("check.settled", { settled: tasks.settled, total }), tasks.settled / total),
    state === "failed" && element("p", { class: "error", role: "alert" }, check.failure),
    corrected?.cleaned && note(describeCorrections(corrected)),
    corrected && !isCorrecting && uncleanedFiles(context, corrected),
  );
  return { main, status };
}

/** @param {{changed: number, cleaned: import("./plan.js").Cleaned}} corrected a correction can turn a row into a duplicate */
function describeCorrections({ changed, cleaned: { corrected: count = changed } }) {
  const kept = t("check.corrected.in-download", { count });
  return count < changed ? `${kept} ${t("check.corrected.removed", { count: changed - count })}` : kept;
}

/** @type {(context: Context, corrected: {files: string[], converted: string[], changed: number}) => HTMLElement} */
function uncleanedFiles(context, { files, converted, changed }) {
  const link = (/** @type {string} */ file) => {
    const name = withSuffix(file, "corrected");
    return element("a", { href: resultURL(context, file), download: name }, t("check.download", { name }));
  };
  return folded(
    t("check.corrected.not-cleaned"),
    note(t("check.corrected", { count: changed })),
    flexRow(files.map(link)),
    converted.length > 0 && element("p", { class: "hint" }, t("check.converted")),
  );
}

/** @type {(context: Context, check: any) => Promise<void>} */
async function openProjectDialog({ api, path, onChange }, { files, outcome }) {
  const main = files.find((/** @type {any} */ file) => guessSplit(file.name) === "train") ?? files[0];
  const value = t("check.project-name", { file: main.name }).replace(/[\u2066-\u2069]/g, "");
  const name = element("input", { name: "name", value, required: true, dir: "auto" });
  const policy = select("policy", [["1/1", t("check.just-me")], ["2/3", t("check.team")]], "1/1");
  const { doubted_rows: rows, doubted_tasks: tasks } = outcome;
  const size = [t("check.doubted.rows", { count: rows }), rows !== tasks && t("check.doubted.tasks", { count: tasks })];
  await openFormDialog({
    title: t("check.ask"),
    content: [
      note(size.filter(Boolean).join(" ")),
      note(t("check.ask.text")),
      field(t("check.ask.name"), name),
      field(t("check.ask.who"), policy),
    ],
    action: t("check.ask.submit"),
    submit: () => api.post(`${path}/project`, { name: name.value.trim(), policy: policy.value }),
  });
  await onChange();
}
