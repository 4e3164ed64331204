import { byId, element, renderIfChanged } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { FormDialog } from "../ui/form-dialog.js";
import { actionsHeader, busyButton, rowAction } from "../ui/row-action.js";
import { secretNotice } from "../ui/secret-notice.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { roleName, roleOptions } from "./roles.js";

const HEADERS = ["people.for", "people.role", "people.invited-by", "people.created", "people.expires"];

const TEAM_LINK = { role: "annotator", uses: 20, hours: 7 * 24 };

/** A button that creates a link for a whole team, and shows it in `target`. */
export function teamLinkButton(page, target) {
  return busyButton("button small", t("progress.team-link"), () => createLink(page, TEAM_LINK, target));
}

async function createLink({ api, path }, request, target) {
  const { name, token } = await api.post(`${path}/invitations`, request);
  const message = t(request.uses ? "join.send-link" : name === null ? "people.send-link" : "people.send-link-to", { name });
  // Browsers never send the fragment, so the token cannot end up in a log.
  target.replaceChildren(secretNotice(message, `${location.origin}/invitation#${token}`));
  target.scrollIntoView({ block: "nearest" });
}

/** Sets up the dialog that creates an invitation link. */
export function enableInvitationForm(page, roles, reload) {
  async function invite(form) {
    const [uses, hours] = [form.number("uses"), form.number("hours")];
    const request = uses > 1 ? { role: "annotator", uses } : { name: form.text("name"), role: form.text("role") };
    await createLink(page, { ...request, hours }, byId("secret"));
    await reload();
  }

  byId("invitation-role").append(...roleOptions(roles));
  const startsForTeam = location.hash === "#team";
  // As the default, it does not count as something that the user has entered.
  if (startsForTeam) byId("invitation-uses").defaultValue = TEAM_LINK.uses;
  const dialog = new FormDialog(byId("invite-dialog"), { submit: invite });
  const showFields = () => {
    const isForTeam = byId("invitation-uses").valueAsNumber > 1;
    for (const id of ["invitation-name", "invitation-role"]) byId(id).closest(".field").hidden = isForTeam;
  };
  for (const event of ["input", "focusin"]) byId("invite-dialog").addEventListener(event, showFields);
  byId("invite").addEventListener("click", () => dialog.open());
  if (startsForTeam) {
    history.replaceState(null, "", location.pathname);
    showFields();
    dialog.open();
  }
  return dialog;
}

/** The invitations that nobody has accepted yet. */
export class InvitationTable {
  #api;
  #path;
  #reload;

  constructor({ api, path }, reload) {
    this.#api = api;
    this.#path = `${path}/invitations`;
    this.#reload = reload;
  }

  /** @param {string[]} roles those that the user may grant and revoke */
  show(invitations, roles) {
    byId("invitations-section").hidden = invitations.length === 0;
    renderIfChanged(byId("invitations"), [invitations, roles], () => {
      const rows = invitations.map((invitation) => this.#row(invitation, roles.includes(invitation.role)));
      return table(t("people.invitation-list"), [...HEADERS.map((key) => t(key)), actionsHeader()], rows, [5]);
    });
  }

  #row({ id, name, role, uses_left: count, created_by: inviter, created_at: createdAt, expires_at: expiresAt }, mayRevoke) {
    const time = formatDateTime(createdAt);
    const unnamed = count ? t("join.uses-left", { count }) : t("people.unnamed");
    const label = name === null ? t("people.revoke-from", { time }) : t("people.revoke-for", { name });
    return [
      name === null ? element("span", { class: "muted" }, unnamed) : element("bdi", {}, name),
      roleName(role),
      element("bdi", {}, inviter),
      time,
      formatDateTime(expiresAt),
      mayRevoke && rowAction(t("people.revoke"), label, () => this.#revoke(id)),
    ];
  }

  async #revoke(id) {
    await this.#api.deleteIfPresent(`${this.#path}/${id}`);
    showToast(t("people.revoked"));
    await this.#reload();
    byId("invite").focus();
  }
}
