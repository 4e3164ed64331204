import { answerText } from "../answers/shapes.js";
import { byId, element } from "../dom.js";
import { formatDateTime, formatPlural } from "../i18n/format.js";

/** The history of group actions, each with an undo button. */
export class ActionHistory {
  #api;
  #path;
  #project;
  #notice;
  #onUndo;

  /** @param {object} parts `api`, `project`, `notice`, `onUndo` */
  constructor({ api, project, notice, onUndo }) {
    this.#api = api;
    this.#path = `/projects/${project.id}/group-acts`;
    this.#project = project;
    this.#notice = notice;
    this.#onUndo = onUndo;
  }

  async show() {
    let acts;
    try {
      ({ acts } = await this.#api.get(`${this.#path}?limit=20`));
    } catch (error) {
      return this.#notice.show("bad", error.message, [{ label: "Try again", onClick: () => this.show() }]);
    }
    byId("acts-frame").hidden = acts.length === 0;
    byId("acts").replaceChildren(...acts.map((entry) => this.#row(entry)));
  }

  /** Announces an action and offers to undo it. */
  announce(entry) {
    this.#notice.show("good", this.describe(entry), [{ label: "Undo", onClick: () => this.undo(entry) }]);
    return this.show();
  }

  async undo(entry) {
    try {
      await this.#api.delete(`${this.#path}/${entry.id}`);
    } catch (error) {
      return this.#notice.show("bad", error.message);
    }
    this.#notice.show("good", `Undone: group ${entry.group} is as it was.`);
    await this.#onUndo();
    await this.show();
  }

  describe({ action, group, tasks, label }) {
    const count = formatPlural(tasks, "task", "tasks");
    return {
      confirm: `Group ${group} is confirmed.`,
      remove: `${count} removed from group ${group}.`,
      split: `${count} split off group ${group}.`,
      merge: `${count} merged into group ${group}.`,
      settle: `${count} of group ${group} labeled: ${label === null ? "" : answerText(this.#project, label)}`,
      dissolve: `Group ${group} is dissolved.`,
    }[action];
  }

  #row(entry) {
    const { expert, note, created_at: at, undone_at: undone } = entry;
    return element(
      "li",
      {},
      `${this.describe(entry)} ${expert}${note ? ` (${note})` : ""}, ${formatDateTime(at)}`,
      undone === null ? " " : "; undone",
      undone === null &&
        element("button", { class: "button small", type: "button", on: { click: () => this.undo(entry) } }, "Undo"),
    );
  }
}
