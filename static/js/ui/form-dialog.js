import { actionButton, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "./dialog.js";
import { Form } from "./form.js";
import { FormDraft } from "./unsaved.js";

/** A form in a modal dialog. It asks before unsaved input is discarded, and reopens with its draft after a reload. */
export class FormDialog {
  /** @type {Form} */
  form;
  #dialog;

  /**
   * @param {HTMLDialogElement} dialog contains a form with its default values, and a `data-cancel` button
   * @param {object} options as for `Form`; the dialog closes when `submit` succeeds
   */
  constructor(dialog, { submit, ...options }) {
    this.#dialog = dialog;
    this.form = new Form(dialog.querySelector("form"), {
      ...options,
      draftName: dialog.id,
      submit: async () => {
        await submit(this.form);
        this.form.clear();
        dialog.close();
      },
    });
    dialog.querySelector("[data-cancel]").addEventListener("click", () => this.cancel());
    dialog.addEventListener("close", () => this.form.clear());
    if (this.form.draft.isChanged) this.open();
  }

  open() {
    this.#dialog.showModal();
  }

  /** Closes the dialog, unless the user wants to keep what they entered. Returns whether it closed. */
  async cancel() {
    if (await this.form.draft.confirmDiscard()) this.#dialog.close();
    return !this.#dialog.open;
  }
}

/**
 * Builds a form and opens it in a dialog, which closes once `submit` has succeeded.
 *
 * @param {object} options `check` and `fields` are passed on to `Form`
 * @param {string} options.title
 * @param {(Node | false)[]} options.content
 * @param {string} options.action the text of the submit button
 * @param {boolean} [options.isDestructive]
 * @param {string} [options.draftName] keeps what was entered under this name, and asks before it is discarded
 * @param {(form: HTMLFormElement) => T | Promise<T>} options.submit
 * @returns {Promise<T | null>} the result of `submit`, or null if the user cancelled
 * @template T
 */
export function openFormDialog({ title, content, action, isDestructive, draftName, submit, ...options }) {
  const cancel = actionButton("button quiet", t("common.cancel"), async () => {
    if (draft === null || (await draft.confirmDiscard())) dialog.close();
  });
  const confirm = element("button", { class: isDestructive ? "button danger" : "button primary" }, action);
  const buttons = flexRow(confirm, cancel);
  const form = element("form", { class: "stack", novalidate: true, autocomplete: "off" }, content, buttons);
  const dialog = openDialog(title, form);
  const draft = draftName === undefined ? null : new FormDraft(form, draftName);
  let result = null;
  new Form(form, {
    ...options,
    submit: async () => {
      result = await submit(form);
      draft?.markSaved();
      dialog.close();
    },
  });
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(result)));
}
