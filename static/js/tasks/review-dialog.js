import { AnswerInput } from "../answers/input.js";
import { answerText, shapeOf } from "../answers/shapes.js";
import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindKey, keyHint } from "../keys/keys.js";
import { answerGroups } from "../review/answer-groups.js";
import { addPlayer } from "../review/correct-label.js";
import { playable } from "../review/task-facts.js";
import { openDialog } from "../ui/dialog.js";
import { askBeforeClosing, confirmedDiscard } from "../ui/unsaved.js";
import { describeResult } from "./task-actions.js";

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
  #initial = "";
  #place = element("p", { class: "muted", role: "status" });
  #problem = element("p", { class: "error", role: "alert" });
  #votes = element("div");
  #container = element("div");
  #dialog;
  /** @type {any} */
  #input;
  /** @type {any} */
  #player;

  /**
   * @param {any} page
   * @param {(after: string) => string} query of one page of the search
   * @param {() => void} onClose
   */
  constructor(page, query, onClose) {
    this.#page = page;
    this.#query = query;
    const buttons = element("div", { class: "row" });
    const hint = element("p", { class: "hint" }, t("tasks.review.hint"));
    const parts = [this.#place, this.#container, this.#votes, this.#problem, buttons, hint];
    const dialog = (this.#dialog = openDialog(t("tasks.review.open"), ...parts));
    dialog.classList.add("correct-label");
    dialog.addEventListener("close", onClose);
    const steps = { submit: () => this.#save(), "previous-task": () => this.#skip(-1), "next-task": () => this.#skip(1) };
    for (const [action, step] of Object.entries(steps)) {
      const click = () => this.#run(step);
      const content = [t(`keys.action.${action}`), keyHint(action, shapeOf(page.project).ownKey)];
      buttons.append(actionButton(action === "submit" ? "button primary" : "button", content, click));
      dialog.addEventListener("close", bindKey(action, click, { within: dialog }));
    }
    const close = askBeforeClosing(dialog, () => this.#isEdited);
    buttons.append(actionButton("button push", t("common.close"), close));
    this.#run(() => this.#show(0));
  }

  get #isEdited() {
    return Boolean(this.#input) && this.#input.draft !== this.#initial;
  }

  /** @param {() => Promise<unknown>} step is ignored during another, because its task would not have been seen */
  async #run(step) {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#problem.textContent = "";
    await step().catch((error) => (this.#problem.textContent = error.message));
    this.#isBusy = false;
  }

  async #save() {
    const [{ api, path }, label] = [this.#page, this.#input.value];
    if (label === "") throw new Error(this.#input.missingMessage);
    const action = await api.post(`${path}/task-actions`, { action: "label", tasks: [this.#rows[this.#index].id], label });
    if (action.unchanged.length > 0 && this.#isEdited) throw new Error(t("tasks.review.unchanged"));
    await this.#show(this.#index + 1);
    this.#place.append(" ", describeResult(action).join(" "));
  }

  /** @param {number} step */
  async #skip(step) {
    if (!this.#isEdited || (await confirmedDiscard())) await this.#show(Math.max(this.#index + step, 0));
  }

  /** @param {number} index */
  async #show(index) {
    const { api, path, project } = this.#page;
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
    this.#index = index;
    if (task.chunk.text !== null) this.#player?.unload();
    else if (this.#player) this.#player.load(playable(api, task));
    else this.#player = addPlayer(api, task, this.#dialog, this.#container);
    const options = { api, player: this.#player, container: this.#container, isLabel: true };
    this.#input ??= new AnswerInput(project, { ...options, onSubmit: () => this.#run(() => this.#save()) });
    this.#input.show(task, task.consensus?.label ?? "");
    this.#initial = this.#input.draft;
    this.#input.focus();
    this.#votes.replaceChildren(answerGroups(project, task, { describe: answerText }));
    this.#place.textContent = t("tasks.review.place", { number: index + 1, task: String(task.number) });
    this.#dialog.scrollTop = 0;
  }
}
