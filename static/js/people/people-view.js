import { byId, element, renderIfChanged } from "../dom.js";
import { Form } from "../ui/form.js";
import { formatDateTime } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { describeRole, roleName } from "./roles.js";
import { secretNotice } from "../ui/secret-notice.js";
import { AccountForm } from "./account-form.js";
import { MemberTable } from "./member-table.js";
import { table } from "../ui/table.js";

/** The People section: members, pending invitations and the invitation form. */
export class PeopleView {
  #api;
  #path;
  #members;
  #notice = new Notice(byId("member-notice"));

  constructor(session, path, project) {
    this.#api = session.api;
    this.#path = path;
    this.#members = new MemberTable(this.#api, path, () => this.load());
    new Form(byId("invitation-form"), { submit: () => this.#invite() });
    if (session.isAdmin) new AccountForm(this.#api, project, () => this.load());
  }

  /** Reloads the section. Returns false, which tells `Refresher` that no work is in progress. */
  async load() {
    const [people, { invitations }, { annotators }] = await Promise.all([
      this.#api.get(`${this.#path}/members`),
      this.#api.get(`${this.#path}/invitations`),
      this.#api.get(`${this.#path}/progress`),
    ]);
    // `governs` lists the roles that the current user may grant and revoke.
    renderIfChanged(byId("invitation-role"), people.governs, (roles) =>
      roles.map((role) => element("option", { value: role, selected: role === "annotator" }, describeRole(role))),
    );
    this.#members.show(people, new Map(annotators.map((annotator) => [annotator.id, annotator.annotations])));
    byId("invitations-card").hidden = invitations.length === 0;
    renderIfChanged(byId("invitations"), [invitations, people.governs], () =>
      table(
        ["Role", "Created by", "Created", "Expires", ""],
        invitations.map((invitation) => this.#invitation(invitation, people.governs.includes(invitation.role))),
      ),
    );
    return false;
  }

  #invitation(invitation, mayRevoke) {
    const when = (text) => element("span", { class: "nowrap" }, formatDateTime(text));
    return [
      roleName(invitation.role),
      invitation.created_by,
      when(invitation.created_at),
      when(invitation.expires_at),
      mayRevoke ? this.#revokeButton(invitation) : "",
    ];
  }

  #revokeButton(invitation) {
    const button = element("button", { class: "button small", type: "button" }, "Revoke");
    button.setAttribute("aria-label", `Revoke the invitation of ${formatDateTime(invitation.created_at)}`);
    button.addEventListener("click", async () => {
      button.disabled = true;
      try {
        await this.#api.delete(`${this.#path}/invitations/${invitation.id}`);
      } catch (error) {
        // A 404 means that the invitation has been used in the meantime.
        if (error.status !== 404) {
          button.disabled = false;
          return this.#notice.show("bad", error.message);
        }
      }
      await this.load();
      byId("invitations-title").focus();
    });
    return button;
  }

  async #invite() {
    const invitation = await this.#api.post(`${this.#path}/invitations`, {
      role: byId("invitation-role").value,
      hours: Number(byId("invitation-hours").value),
    });
    // The token goes in the URL fragment, which browsers never send, so it cannot end up in a log.
    const link = `${location.origin}/invitation#${invitation.token}`;
    byId("invitation").replaceChildren(
      secretNotice("Send this link to one person; it works once and is not shown again.", link),
    );
    await this.load();
  }
}
