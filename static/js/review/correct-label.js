import { AnswerInput } from "../answers/input.js";
import { actionButton, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindKey } from "../keys/keys.js";
import { Player } from "../player/player.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";
import { showToast } from "../ui/toast.js";
import { askBeforeClosing } from "../ui/unsaved.js";
import { Reasons } from "./reasons.js";
import { playable } from "./task-facts.js";

/**
 * Lets an expert correct a settled task's label in a dialog.
 *
 * @param {object} task an item of `GET /projects/:project/tasks`
 * @param {{onUndo?: () => void}} [options] with `onUndo`, the toast offers to undo the correction
 * @returns {Promise<boolean>} whether the label was changed
 */
export function correctLabel(api, project, task, { onUndo } = {}) {
  const [replaces, reasons, values] = [task.consensus.label, new Reasons(project), { task: String(task.number) }];
  const texts = { title: t("review.correct.title", values), hint: t("review.correct.hint"), action: t("review.correct.submit") };
  return askForLabel({ api, project }, task, { ...texts, reasons }, async (label) => {
    const { adjudication } = await api.post(`/tasks/${task.id}/corrections`, { label, replaces, ...reasons.value });
    const undo = onUndo && (() => api.delete(`/adjudications/${adjudication.id}`).then(onUndo));
    return () => showToast(t("review.correct.done", values), { undo });
  });
}

/**
 * Asks for a label in a dialog, and resolves to whether one was saved.
 *
 * @param {{api: any, project: any}} page
 * @param {any} task none if the label is for several
 * @param {{title: string, hint: string, action: string, reasons?: Reasons}} parts
 * @param {(label: string) => Promise<(() => void) | void>} save may return what to do once the dialog has closed
 */
export function askForLabel({ api, project }, task, { title, hint, action, reasons }, save) {
  const container = element("div");
  const back = actionButton("button", t("common.cancel"), () => cancel());
  const buttons = flexRow(element("button", { class: "button primary" }, action), back);
  const parts = [reasons?.element, element("p", { class: "hint" }, hint), buttons];
  const form = element("form", { class: "stack", novalidate: true }, parts);
  const dialog = openDialog(title, container, form);
  dialog.classList.add("correct-label");
  dialog.addEventListener("close", bindKey("submit", () => form.requestSubmit(), { within: dialog }));
  const player = task?.chunk.text === null ? addPlayer(api, task, dialog, container) : undefined;
  const input = new AnswerInput(project, { api, player, container, isLabel: true });
  input.show(task ?? { id: 0, chunk: { text: "", a: "", b: "", fields: {} } }, task?.consensus?.label ?? "");
  input.focus();
  const initial = input.draft;
  const cancel = askBeforeClosing(dialog, () => input.draft !== initial || reasons?.isEmpty === false);
  new Form(form, {
    check: () => (input.value === "" ? ["label", input.missingMessage] : null),
    async submit() {
      const report = await save(input.value);
      dialog.close("saved");
      report?.();
    },
  });
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue === "saved")));
}

/** The page's own player cannot be reached behind a modal dialog. */
export function addPlayer(api, task, dialog, before) {
  const [tape, controls] = [element("div"), element("div")];
  before.before(element("div", {}, tape, controls));
  const player = new Player(api, { tape, controls }, { compact: true, keys: false });
  player.load(playable(api, task));
  dialog.addEventListener("close", bindKey("play", () => player.toggle(), { within: dialog }));
  dialog.addEventListener("close", () => player.unload());
  return player;
}
