// The account page: the user's language, password, linked identities and API tokens. Admins also see all users.

import { Identities } from "./account/identities.js";
import { passwordForm } from "./account/password-form.js";
import { TokenList } from "./account/token-list.js";
import { showUsers } from "./account/user-list.js";
import { byId } from "./dom.js";
import { languagePicker, setTitle } from "./frame/header.js";
import { Session } from "./frame/session.js";
import { formatDate } from "./i18n/format.js";
import { t } from "./i18n/messages.js";
import { showHeadline } from "./ui/headline.js";

const { api, user, isAdmin, notice } = await Session.open();
const views = [passwordForm(api, user), new Identities(api, notice), new TokenList(api)];
if (isAdmin) views.push({ load: (loginMethods) => showUsers(api, user, loginMethods) });

setTitle(t("account.title"));
showHeadline(
  byId("facts"),
  t("account.logged-in", { name: user.name }),
  t(isAdmin ? "account.joined-admin" : "account.joined", { date: formatDate(user.created_at, { dateStyle: "long" }) }),
);
byId("audit-link").hidden = !isAdmin;
byId("language").append(languagePicker());
await notice.loading(async () => {
  const loginMethods = await api.get("/login");
  await Promise.all(views.map((view) => view.load(loginMethods)));
});
byId("main").classList.remove("waiting");
