// Esc in any modal dialog. Browsers let a page refuse it only once in a row, so the page handles the key itself.

import { isComposing } from "../keys/key-names.js";
import { confirmedDiscard } from "./unsaved.js";

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Control */

/** Controls that hold no work: a query, a single choice, or a setting that is saved at once. */
const HOLDS_NO_WORK = "[type='search'], [type='radio'], [data-query] *, :not(form *, [aria-invalid='true'])";

/**
 * The controls that were edited since their dialog opened.
 *
 * @type {WeakMap<HTMLDialogElement, Set<Control>>}
 */
const edits = new WeakMap();

/** Makes Esc ask before it closes a dialog in which something was entered. A `cancel` listener can ask instead. */
export function guardDialogs() {
  document.addEventListener("input", ({ target }) => {
    const control = /** @type {Control} */ (target);
    const dialog = control.closest("dialog");
    if (dialog) edits.set(dialog, (edits.get(dialog) ?? new Set()).add(control));
  });
  document.addEventListener("close", ({ target }) => edits.delete(/** @type {HTMLDialogElement} */ (target)), true);
  // After the bindings of `keys.js`, with which Esc first leaves a task's text field.
  addEventListener("keydown", press);
}

/** @param {KeyboardEvent} event */
async function press(event) {
  if (event.key !== "Escape" || event.defaultPrevented || isComposing(event)) return;
  const dialog = [...document.querySelectorAll("dialog")].filter(({ open }) => open).pop();
  if (!dialog || dialog.querySelector(":popover-open")) return;
  event.preventDefault();
  if (event.repeat || !dialog.dispatchEvent(new Event("cancel", { cancelable: true }))) return;
  if (![...(edits.get(dialog) ?? [])].some(holdsWork) || (await confirmedDiscard())) dialog.close();
}

/** @param {Control} control */
function holdsWork(control) {
  if (!control.isConnected || control.matches(HOLDS_NO_WORK)) return false;
  if (control instanceof HTMLSelectElement) {
    return control.selectedIndex !== Math.max([...control.options].findIndex((option) => option.defaultSelected), 0);
  }
  if (control instanceof HTMLInputElement && control.type === "checkbox") {
    return control.checked !== control.defaultChecked;
  }
  return control.value !== "" && control.value !== control.defaultValue;
}
