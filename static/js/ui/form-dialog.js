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
    const formElement = dialog.querySelector("form");
    const draft = new FormDraft(formElement, dialog.id);
    this.#dialog = dialog;
    this.form = new Form(formElement, {
      ...options,
      submit: async () => {
        await submit(this.form);
        this.form.clear();
        draft.markSaved();
        dialog.close();
      },
    });
    dialog.querySelector("[data-cancel]").addEventListener("click", async () => {
      if (await draft.confirmDiscard()) dialog.close();
    });
    dialog.addEventListener("close", () => this.form.clear());
    if (draft.isChanged) this.open();
  }

  open() {
    this.#dialog.showModal();
  }
}
