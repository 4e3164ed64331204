// The page behind an invitation link: joins a project as the current user, or with a new account.

import { ProviderButton } from "./account/provider.js";
import { API } from "./api.js";
import { byId } from "./dom.js";
import { languagePicker, setTitle, showHeader } from "./frame/header.js";
import { clearLeftovers } from "./frame/leftovers.js";
import { formatDateTime } from "./i18n/format.js";
import { t } from "./i18n/messages.js";
import { joinedURL } from "./people/join-requests.js";
import { roleName } from "./people/roles.js";
import { Form } from "./ui/form.js";
import { Notice } from "./ui/notice.js";

setTitle(t("invitation.title"));
showHeader(languagePicker());

const api = new API();
const notice = new Notice(byId("notice"));
const token = location.hash.slice(1);

const form = new Form(byId("new-account"), {
  async submit() {
    const { project } = await api.post("/invitation/account", {
      token,
      name: form.text("name"),
      password: byId("password").value,
    });
    location.assign(await joinedURL(api, project));
  },
});

const provider = new ProviderButton(byId("provider"), api, {
  request: () => ({ invitation: token, name: form.text("name") }),
  onError: (error) => form.reject(error.field ?? "", error.message),
});

// The token goes in the URL fragment, which browsers never send to a server.
byId("login-link").href = `/login?next=${encodeURIComponent("/invitation")}#${token}`;
byId("join").addEventListener("click", join);
byId("other").addEventListener("click", async () => {
  clearLeftovers();
  await api.delete("/session").catch(() => {});
  location.reload();
});
await start();

async function start() {
  notice.clear();
  let invitation, user, loginMethods;
  try {
    [invitation, user, loginMethods] = await Promise.all([
      api.post("/invitation", { token }), currentUser(), api.get("/login"),
    ]);
  } catch (error) {
    return notice.showError(error, start);
  }
  const { name, project, role, expires_at: expiry } = invitation;
  const greeting = name === null ? "invitation.greeting" : "invitation.greeting-by-name";
  byId("title").textContent = t(greeting, { name, project });
  byId("offer").textContent = t("invitation.offer", { role: roleName(role), expiry: formatDateTime(expiry) });
  if (invitation.needs_approval) byId("offer").textContent = t("join.offer");
  byId("offer").hidden = false;
  byId("name").value = name ?? "";
  byId("as-member").hidden = user === null;
  byId("new-account").hidden = user !== null;
  byId("password").closest(".field").hidden = !loginMethods.password;
  byId("create").hidden = !loginMethods.password;
  byId("by-provider").hidden = loginMethods.provider === null;
  provider.show(loginMethods.provider);
  if (user) byId("join").textContent = t("invitation.join-as", { name: user.name });
  else byId(name === null ? "name" : "password").focus();
}

/** The logged-in user, or null. */
async function currentUser() {
  try {
    return (await api.get("/session")).user;
  } catch (error) {
    if (error.status === 401) return null;
    throw error;
  }
}

async function join() {
  notice.clear();
  byId("join").disabled = true;
  try {
    location.assign(await joinedURL(api, (await api.post("/invitation/membership", { token })).project));
  } catch (error) {
    byId("join").disabled = false;
    notice.showError(error);
  }
}
