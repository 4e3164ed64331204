// The page behind a reset link, on which somebody chooses a new password.

import { byId } from "./dom.js";
import { openPublicPage } from "./frame/header.js";
import { t } from "./i18n/messages.js";
import { redirect } from "./readiness.js";
import { Form } from "./ui/form.js";
import { Notice } from "./ui/notice.js";

const api = openPublicPage(t("reset.title"));
const notice = new Notice(byId("notice"));
const token = location.hash.slice(1);
const inputs = byId("reset").elements;

// Opening another link in this tab changes only the fragment, as does the skip link.
addEventListener("hashchange", () => {
  if (location.hash !== "#main") location.reload();
});
new Form(byId("reset"), {
  check: () => (inputs.password.value === inputs.repeated.value ? null : ["repeated", t("password.mismatch")]),
  async submit() {
    await api.post("/reset-link/password", { token, password: inputs.password.value });
    redirect("/");
  },
});
await notice.loading(async () => {
  const { name } = await api.post("/reset-link", { token });
  inputs.username.value = name;
  byId("account").textContent = t("reset.account", { name });
  byId("reset").hidden = false;
  inputs.password.focus();
});
