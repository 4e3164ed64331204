import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { FormDialog } from "../ui/form-dialog.js";
import { secretNotice } from "../ui/secret-notice.js";
import { roleOptions } from "./roles.js";

// Omits characters that are easily confused.
const ALPHABET = "abcdefghijkmnpqrstuvwxyz23456789";
const PASSWORD_LENGTH = 16;

/** Sets up the dialog in which an admin creates an account, and shows the credentials to pass on. */
export function enableAccountForm({ api, project }, roles, reload) {
  const passwordInput = byId("person-password");

  async function create(form) {
    const account = { name: form.text("name"), password: passwordInput.value, role: form.text("role") };
    if (account.role !== "admin") account.projects = [project.id];
    const { name } = await api.post("/users", account);
    const link = location.origin + pageURL(project, account.role === "annotator" ? "annotate" : "progress");
    byId("secret").replaceChildren(credentialsNotice(link, name, account.password));
    passwordInput.defaultValue = generatePassword();
    await reload();
  }

  byId("person-role").append(...roleOptions([...roles, "admin"]));
  passwordInput.defaultValue = generatePassword();
  return new FormDialog(byId("account-dialog"), { submit: create });
}

/** This is the only time that the password is shown. */
function credentialsNotice(link, name, password) {
  const facts = [[t("people.link"), link], [t("login.name"), name], [t("login.password"), password]];
  const entries = facts.map(([term, value]) => [
    element("dt", {}, term),
    element("dd", {}, element("code", { class: "unbroken", tabindex: 0 }, element("bdi", {}, value))),
  ]);
  const text = facts.map((fact) => fact.join(": ")).join("\n");
  return secretNotice(t("people.account-created", { name }), text, element("dl", { class: "credentials" }, entries));
}

function generatePassword() {
  // 256 is a multiple of the alphabet's 32 characters, so there is no modulo bias.
  const bytes = crypto.getRandomValues(new Uint8Array(PASSWORD_LENGTH));
  return Array.from(bytes, (byte) => ALPHABET[byte % ALPHABET.length]).join("");
}
