import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";
import { FormDraft } from "../ui/unsaved.js";

/**
 * Opens a form in a dialog, which closes once `submit` has succeeded.
 *
 * @param {object} options `check` and `fields` are passed on to `Form`
 * @param {string} options.title
 * @param {(Node | false)[]} options.content
 * @param {string} options.action the text of the submit button
 * @param {boolean} [options.isDestructive]
 * @param {string} [options.draftName] keeps what was entered under this name, and asks before it is discarded
 * @param {(inputs: HTMLFormControlsCollection) => Promise<T>} options.submit
 * @returns {Promise<T | null>} the result of `submit`, or null if the user cancelled
 * @template T
 */
export function openFormDialog({ title, content, action, isDestructive, draftName, submit, ...options }) {
  const cancel = element("button", { class: "button", type: "button" }, t("common.cancel"));
  const confirm = element("button", { class: isDestructive ? "button danger" : "button primary" }, action);
  const buttons = element("div", { class: "row" }, confirm, cancel);
  const form = element("form", { class: "stack", novalidate: true }, content, buttons);
  const dialog = openDialog(title, form);
  const draft = draftName === undefined ? null : new FormDraft(form, draftName);
  let result = null;
  new Form(form, {
    ...options,
    submit: async () => {
      result = await submit(form.elements);
      draft?.markSaved();
      dialog.close();
    },
  });
  cancel.addEventListener("click", async () => {
    if (draft === null || (await draft.confirmDiscard())) dialog.close();
  });
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(result)));
}
