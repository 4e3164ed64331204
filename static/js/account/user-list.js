import { byId, element } from "../dom.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { roleName } from "../people/roles.js";
import { actionsHeader } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { resetButton } from "./reset-link.js";

/** Lists all of the server's accounts, for admins. `loginMethods` is the response of `GET /login`. */
export async function showUsers(api, admin, loginMethods) {
  const rows = (await api.get("/users")).map(({ id, name, role, created_at: since }) => [
    element("bdi", {}, name),
    roleName(role),
    formatDate(since),
    loginMethods.password && id !== admin.id && resetButton(api, `/users/${id}`, name),
  ]);
  const headers = [t("login.name"), t("people.role"), t("people.since"), actionsHeader()];
  byId("users").replaceChildren(table(t("account.list"), headers, rows, [3]));
  byId("all-accounts").hidden = false;
}
