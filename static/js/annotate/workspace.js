import { answerText } from "../answers/shapes.js";
import { byId } from "../dom.js";
import { formatPlural } from "../i18n/format.js";
import { retryWithBackoff } from "./retry.js";

/** Two tasks are leased at a time, so that the next recording loads while the current task is answered. */
const LEASED_TASKS = 2;

/** The labeling loop: leases a task, shows it, submits the answer or skips, and moves on. */
export class Workspace {
  #api;
  #project;
  #answer;
  #player;
  #lease;
  #drafts;
  #notice;
  #poller;
  /** The current `{task, assignment, next}` from the server, or null. The assignment is the lease on the task. */
  #served = null;
  #isBusy = false;
  #count = 0;
  /** The content of the previous task, for showing gold feedback. */
  #previousChunk = null;

  /**
   * @param {object} parts `api`, `project`, `answer` (the input: see `answerWidget`), `player`, `lease`, `drafts`,
   * `notice`, `poller`, and `count` (the annotator's answers so far)
   */
  constructor({ api, project, answer, player, lease, drafts, notice, poller, count }) {
    this.#api = api;
    this.#project = project;
    this.#answer = answer;
    this.#player = player;
    this.#lease = lease;
    this.#drafts = drafts;
    this.#notice = notice;
    this.#poller = poller;
    this.#setCount(count);
    lease.addEventListener("lost", (event) => this.#loseLease(event.detail));
    lease.addEventListener("unreachable", (event) => {
      if (!this.#isBusy) notice.show("warn", `${event.detail} Keep working: your draft is saved in this tab.`);
    });
    lease.addEventListener("reached", () => {
      if (!this.#isBusy) notice.clear();
    });
  }

  /** Whether there is a task to answer or skip now. */
  get isReady() {
    return this.#served !== null && !this.#isBusy;
  }

  /**
   * Shows the next task.
   *
   * @param {object | null} prefetched the task, if the response to the previous answer included it
   */
  async next(prefetched = null) {
    if (this.#isBusy) return;
    this.#setBusy(true);
    this.#lease.stopRenewing();
    try {
      const served = prefetched ?? (await this.#withRetry(() => this.#requestTask(), ""));
      this.#setBusy(false);
      this.#notice.clear();
      if (served) this.#show(served);
      else this.#showDone();
    } catch (error) {
      this.#setBusy(false);
      this.#notice.show("bad", error.message, [{ label: "Try again", onClick: () => this.next() }]);
    }
  }

  saveDraft(answer) {
    if (!this.#served) return;
    this.#drafts.save(this.#served.task.id, answer);
    byId("answer-problem").hidden = true;
  }

  async submit() {
    if (!this.isReady) return;
    const answer = this.#answer.value;
    if (answer === "") return this.#showError(this.#answer.missingMessage);
    const { assignment, task } = this.#served;
    this.#previousChunk = task.chunk;
    this.#setBusy(true);
    let result;
    try {
      result = await this.#withRetry(
        () => this.#api.post(`/assignments/${assignment.id}/annotation`, { answer, take: LEASED_TASKS }),
        " Your answer is saved and will be sent as soon as possible.",
      );
    } catch (error) {
      this.#setBusy(false);
      return this.#showRejection(error);
    }
    this.#drafts.discard(task.id);
    this.#setCount(this.#count + 1);
    this.#announce(`Answer ${this.#count} submitted.`);
    this.#setBusy(false);
    this.#showFeedback(result.feedback);
    await this.next(result.served);
  }

  async skip() {
    if (!this.isReady) return;
    const { assignment, task } = this.#served;
    this.#setBusy(true);
    try {
      await this.#withRetry(() => this.#api.delete(`/assignments/${assignment.id}`), "");
    } catch {
      // The lease has already ended, which releases the task just as skipping would.
    }
    this.#drafts.discard(task.id);
    this.#announce("Skipped.");
    this.#setBusy(false);
    await this.next();
  }

  #requestTask() {
    return this.#api.post(`/projects/${this.#project.id}/assignments?take=${LEASED_TASKS}`);
  }

  #show(served) {
    this.#served = served;
    const { task, assignment } = served;
    this.#lease.keepAlive(assignment);
    this.#reveal("task");
    // The span widget shows the text itself, and a text pair may have no prompt.
    byId("passage").hidden = (task.chunk.text ?? "") === "" || this.#project.answer_shape === "spans";
    byId("passage-text").textContent = task.chunk.text ?? "";
    byId("player").hidden = task.audio === null;
    byId("answer-problem").hidden = true;
    this.#answer.show?.(task.chunk);
    const suggestion = task.suggestion ?? "";
    byId("suggested").hidden = suggestion === "";
    this.#answer.value = this.#drafts.read(task.id) || suggestion;
    this.#answer.focus();
    if (task.audio !== null) this.#player.load(task);
    else this.#player.unload();
    this.#player.prefetch(served.next?.task);
  }

  #showDone() {
    this.#served = null;
    this.#player.unload();
    this.#reveal("done");
    byId("done-title").focus();
    this.#poller.start(() => this.#requestTask(), (served) => {
      this.#announce("There is a new task for you.");
      this.#show(served);
    });
  }

  #reveal(id) {
    for (const part of ["loading", "task", "done"]) byId(part).hidden = part !== id;
  }

  #loseLease(reason) {
    if (this.#isBusy) return;
    this.#notice.show(
      "warn",
      `Your time for this task ran out. ${reason} You can still submit your answer: it counts if the task ` +
        "needs one.",
      [{ label: "Take the next task", onClick: () => this.next() }],
    );
  }

  #showRejection(error) {
    if (error.status === 422) return this.#showError(error.message);
    this.#notice.show("bad", `The answer was not accepted. ${error.message}`, [
      { label: "Take the next task", onClick: () => this.next() },
    ]);
  }

  /** Shows a validation error next to the answer. */
  #showError(message) {
    byId("answer-problem").textContent = message;
    byId("answer-problem").hidden = false;
    this.#answer.focus();
  }

  /** Retries temporary failures, meanwhile showing the error followed by the text `reassurance`. */
  async #withRetry(action, reassurance) {
    let waited = false;
    const result = await retryWithBackoff(action, (error, retryNow) => {
      waited = true;
      this.#notice.show(
        "warn",
        `${error.message}${reassurance} Trying again…`,
        [{ label: "Try now", onClick: retryNow }],
      );
    });
    if (waited) this.#notice.clear();
    return result;
  }

  #setBusy(isBusy) {
    this.#isBusy = isBusy;
    this.#answer.isLocked = isBusy;
    byId("submit").disabled = isBusy;
    byId("skip").disabled = isBusy;
    byId("task").setAttribute("aria-busy", String(isBusy));
  }

  #setCount(count) {
    this.#count = count;
    byId("counter").textContent = formatPlural(count, "answer", "answers");
  }

  /** Shows whether the previous answer was correct, if it was a gold task and the project gives feedback. */
  #showFeedback(feedback) {
    const container = byId("feedback");
    container.hidden = !feedback;
    if (!feedback) return;
    container.className = `notice ${feedback.right ? "good" : "warn"}`;
    container.textContent = feedback.right
      ? "Your previous answer was checked: it is right."
      : "Your previous answer was checked. " +
        `The correct answer was: ${answerText(this.#project, feedback.answer, this.#previousChunk)}`;
  }

  #announce(text) {
    byId("status").textContent = text;
  }
}
