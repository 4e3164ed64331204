// The warning that rows would change their split, which makes scores on two exports incomparable.

import { actionButton, element } from "../dom.js";
import { gistOf } from "../fields/values.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { actOnTasks } from "../tasks/task-actions.js";
import { numberedLink } from "../tasks/task-numbers.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { busyButton } from "../ui/row-action.js";
import { excerpt, said } from "../ui/said.js";
import { table } from "../ui/table.js";

/** @typedef {import("./row-preview.js").Comparison} Comparison */

const MAX_NAMED_MOVES = 2;

/**
 * @param {import("./state.js").ProjectPage} page
 * @param {Comparison} comparison one in which rows move
 * @param {() => Promise<unknown>} restore brings back the options of the earlier version
 * @param {() => Promise<unknown>} onDiscard also called when discarding is undone
 */
export function movesNotice(page, comparison, restore, onDiscard) {
  const { version: name, moved: count, moves, cause, copies } = comparison;
  const title = t("splits.moved", { count, name });
  const sentences = [t(`splits.cause.${cause}`, { name }), t("splits.moves", { moves: formatList(describeMoves(moves)), name })];
  const see = actionButton("text-button", t("splits.see-rows"), () => showMovedRows(page.project, title, comparison));
  const discard = () => actOnTasks(page, { action: "discard", tasks: copies }, onDiscard);
  return element(
    "div",
    { class: "notice warn" },
    element("p", {}, element("b", {}, title), element("br"), sentences.join(" "), " ", see),
    cause === "settings" && busyButton("button small", t("splits.restore", { name }), restore),
    copies.length > 0 && busyButton("button small", t("repair.discard-copies", { count: copies.length }), discard),
  );
}

/** @param {Comparison["moves"]} moves if they are many, only what leaves test or validation is named */
function describeMoves(moves) {
  if (moves.length <= MAX_NAMED_MOVES) {
    return moves.map(({ old_split: from, new_split: to, examples }) =>
      t("splits.move", { number: examples, from: t(`split.${from}`), to: t(`split.${to}`) }));
  }
  return ["test", "validation"].flatMap((from) => {
    const number = moves.reduce((sum, move) => sum + (move.old_split === from ? move.examples : 0), 0);
    return number > 0 ? [t("splits.move-out", { number, from: t(`split.${from}`) })] : [];
  });
}

/** @type {(project: any, title: string, comparison: Comparison) => void} */
function showMovedRows(project, title, { version, moved, moved_tasks: tasks }) {
  const rows = tasks.map(({ task, number, chunk, old_split: from, new_split: to }) => [
    numberedLink(project, { id: task, number }),
    said(excerpt(gistOf(project.form, chunk) ?? "")),
    t(`split.${from}`),
    t(`split.${to}`),
  ]);
  const headers = [t("tasks.column.id"), t("tasks.column.text"), t("splits.before", { name: version }), t("splits.after")];
  const rest = tasks.length < moved && element("p", { class: "hint" }, t("diff.first", { number: tasks.length }));
  openDialog(title, table(title, headers, rows), rest, closeButton()).classList.add("version-dialog");
}
