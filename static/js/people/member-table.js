import { byId, element, renderIfChanged } from "../dom.js";
import { formatCount, formatDateTime } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { roleName } from "./roles.js";
import { table } from "../ui/table.js";

/** The project's members, with controls for those whose role the user may change. */
export class MemberTable {
  #api;
  #path;
  #onChange;
  #notice = new Notice(byId("member-notice"));

  /** @param {() => void} onChange called after changing a role or removing a member */
  constructor(api, path, onChange) {
    this.#api = api;
    this.#path = path;
    this.#onChange = onChange;
  }

  /**
   * Renders the members. `governs` lists the roles that the current user may grant and revoke.
   *
   * @param {Map<number, number>} answers the number of answers by user id
   */
  show({ members, governs }, answers) {
    renderIfChanged(byId("members"), [members, governs], () =>
      members.length === 0
        ? element("p", { class: "muted" }, "Nobody yet.")
        : table(["Name", "Role", "Answers", "Since", ""], members.map((member) => this.#row(member, governs)), [2]),
    );
    // Update the counts in place, because a re-render would reset a role that is being selected.
    for (const cell of byId("members").querySelectorAll("[data-member]")) {
      cell.textContent = formatCount(answers.get(Number(cell.dataset.member)) ?? 0);
    }
  }

  #row(member, governs) {
    const isEditable = governs.includes(member.role);
    return [
      member.name,
      isEditable ? this.#roleChoice(member, governs) : roleName(member.role),
      element("span", { dataset: { member: String(member.id) } }),
      element("span", { class: "nowrap" }, formatDateTime(member.since)),
      isEditable ? this.#removeButton(member) : "",
    ];
  }

  #roleChoice(member, governs) {
    const choice = element(
      "select",
      { class: "input", "aria-label": `Role of ${member.name}` },
      governs.map((role) => element("option", { value: role, selected: role === member.role }, roleName(role))),
    );
    const save = element("button", { class: "button small", type: "button", hidden: true }, "Save");
    save.setAttribute("aria-label", `Save the role of ${member.name}`);
    // Saving is explicit, because the arrow keys fire `change` for every role they pass.
    choice.addEventListener("change", () => (save.hidden = choice.value === member.role));
    save.addEventListener("click", () =>
      this.#attempt(() => this.#api.put(this.#memberPath(member), { role: choice.value }, member.etag)),
    );
    return element("span", { class: "row" }, choice, save);
  }

  #removeButton(member) {
    const button = element("button", { class: "button small", type: "button" }, "Remove");
    button.setAttribute("aria-label", `Remove ${member.name}`);
    button.addEventListener("click", () =>
      this.#notice.show("warn", `Remove ${member.name} from this project? Their answers are kept.`, [
        { label: "Remove", onClick: () => this.#attempt(() => this.#api.delete(this.#memberPath(member))) },
        { label: "Keep", onClick: () => this.#notice.clear() },
      ]),
    );
    return button;
  }

  #memberPath(member) {
    return `${this.#path}/members/${member.id}`;
  }

  async #attempt(request) {
    this.#notice.clear();
    try {
      await request();
    } catch (error) {
      this.#notice.show("bad", error.message);
    }
    await this.#onChange();
  }
}
