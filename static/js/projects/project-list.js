import { describePolicy, kindOf } from "../answers/kinds.js";
import { byId, element } from "../dom.js";
import { formatDateTime, formatPlural } from "../i18n/format.js";

/** The user's projects, as cards with links. */
export class ProjectList {
  #session;
  #list = byId("projects");
  #empty = byId("empty");

  constructor(session) {
    this.#session = session;
  }

  async load() {
    const { projects } = await this.#session.api.get("/projects");
    this.#list.replaceChildren(...projects.map((project) => this.#card(project)));
    this.#list.removeAttribute("aria-busy");
    this.#list.hidden = projects.length === 0;
    this.#empty.hidden = projects.length > 0;
    this.#empty.textContent = this.#session.isAdmin
      ? "No projects yet. Create one, then upload recordings or texts."
      : "You are not a member of any project yet. Ask a project manager for an invitation.";
  }

  /** Omitted for admins, who have the same role in every project. */
  #roleNote(project) {
    return this.#session.isAdmin ? "" : ` · your role: ${project.role}`;
  }

  #card(project) {
    const labeling = `/annotate/${project.id}`;
    const [mayOpen, mayLabel] = ["results", "label"].map((permission) => project.permissions.includes(permission));
    const home = mayOpen ? `/projects/${project.id}` : labeling;
    const { name } = kindOf(project);
    const labelCount = project.labels.length;
    const kind = labelCount > 0 ? `${name}, ${formatPlural(labelCount, "label", "labels")}` : name;
    const summary = `${kind} · created ${formatDateTime(project.created_at)}${this.#roleNote(project)}`;
    return element(
      "li",
      { class: "card" },
      element(
        "div",
        { class: "stack tight" },
        element("h2", { dir: "auto" }, element("a", { href: home }, project.name)),
        element("p", { class: "muted small" }, summary),
        mayOpen && element("p", { class: "small" }, `A task ${describePolicy(project)}.`),
      ),
      element(
        "div",
        { class: "row" },
        mayOpen && element("a", { class: "button primary", href: home }, "Open"),
        mayLabel &&
          element(
            "a",
            { class: mayOpen ? "button" : "button primary", href: labeling },
            mayOpen ? "Label" : "Start labeling",
          ),
      ),
    );
  }
}
