import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openTaskDialog } from "../task-screen/task-dialog.js";
import { TaskScreen } from "../task-screen/task-screen.js";
import { askBeforeClosing, confirmedDiscard } from "../ui/unsaved.js";
import { describeResult } from "./task-actions.js";

/** @typedef {import("../task-screen/action-row.js").Command} Command */

/** Steps through the tasks that match a search, with their votes. Submitting sets the label and goes on. */
export class ReviewDialog {
  #page;
  #query;
  /** @type {any[]} */
  #rows = [];
  /** @type {string | null} where the next page of the search starts, or null after the last */
  #after = "";
  #index = -1;
  #isBusy = false;
  #dialog;
  #screen;

  /**
   * @param {any} page
   * @param {(after: string) => string} query of one page of the search
   * @param {() => void} onClose
   */
  constructor(page, query, onClose) {
    this.#page = page;
    this.#query = query;
    const { dialog, container } = openTaskDialog(t("tasks.review.open"));
    /** @type {(id: string, look: "primary" | "outlined", step: () => Promise<void>) => Command} */
    const command = (id, look, step) =>
      ({ id, action: id, look, label: t(`keys.action.${id}`), run: () => this.#run(step) });
    this.#dialog = dialog;
    const submit = command("submit", "primary", () => this.#save());
    this.#screen = new TaskScreen(page, container, {
      input: { isLabel: true, showsVotes: true, onChange: () => this.#showProgress(), onSubmit: submit.run },
      commands: [
        submit,
        command("previous-task", "outlined", () => this.#skip(-1)),
        command("next-task", "outlined", () => this.#skip(1)),
        { id: "close", look: "quiet", label: t("common.close"), run: () => close() },
      ],
    });
    const close = askBeforeClosing(dialog, () => this.#isEdited);
    dialog.addEventListener("close", () => this.#screen.close());
    dialog.addEventListener("close", onClose);
    this.#run(() => this.#show(0));
  }

  get #isEdited() {
    return this.#screen.isChanged || this.#screen.hasDecisions;
  }

  /** @param {() => Promise<unknown>} step is ignored during another, because its task would not have been seen */
  async #run(step) {
    if (this.#isBusy) return;
    this.#isBusy = true;
    await step().catch((error) => this.#showError(error));
    this.#isBusy = false;
  }

  /** @param {Error} error */
  #showError(error) {
    if (this.#screen.task) return this.#screen.actions.showProblem(error.message);
    this.#dialog.close();
    this.#page.notice.showError(error);
  }

  async #save() {
    const [{ api, path }, label] = [this.#page, this.#screen.requireAnswer()];
    if (label === "") return;
    const action = await api.post(`${path}/task-actions`, { action: "label", tasks: [this.#rows[this.#index].id], label });
    if (action.unchanged.length > 0 && this.#isEdited) throw new Error(t("tasks.review.unchanged"));
    await this.#show(this.#index + 1, describeResult(action).join(" "));
  }

  /** @param {number} step */
  async #skip(step) {
    if (!this.#isEdited || (await confirmedDiscard())) await this.#show(Math.max(this.#index + step, 0));
  }

  /**
   * @param {number} index
   * @param {string} [result] says what became of the task before
   */
  async #show(index, result) {
    const { api, path } = this.#page;
    while (index >= this.#rows.length && this.#after !== null) {
      const { tasks, next } = await api.get(`${path}/task-search?${this.#query(this.#after)}`);
      // A decision can move its task to a later page.
      const known = new Set(this.#rows.map(({ id }) => id));
      this.#rows.push(...tasks.filter((/** @type {any} */ { id }) => !known.has(id)));
      this.#after = next;
    }
    const row = this.#rows[index];
    if (!row) return this.#dialog.close();
    // Loading hidden answers would cost the reviewer their own vote.
    const task = row.hidden ? { ...row, annotations: [] } : await api.get(`/tasks/${row.id}`);
    if (!this.#dialog.open) return;
    this.#index = index;
    const title = t("tasks.review.place", { number: index + 1, task: String(task.number) });
    this.#screen.show(task, {
      heading: { title, sequel: result, offersWho: task.annotations.length > 0 },
      below: [element("p", { class: "hint" }, t("tasks.review.hint"))],
    });
    this.#showProgress();
  }

  #showProgress() {
    this.#screen.actions.setWaiting("submit", this.#screen.input.value === "");
  }
}
