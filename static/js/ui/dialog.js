import { element, stack, uniqueID } from "../dom.js";
import { t } from "../i18n/messages.js";

/** Opens a modal dialog with a heading. It removes itself from the page when it closes. */
export function openDialog(title, ...content) {
  const id = uniqueID("dialog-title");
  const dialog = element(
    "dialog",
    { "aria-labelledby": id, on: { close: () => dialog.remove() } },
    stack(element("h2", { id }, title), content),
  );
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

export function closeButton() {
  return element("form", { class: "row", method: "dialog" }, element("button", { class: "button" }, t("common.close")));
}
