import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { playable } from "../../task-screen/playable.js";
import { confirmedDiscard } from "../../ui/unsaved.js";
import { DecisionScreen } from "../decision-screen.js";
import { KeptDrafts } from "./kept-drafts.js";
import { sendBackCommand } from "./send-back.js";
import { sourceLine } from "./task-background.js";

/** @typedef {import("../inbox/source.js").Item} Item */

/** A sampled label. Submitting it unchanged confirms it. */
export class SpotCheckView {
  #page;
  #inbox;
  /** @type {DecisionScreen} */
  #screen;
  /** @type {Item} the one that is open, or was last */
  #item = { kind: "spot_check", id: 0 };
  /** @type {number[]} the tasks that are left to somebody else, or to another visit */
  #skipped = [];
  /** @type {KeptDrafts<import("../decision-screen.js").Draft>} */
  #drafts = new KeptDrafts("spot-check");
  /** Keys are ignored while a check is being sent, so that a second Enter never confirms a label unseen. */
  #isSending = false;

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {HTMLElement} container
   * @param {import("../inbox.js").Inbox} inbox
   */
  constructor(page, container, inbox) {
    this.#page = page;
    this.#inbox = inbox;
    const later = t("review.later");
    this.#screen = new DecisionScreen(page, container, {
      input: { showsVotes: true },
      onEdit: () => this.#onEdit(),
      commands: [
        { id: "submit", action: "submit", look: "primary", label: t("spot-checks.confirm"), run: () => this.#submit() },
        { id: "skip", action: "skip", look: "quiet", label: later, keyName: later, run: () => this.#skip() },
        sendBackCommand(page, () => this.#screen.task, () => inbox.open(this.#item)),
      ],
    });
  }

  get isEdited() {
    return this.#drafts.isEdited;
  }

  /**
   * Renews the reviewer's reservations, and shows the item's task if it is among them, or else the first.
   *
   * @param {Item} item
   */
  async open(item) {
    const { api, path } = this.#page;
    /** @type {{checks: {task: any, is_own_work: boolean}[]}} */
    const { checks } = await api.post(`${path}/spot-checks/leases`, { skip: this.#skipped });
    const check = checks.find(({ task }) => task.id === item.id) ?? checks[0];
    if (!check) return false;
    const { task } = check;
    this.#item = { ...item, id: task.id, task: task.id, number: task.number, chunk: task.chunk };
    const sentences = { title: t("spot-checks.question"), sequel: t("spot-checks.instruction") };
    this.#screen.show(task, {
      value: task.consensus.label,
      heading: { ...sentences, task, facts: t("spot-checks.sampled"), offersWho: task.annotations.length > 0 },
      above: [check.is_own_work && element("p", { class: "notice", id: "own-work" }, t("spot-checks.own-work"))],
      below: [sourceLine(task)],
    });
    this.#screen.restore(this.#drafts.get(task.id));
    this.#showVerdict();
    const others = checks.filter((each) => each !== check).map((each) => playable(api, each.task));
    this.#screen.player.prefetch(others.filter(({ audio }) => audio));
    return this.#item;
  }

  close() {
    this.#screen.close();
  }

  #onEdit() {
    this.#drafts.set(this.#item.id, this.#screen.draft);
    this.#showVerdict();
  }

  #showVerdict() {
    const { actions, input, isChanged } = this.#screen;
    actions.rename("submit", isChanged ? t("review.correct.submit") : t("spot-checks.confirm"));
    actions.setWaiting("submit", isChanged && input.value === "");
    // Reasons are only kept with a correction.
    this.#screen.asksWhy = isChanged;
  }

  async #submit() {
    const { isChanged, reasons, task } = this.#screen;
    const label = isChanged ? this.#screen.requireAnswer() : null;
    if (this.#isSending || label === "") return;
    const [{ api, notice }, item, path] = [this.#page, this.#item, `/tasks/${task.id}/spot-check`];
    this.#isSending = true;
    try {
      await api.post(path, { label: task.consensus.label, correction: isChanged ? { label, ...reasons } : undefined });
      this.#drafts.set(task.id, null);
      notice.clear();
      const text = t(isChanged ? "review.correct.done" : "spot-checks.confirmed", { task: String(task.number) });
      await this.#inbox.done(item, { text, undo: () => api.delete(path).then(() => t("spot-checks.undone")) });
    } catch (/** @type {any} */ error) {
      // The reviewer may have opened another item by now.
      if (this.#screen.task?.id !== task.id) return notice.showError(error);
      if (error.status !== 409) return this.#screen.actions.showProblem(error.message);
      notice.show("warn", error.message);
      await this.#inbox.open(item);
    } finally {
      this.#isSending = false;
    }
  }

  async #skip() {
    if (this.#isSending || (this.#screen.isChanged && !(await confirmedDiscard()))) return;
    this.#drafts.set(this.#item.id, null);
    this.#skipped.push(this.#item.id);
    await this.#inbox.later(this.#item);
  }
}
