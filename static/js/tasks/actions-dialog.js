import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { undoButton } from "../review/history-entry.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { canUndo, describeResult, describeUnchanged, undoAction } from "./task-actions.js";

const TITLES = {
  discard: "adjudicate.discard",
  label: "tasks.action.label",
  more_votes: "adjudicate.ask-more",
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
    element(
      "li",
      { class: action.state === "undone" ? "undone" : null },
      element("p", {}, element("b", {}, t(TITLES[action.action]))),
      describeResult(action).map((sentence) => element("p", {}, sentence)),
      action.unchanged.map((unchanged) => element("p", {}, describeUnchanged(unchanged), " ", link(page, unchanged))),
      element(
        "p",
        { class: "row note muted" },
        element("bdi", {}, action.expert),
        element("time", { datetime: action.created_at }, formatDateTime(action.created_at)),
      ),
      canUndo(action) && undoButton(() => undo(action)),
    ),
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
