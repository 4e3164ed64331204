import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";

/** The form for changing your password, or an explanation of why you have none. Its `load` takes `GET /login`. */
export function passwordForm(api, user) {
  const changed = new Notice(byId("password-changed"));
  const [current, password, repeated] = ["current-password", "new-password", "repeated-password"].map(byId);
  byId("password-form").elements.username.defaultValue = user.name;
  const form = new Form(byId("password-form"), {
    check: () => (password.value === repeated.value ? null : ["repeated", t("password.mismatch")]),
    async submit() {
      changed.clear();
      await api.put("/password", { current_password: current.value, password: password.value });
      form.clear();
      changed.show("good", t("password.changed"));
    },
  });
  async function load({ password: isAllowed }) {
    const { is_set: isSet } = await api.get("/password");
    byId("password-form").hidden = !isSet || !isAllowed;
    byId("password-state").hidden = isSet && isAllowed;
    byId("password-state").textContent = t(isAllowed ? "password.none" : "password.switched-off");
    byId("password").hidden = false;
  }
  return { load };
}
