import { actionButton, byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { emptyState } from "../ui/status.js";
import { showToast } from "../ui/toast.js";
import { warnBeforeLeaving } from "../ui/unsaved.js";
import { askForMoreAnswers } from "./ask-more.js";
import { Queue } from "./queue.js";
import { TaskView } from "./task-view.js";

/** Takes an expert through the contested tasks. The next task is fetched while the decision is being sent. */
export class Adjudication {
  #page;
  #queue;
  #view;
  #current = null;
  #skipped = [];
  /** This visit's decisions that stand, oldest first, with the drafts that they were made from. */
  #decided = [];
  #sending = new Set();
  /** The ids of the tasks that are queued again because their decision could not be saved. */
  #unsaved = new Set();

  /** @param {(() => Promise<{tasks: object[]}>) | null} list loads the only tasks to go through */
  constructor(page, list) {
    this.#page = page;
    this.#queue = new Queue(page.api, page.path, () => this.#sending.size > 0, list);
    this.#view = new TaskView(page, () => this.#reload());
    warnBeforeLeaving(() => this.#sending.size + this.#unsaved.size > 0 || this.#hasDrafts);
  }

  /** Whether something was entered for this task, or for one that was left for later. */
  get #hasDrafts() {
    const waiting = [...this.#skipped, ...this.#queue.entries];
    return waiting.some(({ isEdited }) => isEdited) || (this.#current !== null && this.#view.isEdited);
  }

  /** The current entry with what was entered for it. */
  get #drafted() {
    return { ...this.#current, draft: this.#view.draft, isEdited: this.#view.isEdited };
  }

  /** @param {number} first the id of the task to start with, if any */
  async start(first) {
    if (Number.isSafeInteger(first) && first > 0 && !(await this.#open(first))) {
      const show = () => location.assign(pageURL(this.#page.project, "tasks", { task: first }));
      const action = { label: t("adjudicate.show-task"), onClick: show };
      this.#page.notice.show("warn", t("adjudicate.not-waiting"), [action]);
    }
    if (!this.#current) await this.#next();
  }

  decide() {
    const label = this.#view.requireLabel();
    if (label === "") return;
    const annotation = this.#current.task.annotations.find(({ answer }) => answer === label)?.id;
    this.#send({ action: "decide", ...(annotation ? { annotation } : { label }) });
  }

  discard() {
    this.#send({ action: "discard" });
  }

  async askMore() {
    const entry = { ...this.#current, draft: this.#view.draft };
    const outcome = await askForMoreAnswers((votes) => this.#post(entry, { action: "more_votes", votes }));
    if (!outcome) return;
    this.#report(outcome, entry);
    await this.#next();
  }

  skip() {
    this.#skipped.push(this.#drafted);
    this.#next();
  }

  edit() {
    this.#view.edit();
  }

  async undoLast() {
    await Promise.all(this.#sending);
    const last = this.#decided.at(-1);
    if (last) await this.undo(last.decision).catch((error) => this.#page.notice.showError(error));
    else showToast(t("review.nothing-to-undo"));
  }

  /** Undoes a decision and goes back to its task. */
  async undo(decision) {
    await this.#page.api.delete(`/adjudications/${decision.id}`);
    const draft = this.#decided.find((each) => each.decision.id === decision.id)?.draft;
    this.#decided = this.#decided.filter((each) => each.decision.id !== decision.id);
    showToast(t("adjudicate.undone"));
    await this.#open(decision.task, draft);
  }

  #send(request) {
    const entry = { ...this.#current, draft: this.#view.draft };
    const sending = this.#post(entry, request)
      .then((outcome) => this.#report(outcome, entry), (error) => this.#putBack(entry, error))
      .finally(() => this.#sending.delete(sending));
    this.#sending.add(sending);
    this.#next();
  }

  #post({ task, draft: { errors, note } }, request) {
    return this.#page.api.post(`/tasks/${task.id}/adjudication`, { errors, note, ...request });
  }

  #report({ adjudication: decision, task_state: state }, { task, draft }) {
    this.#decided.push({ decision, draft });
    if (state !== "contested") this.#queue.remaining = Math.max(this.#queue.remaining - 1, 0);
    if (this.#unsaved.delete(decision.task) && this.#unsaved.size === 0) this.#page.notice.clear();
    const text = t(`adjudicate.outcome.${state}`, { task: String(task.number) });
    showToast(text, { undo: () => this.undo(decision) });
    this.#showCount();
  }

  #putBack(entry, error) {
    const values = { task: String(entry.task.number), reason: error.message };
    // Somebody else was faster, so there is nothing to try again.
    if (error.status === 409) {
      this.#unsaved.delete(entry.task.id);
      return this.#page.notice.show("warn", t("adjudicate.refused", values));
    }
    this.#unsaved.add(entry.task.id);
    this.#queue.putFirst(entry);
    this.#page.notice.show("bad", t("adjudicate.not-saved", values));
  }

  /** Shows one task before the current one. Returns false if it does not wait for this expert. */
  async #open(id, draft) {
    let entry;
    try {
      entry = await this.#queue.find(id);
    } catch (error) {
      this.#page.notice.showError(error, () => this.#open(id, draft));
    }
    if (!entry) return entry === undefined;
    if (this.#current) this.#queue.putFirst(this.#drafted);
    this.#queue.putFirst({ ...entry, draft });
    await this.#next();
    return true;
  }

  async #reload() {
    if (!(await this.#open(this.#current.task.id, this.#view.draft))) await this.#next();
  }

  async #next() {
    this.#current = this.#queue.take() ?? null;
    if (!this.#current) {
      this.#view.hide();
      try {
        if (!(await this.#queue.fill())) {
          // A decision that fails is queued again, and those that succeed change the count of what remains.
          await Promise.all(this.#sending);
          await this.#queue.fill();
        }
      } catch (error) {
        if (this.#queue.entries.length === 0) return this.#page.notice.showError(error, () => this.#next());
      }
      if (this.#current) return;
      this.#current = this.#queue.take() ?? null;
    }
    byId("done").hidden = this.#current !== null;
    this.#showCount();
    if (this.#current) return this.#view.show(this.#current);
    byId("done").replaceChildren(this.#emptyState());
    byId("done").focus();
  }

  #showCount() {
    const counts = { decided: this.#decided.length, left: this.#queue.remaining };
    byId("remaining").textContent = t("adjudicate.count", counts);
  }

  #emptyState() {
    const again = (text) => actionButton("button primary", text, () => {
      this.#queue.rewind(this.#skipped.splice(0));
      this.#next();
    });
    if (this.#skipped.length > 0) {
      const title = t("adjudicate.done.skipped", { count: this.#skipped.length });
      return emptyState(title, t("adjudicate.done.skipped-text"), again(t("adjudicate.done.resume")));
    }
    if (this.#queue.remaining > 0) {
      const key = this.#page.project.adjudication.experts > 1 ? "second-expert" : "new-tasks";
      return emptyState(t("adjudicate.done.yours"), t(`adjudicate.done.${key}`), again(t("adjudicate.done.again")));
    }
    const href = pageURL(this.#page.project, "spot-checks");
    const link = element("a", { class: "button", href }, t("adjudicate.done.spot-checks"));
    return emptyState(t("adjudicate.done.none"), t("adjudicate.done.none-text"), link);
  }
}
