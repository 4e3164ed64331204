import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "./dialog.js";

/**
 * Asks the user to confirm an irreversible action. Cancel has the focus, and Escape also cancels.
 *
 * @param {string} title the question
 * @param {(string | Node)[]} paragraphs the consequences
 * @param {string} confirmLabel the text of the confirm button, which names the action
 * @returns {Promise<boolean>}
 */
export function confirmed(title, paragraphs, confirmLabel) {
  const dialog = openDialog(
    title,
    paragraphs.map((paragraph) => element("p", {}, paragraph)),
    element(
      "form",
      { class: "row", method: "dialog" },
      element("button", { class: "button danger", value: "yes" }, confirmLabel),
      element("button", { class: "button", autofocus: true }, t("common.cancel")),
    ),
  );
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue === "yes")));
}
