// The first-run page, which creates the admin account with the server's setup token.

import { byId } from "./dom.js";
import { openPublicPage } from "./frame/header.js";
import { t } from "./i18n/messages.js";
import { redirect } from "./readiness.js";
import { Form } from "./ui/form.js";

const api = openPublicPage(t("setup.title"));
const token = new URLSearchParams(location.search).get("token") ?? "";
byId("token").value = token;
byId("token-field").hidden = token !== "";

const form = new Form(byId("setup"), {
  async submit() {
    try {
      await api.post("/setup", {
        token: byId("token").value.trim(),
        name: form.text("name"),
        password: byId("password").value,
      });
    } catch (error) {
      if (error.status === 403) byId("token-field").hidden = false;
      throw error;
    }
    location.assign("/new");
  },
});

redirectIfSetUp();

async function redirectIfSetUp() {
  const { needed } = await api.get("/setup").catch(() => ({ needed: true }));
  if (!needed) redirect("/login");
}
