import { providerButton, sameOriginURL } from "./account/provider.js";
import { byId } from "./dom.js";
import { openPublicPage } from "./frame/header.js";
import { t } from "./i18n/messages.js";
import { redirect } from "./readiness.js";
import { Form } from "./ui/form.js";

const api = openPublicPage(t("login.title"));
const form = new Form(byId("login"), {
  async submit() {
    await api.post("/session", { name: form.text("name"), password: byId("password").value });
    location.assign(destination().href);
  },
});
const provider = providerButton(byId("provider"), api, {
  request: () => ({ next: pathOf(destination()) }),
  onError: (error) => form.reject("", error.message),
});

redirectIfSetupNeeded();
showLoginMethods();

/** The page to return to after logging in. */
function destination() {
  const url = sameOriginURL(new URLSearchParams(location.search).get("next"));
  // Carry over an invitation token in the fragment, which stays in the browser.
  if (url.hash === "") url.hash = location.hash;
  return url;
}

function pathOf({ pathname, search, hash }) {
  return pathname + search + hash;
}

async function showLoginMethods() {
  const methods = await api.get("/login").catch(() => null);
  if (!methods) return;
  provider.show(methods.provider);
  for (const field of byId("login").querySelectorAll(".field")) field.hidden = !methods.password;
  for (const id of ["enter", "help"]) byId(id).hidden = !methods.password;
}

async function redirectIfSetupNeeded() {
  const { needed } = await api.get("/setup").catch(() => ({ needed: false }));
  if (needed) redirect("/setup");
}
