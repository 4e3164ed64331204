import { byId } from "../dom.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";

/** The form for changing your password, or an explanation of why you have none. */
export class PasswordForm {
  #api;
  #notice;

  constructor(api, notice, user) {
    this.#api = api;
    this.#notice = notice;
    const changed = new Notice(byId("password-changed"));
    const [current, password, repeated] = ["current-password", "new-password", "repeated-password"].map(byId);
    byId("password-form").elements.username.value = user.name;
    const form = new Form(byId("password-form"), {
      check: () => (password.value === repeated.value ? null : ["repeated", "The passwords are not the same."]),
      async submit() {
        changed.clear();
        await api.put("/password", { current_password: current.value, password: password.value });
        form.clear();
        changed.show(
          "good",
          "Password changed. You are logged out everywhere else. API tokens stay valid: revoke any you do not know.",
        );
      },
    });
  }

  async load() {
    try {
      const [{ password: isAllowed }, { is_set: isSet }] = await Promise.all([
        this.#api.get("/login"),
        this.#api.get("/password"),
      ]);
      byId("password-form").hidden = !isSet || !isAllowed;
      byId("password-state").hidden = isSet && isAllowed;
      byId("password-state").textContent = isAllowed
        ? "You have no password here: you log in through the provider below, and change your password there."
        : "Passwords are switched off here: everybody logs in through the provider.";
      byId("password").hidden = false;
    } catch (error) {
      this.#notice.show("bad", error.message, [{ label: "Try again", onClick: () => this.load() }]);
    }
  }
}
