import { byId, element } from "../dom.js";
import { Form } from "../ui/form.js";
import { describeRole } from "./roles.js";
import { copyButton } from "../ui/copy-button.js";

// Omits characters that are easily confused.
const ALPHABET = "abcdefghijkmnpqrstuvwxyz23456789";
const PASSWORD_LENGTH = 16;
const ROLES = ["annotator", "reviewer", "manager", "owner", "viewer"];

/** Lets an admin create an account, and shows the credentials to pass on. */
export class AccountForm {
  #api;
  #form;
  #project;
  #onCreate;

  constructor(api, project, onCreate) {
    this.#api = api;
    this.#project = project;
    this.#onCreate = onCreate;
    this.#form = new Form(byId("person-form"), { submit: () => this.#add() });
    byId("account-card").hidden = false;
    byId("person-role").replaceChildren(
      ...ROLES.map((role) => element("option", { value: role }, describeRole(role))),
      element("option", { value: "admin" }, "Admin: runs the whole service"),
    );
    byId("person-password").value = generatePassword();
  }

  async #add() {
    const role = byId("person-role").value;
    const account = { name: this.#form.text("name"), password: byId("person-password").value, role };
    if (role !== "admin") account.projects = [this.#project.id];
    const user = await this.#api.post("/users", account);
    this.#show(user, role, account.password);
    this.#form.clear();
    byId("person-password").value = generatePassword();
    await this.#onCreate();
  }

  /** Shows the credentials. This is the only time that the password is shown. */
  #show(user, role, password) {
    const link = `${location.origin}/${role === "annotator" ? "annotate" : "projects"}/${this.#project.id}`;
    const text = `${link}\nName: ${user.name}\nPassword: ${password}`;
    byId("invitation").replaceChildren(
      element(
        "div",
        { class: "notice good" },
        element(
          "div",
          { class: "stack tight" },
          element("p", {}, `Account created. Send this to ${user.name}; the password is not shown again.`),
          element(
            "dl",
            { class: "credentials" },
            element("dt", {}, "Link"), element("dd", {}, element("a", { href: link }, link)),
            element("dt", {}, "Name"), element("dd", {}, user.name),
            element("dt", {}, "Password"), element("dd", {}, element("code", {}, password)),
          ),
        ),
        copyButton(text),
      ),
    );
  }
}

function generatePassword() {
  // 256 is a multiple of the alphabet's 32 characters, so there is no modulo bias.
  const bytes = crypto.getRandomValues(new Uint8Array(PASSWORD_LENGTH));
  return Array.from(bytes, (byte) => ALPHABET[byte % ALPHABET.length]).join("");
}
