import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { historyEntry, undoButton } from "../review/history-entry.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { canUndo, describeResult, describeUnchanged, undoAction } from "./task-actions.js";

const TITLES = {
  discard: "adjudicate.discard",
  label: "tasks.action.label",
  more_votes: "adjudicate.ask-more",
  reopen: "tasks.action.reopen",
  replace_spelling: "spelling.title",
  serve_again: "tasks.action.serve-again",
};

/**
 * Lists the latest actions on tasks, so that one can be undone after its toast has gone.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {() => void} onChange
 */
export async function openActionsDialog(page, onChange) {
  /** @type {{actions: import("./task-actions.js").TaskAction[]}} */
  const { actions } = await page.api.get(`${page.path}/task-actions?limit=20`);
  const undo = (/** @type {typeof actions[0]} */ action) => {
    dialog.close();
    undoAction(page, action, onChange).catch((error) => page.notice.showError(error));
  };
  const entries = actions.map((action) =>
    historyEntry([element("b", {}, t(TITLES[action.action])), " · ", element("bdi", {}, action.expert)], {
      at: action.created_at,
      undone: action.state === "undone" ? t("review.undone") : undefined,
      results: [...describeResult(action), ...action.unchanged.map((each) => [describeUnchanged(each), " ", link(page, each)])],
      action: canUndo(action) && undoButton(() => undo(action)),
    }),
  );
  const dialog = openDialog(
    t("tasks.action.recent"),
    entries.length > 0 ? element("ol", { class: "decisions" }, entries) : element("p", {}, t("tasks.action.none")),
    closeButton(),
  );
}

/**
 * @param {{project: object}} page
 * @param {{count: number, tasks: number[]}} unchanged
 */
function link({ project }, { count, tasks }) {
  const text = count > tasks.length ? t("tasks.action.show-first", { number: tasks.length }) : t("tasks.action.show");
  return tasks.length > 0 && element("a", { href: pageURL(project, "tasks", { tasks: tasks.join(",") }) }, text);
}
