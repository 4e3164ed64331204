import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { showToast } from "./toast.js";

/**
 * A quiet button that acts on one row of a table. It is disabled while it works, and shows an error as a toast.
 *
 * @param {string} text
 * @param {string} label also names the row, for screen readers
 * @param {() => Promise<unknown> | void} action
 */
export function rowAction(text, label, action) {
  return busyButton("button quiet small", text, action, { "aria-label": label });
}

/** Like `actionButton`, but it ignores clicks until its action has ended, and shows an error as a toast. */
export function busyButton(className, content, action, attributes = {}) {
  return withAction(element("button", { class: className, type: "button", ...attributes }, content), action);
}

/** Makes an existing button behave like a `busyButton`. */
export function withAction(button, action, onError = (/** @type {any} */ error) => showToast(error.message)) {
  // Not `disabled`, which would keep a dialog from returning the focus to the button.
  button.addEventListener("click", async () => {
    if (button.ariaDisabled) return;
    button.ariaDisabled = "true";
    try {
      await action();
    } catch (error) {
      onError(error);
    }
    button.ariaDisabled = null;
  });
  return button;
}

/** The header of a column of row actions. */
export function actionsHeader() {
  return element("span", { class: "visually-hidden" }, t("common.actions"));
}
