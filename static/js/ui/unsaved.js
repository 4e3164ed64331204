import { t } from "../i18n/messages.js";
import { confirmed } from "./confirm.js";
import { showToast } from "./toast.js";

const PREFIX = "quorum.draft.form.";

/** Makes the browser ask before the page is closed or left while `hasUnsavedWork` returns true. */
export function warnBeforeLeaving(hasUnsavedWork) {
  addEventListener("beforeunload", (event) => {
    if (hasUnsavedWork()) event.preventDefault();
  });
}

/** Asks whether to discard unsaved changes. */
export function confirmedDiscard() {
  return confirmed(t("unsaved.title"), [t("unsaved.text")], t("unsaved.discard"));
}

/**
 * Asks before a dialog or the page is closed while `hasUnsavedWork` returns true.
 * Returns the listener for the dialog's Cancel button.
 */
export function askBeforeClosing(dialog, hasUnsavedWork, confirm = confirmedDiscard) {
  const cancel = async () => {
    if (!hasUnsavedWork() || (await confirm())) dialog.close();
  };
  warnBeforeLeaving(() => dialog.open && hasUnsavedWork());
  dialog.addEventListener("cancel", (event) => {
    if (!hasUnsavedWork() || event.target !== dialog) return;
    event.preventDefault();
    cancel();
  });
  return cancel;
}

/**
 * Protects what was entered in a form. It keeps a draft in this tab, which survives a reload or an expired session, and
 * asks before the page or the form's dialog is closed. Passwords and files are never stored.
 */
export class FormDraft {
  #form;
  #key;
  #saved;

  /**
   * @param {HTMLFormElement} form filled with the saved values
   * @param {string} name identifies the draft on this page
   */
  constructor(form, name) {
    this.#form = form;
    this.#key = `${PREFIX}${location.pathname}#${name}`;
    this.#saved = this.#values();
    this.#restore();
    for (const event of ["input", "change"]) form.addEventListener(event, () => this.#store());
    const dialog = form.closest("dialog");
    if (dialog) askBeforeClosing(dialog, () => this.isChanged, () => this.confirmDiscard());
    else warnBeforeLeaving(() => this.isChanged);
  }

  get isChanged() {
    return this.#form.isConnected && JSON.stringify(this.#values()) !== JSON.stringify(this.#saved);
  }

  /** Call this after saving the form or filling it with new values. */
  markSaved() {
    this.#saved = this.#values();
    sessionStorage.removeItem(this.#key);
  }

  /** Asks whether to discard the changes, if there are any, and does so. Returns whether the form may close. */
  async confirmDiscard() {
    if (!this.isChanged) return true;
    if (!(await confirmedDiscard())) return false;
    this.#fill(this.#saved);
    this.markSaved();
    return true;
  }

  #inputs() {
    const ignored = "button, fieldset, output, [type='password'], [type='file'], [data-secret], [data-transient] *";
    return [...this.#form.elements].filter((input) => input.name && !input.matches(ignored));
  }

  #values() {
    return Object.fromEntries(this.#inputs().map((input) => [keyOf(input), input[stateOf(input)]]));
  }

  /** Stores only the edited fields, so that a restored draft does not revert other people's changes to the rest. */
  #store() {
    const changes = Object.entries(this.#values()).filter(([key, value]) => value !== this.#saved[key]);
    if (changes.length === 0) sessionStorage.removeItem(this.#key);
    else sessionStorage.setItem(this.#key, JSON.stringify(Object.fromEntries(changes)));
  }

  #restore() {
    const draft = sessionStorage.getItem(this.#key);
    if (draft === null) return;
    this.#fill(JSON.parse(draft));
    if (this.isChanged) showToast(t("unsaved.restored"));
  }

  #fill(values) {
    for (const input of this.#inputs().filter((each) => keyOf(each) in values)) {
      input[stateOf(input)] = values[keyOf(input)];
      input.dispatchEvent(new Event("change", { bubbles: true }));
    }
  }
}

const isToggle = (input) => input.type === "checkbox" || input.type === "radio";
const stateOf = (input) => (isToggle(input) ? "checked" : "value");
const keyOf = (input) => (isToggle(input) ? `${input.name}=${input.value}` : input.name);
