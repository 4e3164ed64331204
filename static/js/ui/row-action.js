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
  const button = element("button", { class: "button quiet small action", type: "button", "aria-label": label }, text);
  return withAction(button, action);
}

/** Makes a button run an action. It ignores clicks until that has ended, and shows an error as a toast. */
export function withAction(button, action) {
  // Not `disabled`, which would keep a dialog from returning the focus to the button.
  button.addEventListener("click", async () => {
    if (button.ariaDisabled) return;
    button.ariaDisabled = "true";
    try {
      await action();
    } catch (error) {
      showToast(error.message);
    }
    button.ariaDisabled = null;
  });
  return button;
}

/** The header of a column of row actions. */
export function actionsHeader() {
  return element("span", { class: "visually-hidden" }, t("common.actions"));
}

/** Deletes a resource, unless it is gone already. */
export async function deleteIfPresent(api, path) {
  try {
    await api.delete(path);
  } catch (error) {
    if (error.status !== 404) throw error;
  }
}
