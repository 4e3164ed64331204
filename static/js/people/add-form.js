import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { FormDialog } from "../ui/form-dialog.js";
import { showToast } from "../ui/toast.js";
import { roleOptions } from "./roles.js";

/** Sets up the dialog that adds somebody who already has an account, and suggests names while the user types. */
export function enableAddForm({ api, path, session }, roles, reload) {
  let latestRequest;

  async function suggest() {
    const request = api.get(`${path}/member-candidates?${new URLSearchParams({ q: byId("member-name").value })}`);
    latestRequest = request;
    // The form also works without suggestions.
    const { names } = await request.catch(() => ({ names: [] }));
    if (request !== latestRequest) return;
    byId("candidates").replaceChildren(...names.map((value) => element("option", { value })));
  }

  async function add(form) {
    const { id, name } = await api.post(`${path}/members`, { name: form.text("name"), role: form.text("role") });
    const undo = () => api.delete(`${path}/members/${id}`).then(reload);
    showToast(t("people.added", { name }), { undo });
    await reload();
  }

  byId("add-text").textContent = t(session.isAdmin ? "people.add-anybody" : "people.add-known");
  byId("member-role").append(...roleOptions(roles));
  for (const event of ["focus", "input"]) byId("member-name").addEventListener(event, suggest);
  return new FormDialog(byId("add-dialog"), { submit: add });
}
