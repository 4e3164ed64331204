// The account page: the user's password, linked identities and API tokens. Admins also see all users.

import { Identities } from "./account/identities.js";
import { PasswordForm } from "./account/password-form.js";
import { byId, element } from "./dom.js";
import { Form } from "./ui/form.js";
import { formatDateTime } from "./i18n/format.js";
import { Notice } from "./ui/notice.js";
import { table } from "./ui/table.js";
import { secretNotice } from "./ui/secret-notice.js";
import { Session } from "./frame/session.js";

const SCOPES = ["read", "annotate", "manage"];

const { api, user, isAdmin } = await Session.open();
const notice = new Notice(byId("notice"));
byId("facts").textContent = `${user.name}${isAdmin ? " (admin)" : ""} · joined ${formatDateTime(user.created_at)}`;
byId("audit-link").hidden = !isAdmin;

const form = new Form(byId("token-form"), {
  check: () => (chosenScopes().length > 0 ? null : ["scopes", "Choose what the token may do."]),
  async submit() {
    const created = await api.post("/tokens", {
      name: form.text("name"),
      scopes: chosenScopes(),
      days: Number(byId("token-days").value),
      project: byId("token-project").value === "" ? null : Number(byId("token-project").value),
    });
    byId("made").replaceChildren(
      secretNotice("Store this token securely. It will not be shown again.", created.token),
    );
    form.clear();
    await load();
  },
});
const projects = new Map();
await new PasswordForm(api, notice, user).load();
await new Identities(api, notice).load();
await load();
if (isAdmin) await loadUsers();

async function loadUsers() {
  try {
    const users = await api.get("/users");
    byId("users").replaceChildren(
      table(
        ["Name", "Role", "Since"],
        users.map((account) => [account.name, account.role, formatDateTime(account.created_at)]),
      ),
    );
    byId("users-card").hidden = false;
  } catch (error) {
    notice.show("bad", error.message, [{ label: "Try again", onClick: loadUsers }]);
  }
}

/** Fills the project selector, once. Until it is filled, a new token could only be for all projects. */
async function loadProjects() {
  if (projects.size > 0) return;
  for (const project of (await api.get("/projects")).projects) projects.set(project.id, project.name);
  byId("token-project").append(
    ...[...projects].map(([id, name]) => element("option", { value: String(id) }, `${name} only`)),
  );
}

function chosenScopes() {
  return SCOPES.filter((scope) => byId("token-form").elements[scope].checked);
}

async function load() {
  try {
    await loadProjects();
    byId("token-form").hidden = false;
    const { tokens } = await api.get("/tokens");
    byId("tokens").replaceChildren(
      tokens.length === 0
        ? element("p", { class: "muted" }, "None.")
        : table(["Name", "Scopes", "Project", "Created", "Expires", ""], tokens.map(row)),
    );
    notice.clear();
  } catch (error) {
    notice.show("bad", error.message, [{ label: "Try again", onClick: load }]);
  }
}

function row(token) {
  const revoke = element("button", { class: "button small", type: "button" }, "Revoke");
  revoke.setAttribute("aria-label", `Revoke ${token.name}`);
  revoke.addEventListener("click", async () => {
    revoke.disabled = true;
    try {
      await api.delete(`/tokens/${token.id}`);
    } catch (error) {
      // A 404 means that it was already revoked elsewhere.
      if (error.status !== 404) {
        revoke.disabled = false;
        return notice.show("bad", error.message);
      }
    }
    await load();
    byId("tokens-title").focus();
  });
  const isExpired = Date.parse(token.expires_at) <= api.now;
  const nowrap = (text) => element("span", { class: "nowrap" }, text);
  return [
    token.name,
    token.scopes.join(", "),
    token.project === null ? "all projects" : (projects.get(token.project) ?? `project ${token.project}`),
    nowrap(formatDateTime(token.created_at)),
    nowrap(isExpired ? "expired" : formatDateTime(token.expires_at)),
    revoke,
  ];
}
