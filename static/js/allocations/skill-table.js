import { byId, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { showToast } from "../ui/toast.js";
import { warnBeforeLeaving } from "../ui/unsaved.js";

/** Latin, Arabic and East Asian commas. */
const SEPARATOR = /[,،、，]/;

/** A field for each member's skills, which is saved when it is left or on Enter. */
export class SkillTable {
  #page;
  #onChange;
  /** Each member's field by ID. Its `defaultValue` is what the server has. */
  #inputs = new Map();

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {() => Promise<unknown>} onChange
   */
  constructor(page, onChange) {
    this.#page = page;
    this.#onChange = onChange;
    warnBeforeLeaving(() => [...this.#inputs.values()].some(isEdited));
  }

  async load() {
    const { members } = await this.#page.api.get(`${this.#page.path}/skills`);
    renderIfChanged(byId("skills"), members.map(({ id, name }) => [id, name]), () => this.#render(members));
    for (const { id, skills } of members) {
      const input = this.#inputs.get(id);
      const wasEdited = isEdited(input);
      input.defaultValue = skills.join(", ");
      if (!wasEdited && isEdited(input)) input.value = input.defaultValue;
    }
  }

  #render(members) {
    if (members.length === 0) return element("p", {}, t("allocations.skills.no-members"));
    const rows = members.map((member) => {
      if (!this.#inputs.has(member.id)) this.#inputs.set(member.id, this.#input(member));
      return element("li", {}, element("bdi", {}, member.name), this.#inputs.get(member.id));
    });
    return element("ul", { class: "skills dense" }, rows);
  }

  #input(member) {
    const input = element("input", { class: "input", dir: "auto", "aria-label": t("allocations.skills.of", member) });
    input.addEventListener("change", async () => {
      const before = input.defaultValue;
      try {
        await this.#save(member.id, input.value);
        showToast(t("allocations.skills.saved", member), { undo: () => this.#save(member.id, before) });
      } catch (error) {
        input.setAttribute("aria-invalid", "true");
        showToast(error.message);
      }
    });
    return input;
  }

  async #save(id, text) {
    const input = this.#inputs.get(id);
    const sent = input.value;
    const skills = text.split(SEPARATOR).map((skill) => skill.trim()).filter(Boolean);
    await this.#page.api.put(`${this.#page.path}/members/${id}/skills`, { skills });
    input.removeAttribute("aria-invalid");
    // The field now counts as unedited, unless typing went on, so reloading fills in the stored spelling.
    input.defaultValue = sent;
    await Promise.all([this.load(), this.#onChange()]);
  }
}

function isEdited(input) {
  return input.value !== input.defaultValue;
}
