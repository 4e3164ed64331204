import { answerText } from "../answers/shapes.js";
import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { recordEntry } from "../review/history-entry.js";
import { showToast } from "../ui/toast.js";

/** The history of group actions, each of which can be undone. */
export class ActionHistory {
  #page;
  #path;
  #onUndo;
  /** The actions of this visit that stand, oldest first. */
  #own = [];

  /** @param {ProjectPage} page */
  constructor(page, onUndo) {
    this.#page = page;
    this.#path = `${page.path}/group-acts`;
    this.#onUndo = onUndo;
  }

  async load() {
    await this.#page.notice.attempt(async () => {
      const { acts } = await this.#page.api.get(`${this.#path}?limit=20`);
      byId("history").hidden = acts.length === 0;
      byId("actions").replaceChildren(...acts.map((action) => this.#entry(action)));
    }, () => this.load());
  }

  /** Reports an action and offers to undo it. */
  announce(action) {
    this.#own.push(action);
    showToast(this.#describe(action), { undo: () => this.#undo(action) });
    this.#page.refreshCounts();
    return this.load();
  }

  undoLast() {
    return this.#own.length === 0 ? showToast(t("review.nothing-to-undo")) : this.#undo(this.#own.at(-1));
  }

  async #undo(action) {
    if (!(await this.#page.notice.attempt(() => this.#page.api.delete(`${this.#path}/${action.id}`)))) return;
    this.#own = this.#own.filter(({ id }) => id !== action.id);
    showToast(t("groups.undone", { group: String(action.group) }));
    await Promise.all([this.#onUndo(), this.load(), this.#page.refreshCounts()]);
  }

  #describe({ action, group, tasks, label }) {
    const values = { group: String(group), count: tasks };
    // The label is hidden until a second expert agrees, and empty once its data is erased.
    if (action !== "settle" || !label) return t(`groups.did.${action}`, values);
    return t("groups.did.settle-as", { ...values, label: answerText(this.#page.project, label) });
  }

  #entry(action) {
    const sentence = [element("bdi", {}, action.expert), " · ", this.#describe(action)];
    return recordEntry(this.#page.project, sentence, action, () => this.#undo(action));
  }
}
