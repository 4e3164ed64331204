import { actionButton, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";
import { rowAction } from "../ui/row-action.js";
import { secretNotice } from "../ui/secret-notice.js";

/**
 * The button that creates a link with which somebody else chooses a new password.
 *
 * @param {string} path the API path of the member or user
 */
export function resetButton(api, path, name) {
  return rowAction(t("reset.action"), t("reset.action-for", { name }), () => openResetDialog(api, path, name));
}

function openResetDialog(api, path, name) {
  const result = element("div", { class: "notice-area", "aria-live": "polite" });
  const create = element("button", { class: "button primary" }, t("people.create-link"));
  const close = actionButton("button", t("common.close"), () => dialog.close());
  const form = element("form", { class: "stack" }, result, flexRow(create, close));
  const dialog = openDialog(t("reset.action-for", { name }), element("p", {}, t("reset.explanation", { name })), form);
  new Form(form, {
    async submit() {
      const { token } = await api.post(`${path}/reset-link`);
      // Browsers never send the fragment, so the token cannot end up in a log.
      result.replaceChildren(secretNotice(t("reset.send", { name }), `${location.origin}/password-reset#${token}`));
      create.hidden = true;
      result.querySelector("button").focus();
    },
  });
}
