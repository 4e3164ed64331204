import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openTaskDialog } from "../task-screen/task-dialog.js";
import { showToast } from "../ui/toast.js";
import { askBeforeClosing } from "../ui/unsaved.js";
import { DecisionScreen } from "./decision-screen.js";

/** @typedef {DecisionScreen["reasons"]} Reasons */

/**
 * Lets an expert correct a settled task's label in a dialog.
 *
 * @param {import("../api.js").API} api
 * @param {any} project
 * @param {any} task an item of `GET /projects/:project/tasks`
 * @param {{onUndo?: () => void}} options with `onUndo`, the toast offers to undo the correction
 * @returns {Promise<boolean>} whether the label was changed
 */
export function correctLabel(api, project, task, { onUndo } = {}) {
  const [replaces, values] = [task.consensus.label, { task: String(task.number) }];
  const title = t("review.correct.title", values);
  const parts = { title, hint: t("review.correct.hint"), action: t("review.correct.submit"), asksWhy: true };
  return askForLabel({ api, project }, task, parts, async (label, reasons) => {
    const { adjudication } = await api.post(`/tasks/${task.id}/corrections`, { label, replaces, ...reasons });
    const undo = onUndo && (() => api.delete(`/adjudications/${adjudication.id}`).then(onUndo));
    return () => showToast(t("review.correct.done", values), { undo });
  });
}

/**
 * Asks for a label in a dialog, and resolves to whether one was saved.
 *
 * @param {{api: any, project: any}} page
 * @param {any} task none if the label is for several
 * @param {{title: string, hint: string, action: string, asksWhy?: boolean}} parts
 * @param {(label: string, reasons: Reasons) => Promise<(() => void) | void>} save may return what to do once the dialog
 *   has closed
 * @returns {Promise<boolean>}
 */
export function askForLabel(page, task, { title, hint, action, asksWhy = false }, save) {
  const { dialog, container } = openTaskDialog(title);
  let isSaving = false;
  const submit = async () => {
    const label = screen.requireAnswer();
    if (label === "" || isSaving) return;
    isSaving = true;
    try {
      const report = await save(label, screen.reasons);
      dialog.close("saved");
      report?.();
    } catch (/** @type {any} */ error) {
      screen.actions.showProblem(error.message);
    }
    isSaving = false;
  };
  const screen = new DecisionScreen(page, container, {
    input: { showsVotes: Boolean(task?.annotations) },
    commands: [
      { id: "submit", action: "submit", look: "primary", label: action, run: submit },
      { id: "cancel", look: "quiet", label: t("common.cancel"), run: () => cancel() },
    ],
  });
  const cancel = askBeforeClosing(dialog, () => screen.draft !== null);
  screen.asksWhy = asksWhy;
  screen.show(task ?? null, { value: task?.consensus?.label, below: [element("p", { class: "hint" }, hint)] });
  dialog.addEventListener("close", () => screen.close());
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue === "saved")));
}
