import { metadataText } from "../answers/metadata.js";
import { answerText } from "../answers/shapes.js";
import { byId, element } from "../dom.js";
import { formatDateTime, formatPlural, formatSeconds } from "../i18n/format.js";

/** Takes an expert through the contested tasks: each is decided, sent back for more answers, discarded or skipped. */
export class AdjudicationQueue {
  #api;
  #path;
  #project;
  #picker;
  #answers;
  #decision;
  #notice;
  #queue = [];
  /** The pagination cursor: the id of the last task fetched. */
  #after = null;
  #current = null;
  #remaining = 0;
  #lastAdjudication = null;
  #isBusy = false;

  /**
   * @param {object} parts `api`, `project`, `picker` (a `WordPicker`), `answers` (an `AnswerList`), `decision` (a
   *   `DecisionForm`), `notice`
   */
  constructor({ api, project, picker, answers, decision, notice }) {
    this.#api = api;
    this.#path = `/projects/${project.id}`;
    this.#project = project;
    this.#picker = picker;
    this.#answers = answers;
    this.#decision = decision;
    this.#notice = notice;
  }

  get isReady() {
    return this.#current !== null && !this.#isBusy;
  }

  /** Loads the queue from the start. */
  async start() {
    this.#after = null;
    this.#queue = [];
    await this.next();
    await this.#showHistory();
  }

  /** Moves to the next task without deciding the current one. */
  async next() {
    try {
      if (this.#queue.length === 0) await this.#fetch();
    } catch (error) {
      return this.#notice.show("bad", error.message, [{ label: "Try again", onClick: () => this.next() }]);
    }
    this.#current = this.#queue.shift() ?? null;
    if (this.#current) this.#show();
    else this.#showDone();
  }

  decide() {
    const { problem, draft } = this.#decision.draft;
    if (problem) return this.#decision.showError(problem);
    return this.#submit({ action: "decide", ...draft });
  }

  askMore(votes) {
    return this.#submit({ action: "more_votes", ...(votes ? { votes } : {}) });
  }

  discard() {
    return this.#submit({ action: "discard" });
  }

  async undo(adjudication = this.#lastAdjudication) {
    if (!adjudication || this.#isBusy) return;
    try {
      await this.#api.delete(`/adjudications/${adjudication.id}`);
    } catch (error) {
      return this.#notice.show("bad", error.message);
    }
    this.#lastAdjudication = null;
    this.#notice.show("good", `Undone: task ${adjudication.task} is contested again.`);
    await this.start();
  }

  async #fetch() {
    const query = new URLSearchParams({ limit: 20 });
    if (this.#after !== null) query.set("after", this.#after);
    const page = await this.#api.get(`${this.#path}/adjudication?${query}`);
    this.#queue = page.tasks;
    this.#after = page.tasks.at(-1)?.task.id ?? this.#after;
    this.#setRemaining(page.remaining);
  }

  #setRemaining(remaining) {
    this.#remaining = remaining;
    const { experts } = this.#project.adjudication;
    const expertsNote = experts > 1 ? `, each decided by ${experts} experts` : "";
    byId("remaining").textContent = `${formatPlural(remaining, "contested task", "contested tasks")}${expertsNote}`;
  }

  async #submit(draft) {
    if (!this.isReady) return;
    const { task } = this.#current;
    this.#isBusy = true;
    let outcome;
    try {
      outcome = await this.#api.post(`/tasks/${task.id}/adjudication`, { ...this.#decision.reasons, ...draft });
    } catch (error) {
      this.#isBusy = false;
      if (error.status === 409) {
        return this.#notice.show("warn", error.message, [{ label: "Next task", onClick: () => this.next() }]);
      }
      return this.#decision.showError(error.message);
    }
    this.#isBusy = false;
    this.#lastAdjudication = outcome.adjudication;
    if (outcome.task_state !== "contested") this.#setRemaining(this.#remaining - 1);
    this.#notice.show("good", describeOutcome(outcome, this.#project, task.chunk), [
      { label: "Undo", onClick: () => this.undo(outcome.adjudication) },
    ]);
    await this.next();
    await this.#showHistory();
  }

  #show() {
    const { task, history, opinions } = this.#current;
    byId("task").hidden = false;
    byId("done").hidden = true;
    byId("task-origin").textContent = describeTask(task);
    const isText = task.chunk.text !== null;
    byId("audio").hidden = isText;
    byId("passage").hidden = !isText || task.chunk.text === "" || this.#project.answer_shape === "spans";
    byId("passage").textContent = task.chunk.text ?? "";
    const metadata = metadataText(task.chunk);
    byId("metadata").hidden = metadata === "";
    byId("metadata").textContent = metadata;
    if (isText) byId("audio").removeAttribute("src");
    else byId("audio").src = `/api/v1/tasks/${task.id}/audio`;
    const entries = [
      ...(opinions > 0 ? ["Another expert has already decided. Their decision is hidden until you make yours."] : []),
      ...history.map((entry) => describeAdjudication(entry, this.#project)),
    ];
    byId("history").replaceChildren(...entries.map((text) => element("li", {}, text)));
    byId("reason").textContent = task.reason;
    this.#picker.show(task.words);
    this.#answers.show(task, this.#project);
    this.#decision.reset(task.chunk);
  }

  #showDone() {
    byId("audio").removeAttribute("src");
    byId("task").hidden = true;
    byId("done").hidden = false;
    byId("done-text").textContent = "Check again for newly contested tasks and any that you skipped.";
    byId("done-title").focus();
  }

  async #showHistory() {
    const { adjudications } = await this.#api.get(`${this.#path}/adjudications?limit=20`);
    byId("acts-frame").hidden = adjudications.length === 0;
    this.#lastAdjudication ??= adjudications.find((entry) => entry.undone_at === null) ?? null;
    byId("acts").replaceChildren(
      ...adjudications.map((entry) =>
        element(
          "li",
          {},
          `Task ${entry.task}: ${describeAdjudication(entry, this.#project)} `,
          entry.undone_at === null &&
            element("button", { class: "button small", type: "button", on: { click: () => this.undo(entry) } }, "Undo"),
        ),
      ),
    );
  }
}

function describeTask({ id, chunk }) {
  const span = chunk.start === null ? "" : `, ${formatSeconds(chunk.start)} to ${formatSeconds(chunk.end)}`;
  return `Task ${id} · ${chunk.filename}, chunk ${chunk.ordinal + 1}${span}`;
}

function describeOutcome({ adjudication, task_state: state }, project, chunk) {
  const { task, action, label } = adjudication;
  if (state === "settled") return `Task ${task} is settled: ${answerText(project, label, chunk)}`;
  if (state === "discarded") return `Task ${task} is discarded.`;
  if (action === "more_votes") return `Task ${task} is open for more answers.`;
  return `Your decision on task ${task} is saved and needs a second expert to agree.`;
}

function describeAdjudication(adjudication, project) {
  const { action, label, votes, errors, note, expert, created_at: at, undone_at: undone } = adjudication;
  const summary = {
    decide: label === null ? "" : `decided “${answerText(project, label)}”`,
    more_votes: `asked for ${formatPlural(votes ?? 0, "more answer", "more answers")}`,
    discard: "discarded it",
  }[action];
  const reasons = [...errors, note].filter(Boolean).join(", ");
  return `${expert} ${summary}${reasons && ` (${reasons})`}, ${formatDateTime(at)}${undone === null ? "" : "; undone"}`;
}
