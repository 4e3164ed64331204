import { resetButton } from "../account/reset-link.js";
import { byId, element, focusLabelled, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount, formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { actionsHeader, rowAction } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { warnBeforeLeaving } from "../ui/unsaved.js";
import { roleName } from "./roles.js";

/** The project's members, with controls for those whose role the user may change. */
export class MemberTable {
  #page;
  #reload;
  #container = byId("members");
  /** The number of answers by user id, or null until it is loaded. */
  #answers = null;
  /** False in a large team, where the server only counts for those who answered most recently. */
  #hasAllCounts = true;

  /** @param {() => Promise<void>} reload called after changing a role or removing a member */
  constructor(page, reload) {
    this.#page = page;
    this.#reload = reload;
    warnBeforeLeaving(() => this.#container.querySelector("select + button:not([hidden])") !== null);
  }

  /** `governs` lists the roles that the user may grant and revoke. */
  show({ members, governs }, allowsPasswords) {
    const headers = [t("login.name"), t("people.role"), t("people.answers"), t("people.since"), actionsHeader()];
    byId("members-section").hidden = members.length === 0;
    renderIfChanged(this.#container, [members, governs], () => {
      const rows = members.map((member) => this.#row(member, governs, allowsPasswords));
      return table(t("people.member-list"), headers, rows, [2, 4]);
    });
    this.#showAnswerCounts();
  }

  /** Loads apart from the members, so that the table does not wait for it. */
  async loadAnswerCounts() {
    const { people, people_count: count } = await this.#page.api.get(`${this.#page.path}/activity?days=1`);
    this.#answers = new Map(people.map(({ id, answers }) => [id, answers]));
    this.#hasAllCounts = people.length === count;
    this.#showAnswerCounts();
  }

  /** Updates the cells in place, because a re-render would reset a role that is being selected. */
  #showAnswerCounts() {
    if (this.#answers === null) return;
    for (const cell of this.#container.querySelectorAll("[data-member]")) {
      const annotator = Number(cell.dataset.member);
      if (!this.#hasAllCounts && !this.#answers.has(annotator)) continue;
      const href = pageURL(this.#page.project, "tasks", { annotator });
      renderIfChanged(cell, this.#answers.get(annotator) ?? 0, (count) =>
        count === 0 ? formatCount(count) : element("a", { href }, formatCount(count)),
      );
    }
  }

  #row(member, governs, allowsPasswords) {
    const { api, session } = this.#page;
    const { id, name, role } = member;
    const isEditable = governs.includes(role);
    const mayReset = allowsPasswords && id !== session.user.id && (session.isAdmin || role !== "owner");
    return [
      element("bdi", {}, name),
      isEditable ? this.#roleChoice(member, governs) : roleName(role),
      element("span", { dataset: { member: id } }),
      formatDate(member.since),
      isEditable && [
        mayReset && resetButton(api, this.#pathOf(member), name),
        rowAction(t("people.remove"), t("people.remove-named", { name }), () => this.#remove(member)),
      ],
    ];
  }

  #roleChoice(member, governs) {
    const { name } = member;
    const choice = element(
      "select",
      { class: "pick", "aria-label": t("people.role-of", { name }) },
      governs.map((role) => element("option", { value: role, selected: role === member.role }, roleName(role))),
    );
    // Saving is explicit, because the arrow keys fire `change` for every role they pass.
    const save = rowAction(t("common.save"), t("people.save-role", { name }), async () => {
      await this.#changeRole(member, choice.value);
      focusLabelled(this.#container, choice.ariaLabel);
    });
    save.className = "button primary small";
    save.hidden = true;
    choice.addEventListener("change", () => (save.hidden = choice.value === member.role));
    return [choice, save];
  }

  async #changeRole(member, role) {
    const { api, session } = this.#page;
    const restore = () => api.put(this.#pathOf(member), { role: member.role }, "*").then(this.#reload);
    // Only an admin can take back a role that they gave up themselves.
    const undo = member.id !== session.user.id || session.isAdmin ? restore : undefined;
    try {
      await api.put(this.#pathOf(member), { role }, member.etag);
      showToast(t("people.role-changed", { name: member.name, role: roleName(role) }), { undo });
    } finally {
      await this.#reload();
    }
  }

  /** This asks first, because a manager cannot add somebody back who is in none of their other projects. */
  async #remove(member) {
    const { name } = member;
    if (!(await confirmed(t("people.remove-title", { name }), [t("people.remove-text")], t("people.remove")))) return;
    await this.#page.api.delete(this.#pathOf(member));
    await this.#reload();
    byId("invite").focus();
  }

  #pathOf(member) {
    return `${this.#page.path}/members/${member.id}`;
  }
}
