import { element } from "../dom.js";
import { openDialog } from "../ui/dialog.js";

/**
 * Opens a dialog that has room for a task screen.
 *
 * @param {string} title
 * @returns {{dialog: HTMLDialogElement, container: HTMLElement}}
 */
export function openTaskDialog(title) {
  const container = element("div", { class: "task-pane" });
  const dialog = openDialog(title, container);
  dialog.classList.add("task-dialog");
  return { dialog, container };
}
