import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";

/** A button that copies text. It also works over plain HTTP, where browsers disable the Clipboard API. */
export function copyButton(text) {
  const button = actionButton("button", t("common.copy"), async () => {
    const isCopied = navigator.clipboard
      ? await navigator.clipboard.writeText(text).then(() => true, () => false)
      : copyBySelection(text, button);
    button.textContent = isCopied ? t("common.copied") : t("common.copy-by-hand");
  });
  return button;
}

function copyBySelection(text, button) {
  const field = element("textarea", { class: "visually-hidden", "aria-hidden": "true" });
  field.value = text;
  button.after(field);
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  button.focus();
  return isCopied;
}
