import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { ALONE } from "../projects/quorums.js";
import { showToast } from "../ui/toast.js";
import { confirmedDiscard } from "../ui/unsaved.js";
import { HistoryView, isSameAnswer } from "./history-view.js";

const SILENCE = "[silence]";

/**
 * The labeling loop. Every action takes effect on the page at once and reaches the server through the outbox, so the
 * user never waits for a response.
 */
export class Desk {
  #parts;
  #historyView;
  /** The earlier answer that is on the desk instead of the first held task, or null. */
  #opened = null;
  /** The `HeldTask` or `OwnAnswer` that is displayed, or null. */
  #shown = null;
  /** The task that was skipped since the last answer, or null. */
  #skipped = null;

  /**
   * @param {object} parts `project`, `outbox`, `queue`, `history`, `drafts`, `suggestions`, `input`, `player`, `notice`
   *   and the views, with `tasksLeft`
   */
  constructor(parts) {
    this.#parts = parts;
    const { project, outbox, queue, history } = parts;
    this.#historyView = new HistoryView(project, history, (own) => this.open(own));
    queue.addEventListener("change", () => this.#render());
    history.addEventListener("change", () => this.#renderHistory());
    outbox.addEventListener("change", () => this.#shown || this.#render());
    outbox.addEventListener("sent", ({ detail }) => detail.entry.project === project.id && this.#sent(detail));
    outbox.addEventListener("refused", ({ detail }) => detail.entry.project === project.id && this.#refused(detail));
  }

  /** The task on the desk, or null. */
  get task() {
    return this.#shown?.task ?? null;
  }

  /** Whether the task on the desk takes an answer. */
  get isEditable() {
    return this.#shown !== null && this.#opened?.changeable !== false;
  }

  saveDraft(answer) {
    if (!this.isEditable) return;
    this.#parts.suggestions.stop();
    this.#parts.drafts.save(this.task.id, answer);
  }

  /** Tells the user why their answer was not submitted. */
  showProblem(message) {
    this.#parts.taskView.screen.refuse(message);
  }

  submit(answer = this.#parts.input.value) {
    if (!this.isEditable) return;
    const { input, queue, history, taskView } = this.#parts;
    if (answer === "") return this.showProblem(input.missingMessage);
    if (this.#opened) return this.#correct(answer);
    const held = queue.shift();
    this.#send("submit", held, answer);
    this.#parts.drafts.discard(held.task.id);
    this.#skipped = null;
    history.add(held, answer);
    this.#parts.tasksLeft.change(-1);
    taskView.showFeedback(null);
    taskView.announce(t("desk.today", { count: history.count }));
    this.#render();
  }

  /** Does not replace what the user has typed, because a slip of the finger would lose it. */
  submitSilence() {
    if (["", SILENCE, this.task.suggestion].includes(this.#parts.input.value) || this.#opened) this.submit(SILENCE);
    else this.showProblem(t("desk.silence-not-empty"));
  }

  /** Skips the task, or closes an earlier answer without changing it. */
  skip({ isFlagged = false } = {}) {
    if (this.#opened) return this.open(null);
    if (!this.#shown) return;
    // The draft stays, so that undoing the skip brings it back.
    const held = this.#parts.queue.shift();
    this.#send("skip", held);
    this.#parts.tasksLeft.change(-1);
    // A flag cannot be taken back.
    this.#skipped = isFlagged ? null : held;
    const { policy, permissions } = this.#parts.project;
    const isAlone = policy === ALONE && permissions.includes("curate");
    if (isFlagged) showToast(t(isAlone ? "desk.flagged-alone" : "desk.flagged"));
    else showToast(t(isAlone ? "desk.skipped-alone" : "desk.skipped"), { undo: () => this.#unskip(held) });
    this.#render();
  }

  /** Like `skip`, but asks first if an answer has been begun, because people press Esc to close things. */
  async escape() {
    const { input, drafts } = this.#parts;
    const shown = this.#shown;
    const untouched = this.#opened?.answer ?? shown.returned?.answer ?? shown.task.suggestion;
    if (this.isEditable && input.draft !== "" && input.draft !== untouched) {
      const asking = this.#opened
        ? confirmedDiscard()
        : confirmed(t("desk.skip-title"), [t("desk.skip-text")], t("desk.skip"));
      if (!(await asking) || this.#shown !== shown) return;
      if (this.#opened) drafts.discard(shown.task.id);
    }
    this.skip();
  }

  /** Brings the last skipped task or the last answer back to the desk. */
  undo() {
    const { history, drafts } = this.#parts;
    if (this.#skipped) return this.#unskip(this.#skipped);
    const own = history.answers.find(({ counted }) => counted);
    if (!own) return showToast(t("desk.nothing-to-undo"));
    if (!own.changeable) return showToast(t("desk.own.closed"));
    if (own.withdrawable === false) return this.open(own);
    drafts.save(own.task.id, own.answer);
    history.remove(own);
    const held = { assignment: own.assignment, task: own.task, withdrawn: own.answer };
    this.#takeBack(held, "submit", "withdraw", t("desk.answer-undone"));
  }

  /** Puts an earlier answer on the desk. null returns to the current task. */
  open(own) {
    this.#opened = own;
    this.#render();
  }

  /** Opens the answer before the one on the desk. */
  openPrevious() {
    const { answers } = this.#parts.history;
    const previous = answers[answers.findIndex((own) => isSameAnswer(own, this.#opened)) + 1];
    if (previous) this.open(previous);
  }

  /** Goes on after a cut of the task on the desk was moved. The task that replaces it gets what was typed. */
  async followMovedCut() {
    const { queue, history, drafts, input } = this.#parts;
    const [{ chunk }, typed] = [this.task, input.draft];
    const known = new Set(queue.tasks.map(({ task }) => task.id));
    const reloading = queue.reload();
    this.open(null);
    history.refresh();
    await reloading;
    const sharesEdge = ({ start, end }) => start === chunk.start || end === chunk.end;
    const successor = queue.tasks.find(({ task }) => !known.has(task.id) && sharesEdge(task.chunk));
    if (!successor) return;
    drafts.save(successor.task.id, typed);
    // A copy, so that it is displayed again if it is on the desk already.
    queue.unshift({ ...successor });
    this.#render();
  }

  #correct(answer) {
    const own = this.#opened;
    if (answer !== own.answer) {
      this.#send("correct", own, answer);
      this.#parts.history.update(own.assignment, { answer });
      showToast(t("desk.own.saved"));
    }
    this.#parts.drafts.discard(own.task.id);
    this.open(null);
  }

  #unskip(held) {
    this.#takeBack(held, "skip", "unskip", t("desk.skip-undone"));
  }

  #takeBack(held, action, inverse, message) {
    this.#skipped = null;
    this.#parts.tasksLeft.change(1);
    this.#parts.queue.unshift(held);
    this.open(null);
    if (!this.#parts.outbox.cancel(action, held.assignment)) this.#send(inverse, held);
    showToast(message);
  }

  #send(action, { assignment, task }, answer) {
    this.#parts.outbox.add({ action, project: this.#parts.project.id, assignment, task, answer });
  }

  #sent({ entry, result }) {
    if (!result?.feedback) return;
    this.#parts.taskView.showFeedback(result.feedback, entry);
    this.#parts.history.update(entry.assignment, { changeable: false });
  }

  #refused({ entry }) {
    const { queue, drafts } = this.#parts;
    // An invalid answer leaves its task leased, so it comes back and can be edited.
    if (entry.refusal.status === 422) drafts.save(entry.task.id, entry.answer);
    const [first] = queue.tasks;
    if (entry.action !== "withdraw" || first?.assignment !== entry.assignment) return;
    // The answer stands. If the user has typed since, the task stays, and submitting keeps the new text on record.
    if (drafts.read(first.task.id) !== first.withdrawn) return;
    drafts.discard(queue.shift().task.id);
    this.#render();
  }

  #render() {
    const { queue, drafts, suggestions, input, player, notice, taskView, noTaskView } = this.#parts;
    const next = this.#opened ?? queue.tasks[0] ?? null;
    if (next !== this.#shown) {
      this.#shown = next;
      suggestions.stop();
      if (!next) taskView.hide();
      else if (this.#opened) taskView.showOwn(next, drafts.read(next.task.id));
      else this.#showHeld(next);
    }
    if (next) noTaskView.hide();
    else this.#explainNoTask();
    if (queue.hasLostLease && !this.#opened) {
      notice.show("warn", t("desk.lease-lost"), [{ label: t("desk.next-task"), onClick: () => this.#drop() }]);
    } else notice.clear();
    for (const part of [player, input]) part.prefetch(queue.tasks.map(({ task }) => task));
    this.#renderHistory();
  }

  #renderHistory() {
    const canUndo = this.#skipped !== null || this.#parts.history.answers.find(({ counted }) => counted)?.changeable;
    this.#historyView.render(this.#opened, Boolean(canUndo));
  }

  #showHeld(held) {
    const { drafts, suggestions, taskView } = this.#parts;
    const draft = drafts.read(held.task.id);
    taskView.showHeld(held, draft);
    if (!draft && !held.returned) suggestions.waitFor(held, () => taskView.showSuggestion(held.task));
  }

  #explainNoTask() {
    const { outbox, queue, noTaskView } = this.#parts;
    if (queue.error && !queue.error.isTemporary) noTaskView.showError(queue.error);
    else if (outbox.error || queue.error) noTaskView.showOffline();
    // The work is neither done nor loading, and the outbox's notice says why.
    else if (outbox.stuck.length > 0) noTaskView.hide();
    else if (queue.isExhausted && outbox.pending.length === 0) noTaskView.showDone();
    else noTaskView.showLoading();
  }

  #drop() {
    this.#parts.queue.shift();
    this.#parts.queue.refresh();
    this.#render();
  }
}
