// The page behind an invitation link: joins a project as the current user, or with a new account.

import { providerButton } from "./account/provider.js";
import { nullOn } from "./api.js";
import { byId } from "./dom.js";
import { openPublicPage } from "./frame/header.js";
import { clearLeftovers } from "./frame/leftovers.js";
import { formatDateTime } from "./i18n/format.js";
import { t } from "./i18n/messages.js";
import { joinedURL } from "./people/join-requests.js";
import { roleName } from "./people/roles.js";
import { Form } from "./ui/form.js";
import { Notice } from "./ui/notice.js";
import { withAction } from "./ui/row-action.js";

const api = openPublicPage(t("invitation.title"));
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

const provider = providerButton(byId("provider"), api, {
  request: () => ({ invitation: token, name: form.text("name") }),
  onError: (error) => form.reject(error.field ?? "", error.message),
});

// The token goes in the URL fragment, which browsers never send to a server.
byId("login-link").href = `/login?next=${encodeURIComponent("/invitation")}#${token}`;
withAction(byId("join"), join, (error) => notice.showError(error));
byId("other").addEventListener("click", async () => {
  clearLeftovers();
  await api.delete("/session").catch(() => {});
  location.reload();
});
await notice.loading(start);

async function start() {
  const [invitation, user, loginMethods] = await Promise.all([
    api.post("/invitation", { token }), api.get("/session").then(({ user }) => user, nullOn(401)), api.get("/login"),
  ]);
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

async function join() {
  notice.clear();
  location.assign(await joinedURL(api, (await api.post("/invitation/membership", { token })).project));
}
