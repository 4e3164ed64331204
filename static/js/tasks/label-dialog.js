import { answerInput } from "../answers/input.js";
import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindKey } from "../keys/keys.js";
import { addPlayer } from "../review/correct-label.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";
import { askBeforeClosing } from "../ui/unsaved.js";

/** Stands in for the content when the label is for several tasks. */
const NO_TASK = { id: 0, chunk: { text: "", a: "", b: "", fields: {} } };

/**
 * Asks for the label of one or more tasks.
 *
 * @param {{api: any, project: any}} page
 * @param {import("./action-buttons.js").Target} target
 * @param {(label: string) => Promise<unknown>} send
 * @returns {Promise<unknown>} settles when the dialog has closed
 */
export function askForLabel({ api, project }, { count, row }, send) {
  const container = element("div");
  const form = element(
    "form",
    { class: "stack", novalidate: true },
    element("p", { class: "hint" }, t("tasks.action.label-hint")),
    element(
      "div",
      { class: "row" },
      element("button", { class: "button primary" }, t("tasks.action.label")),
      element("button", { class: "button", type: "button", on: { click: () => cancel() } }, t("common.cancel")),
    ),
  );
  const dialog = openDialog(t("tasks.action.label-title", { count }), container, form);
  dialog.classList.add("correct-label");
  dialog.addEventListener("close", bindKey("submit", () => form.requestSubmit(), { within: dialog }));
  const player = row?.chunk.text === null ? addPlayer(api, row, dialog, container) : undefined;
  const input = answerInput(project, { api, player, container, isLabel: true });
  input.show(row ?? NO_TASK, row?.consensus?.label ?? "");
  input.focus();
  const initial = input.draft;
  const cancel = askBeforeClosing(dialog, () => input.draft !== initial);

  new Form(form, {
    check: () => (input.value === "" ? ["label", input.missingMessage] : null),
    async submit() {
      await send(input.value);
      dialog.close();
    },
  });
  return new Promise((resolve) => dialog.addEventListener("close", resolve));
}
