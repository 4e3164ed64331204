import { answerInput } from "../answers/input.js";
import { element } from "../dom.js";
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
  const replaces = task.consensus.label;
  const container = element("div");
  const reasons = new Reasons(project);
  const form = element(
    "form",
    { class: "stack", novalidate: true },
    reasons.element,
    element("p", { class: "hint" }, t("review.correct.hint")),
    element(
      "div",
      { class: "row" },
      element("button", { class: "button primary" }, t("review.correct.submit")),
      element("button", { class: "button", type: "button", on: { click: () => cancel() } }, t("common.cancel")),
    ),
  );
  const dialog = openDialog(t("review.correct.title", { task: String(task.id) }), container, form);
  dialog.classList.add("correct-label");
  dialog.addEventListener("close", bindKey("submit", () => form.requestSubmit(), { within: dialog }));
  const player = task.chunk.text === null ? addPlayer(api, task, dialog, container) : undefined;
  const input = answerInput(project, { api, player, container, isLabel: true });
  input.show(task, replaces);
  input.focus();
  const initial = input.draft;
  const cancel = askBeforeClosing(dialog, () => input.draft !== initial || !reasons.isEmpty);

  new Form(form, {
    check: () => (input.value === "" ? ["label", input.missingMessage] : null),
    async submit() {
      const draft = { label: input.value, replaces, ...reasons.value };
      const { adjudication } = await api.post(`/tasks/${task.id}/corrections`, draft);
      dialog.close("corrected");
      const undo = onUndo && (() => api.delete(`/adjudications/${adjudication.id}`).then(onUndo));
      showToast(t("review.correct.done", { task: String(task.id) }), { undo });
    },
  });
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue === "corrected")));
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
