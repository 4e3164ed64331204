import { badge, byId, element } from "../dom.js";
import { formatPlural } from "../i18n/format.js";
import { taskSummary } from "./task-summary.js";

const PAGE_SIZE = 20;

/** The project's groups, and the form that searches for new ones. */
export class GroupList {
  #api;
  #path;
  #project;
  #notice;
  #onOpen;
  #state = "";
  #next = null;

  /** @param {object} parts `api`, `project`, `notice`, `onOpen` (receives a group's id) */
  constructor({ api, project, notice, onOpen }) {
    this.#api = api;
    this.#project = project;
    this.#path = `/projects/${project.id}/groups`;
    this.#notice = notice;
    this.#onOpen = onOpen;
    this.#updateSimilarityField();
    byId("search").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#search();
    });
    byId("basis").addEventListener("change", () => this.#updateSimilarityField());
    byId("more").addEventListener("click", () => this.#load());
    for (const button of byId("state-filter").children) {
      button.addEventListener("click", () => this.#filter(button));
    }
  }

  /** Shows the first page. */
  async show() {
    byId("overview").hidden = false;
    byId("groups").replaceChildren();
    this.#next = null;
    await this.#load();
  }

  /** The similarity threshold only applies to text. Other answers must be equal. */
  #updateSimilarityField() {
    const isText = byId("basis").value === "text" || this.#project.answer_shape === "text";
    byId("likeness-field").hidden = !isText;
  }

  #filter(button) {
    this.#state = button.dataset.state;
    for (const other of byId("state-filter").children) {
      other.setAttribute("aria-pressed", String(other === button));
    }
    return this.show();
  }

  async #search() {
    byId("look").disabled = true;
    try {
      const { groups, compared, is_partial: isPartial } = await this.#api.post(this.#path, {
        basis: byId("basis").value,
        likeness: Number(byId("likeness").value),
      });
      const found = formatPlural(groups.length, "new group", "new groups");
      const rest = isPartial ? " One search cannot compare all tasks. Settle these groups, then search again." : "";
      this.#notice.show(
        groups.length > 0 ? "good" : "warn",
        `${found} among ${formatPlural(compared, "task", "tasks")} without a label.${rest}`,
      );
      await this.show();
    } catch (error) {
      this.#notice.show("bad", error.message);
    } finally {
      byId("look").disabled = false;
    }
  }

  async #load() {
    const query = new URLSearchParams({ limit: PAGE_SIZE });
    if (this.#state) query.set("state", this.#state);
    if (this.#next !== null) query.set("after", this.#next);
    let page;
    try {
      page = await this.#api.get(`${this.#path}?${query}`);
    } catch (error) {
      return this.#notice.show("bad", error.message, [{ label: "Try again", onClick: () => this.show() }]);
    }
    this.#next = page.next;
    byId("groups").append(...page.groups.map((summary) => this.#row(summary)));
    byId("more").hidden = page.next === null;
    byId("none").hidden = byId("groups").childElementCount > 0;
  }

  #row({ group, example, waiting }) {
    const facts = `${formatPlural(group.tasks, "task", "tasks")}, ${waiting} without a label`;
    const open = () => {
      byId("overview").hidden = true;
      this.#onOpen(group.id);
    };
    return element(
      "li",
      {},
      element(
        "button",
        { class: "group-row", type: "button", on: { click: open } },
        element("span", { class: "excerpt", dir: "auto" }, taskSummary(example, group.basis, this.#project)),
        badge(group.state),
        element("span", { class: "facts small muted" }, `Group ${group.id} · ${facts}`),
      ),
    );
  }
}
