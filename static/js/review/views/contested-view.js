import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { Notice } from "../../ui/notice.js";
import { askForMoreAnswers } from "../ask-more.js";
import { DecisionScreen } from "../decision-screen.js";
import { contestedSentences } from "./contested-heading.js";
import { KeptDrafts } from "./kept-drafts.js";
import { sendBackCommand } from "./send-back.js";
import { earlierDecisions, neighbourLabels, sourceLine } from "./task-background.js";

/** @typedef {import("../../task-screen/action-row.js").Command} Command */
/** @typedef {import("../inbox/source.js").Item} Item */
/** @typedef {import("../inbox.js").Outcome} Outcome */

/**
 * A contested task with its votes. A task is fetched only to be shown, because the server then counts its answers as
 * seen. The next one opens while the decision is being sent.
 */
export class ContestedView {
  #page;
  #inbox;
  /** @type {DecisionScreen} */
  #screen;
  /** @type {Item} the one that is open, or was last */
  #item = { kind: "contested", id: 0 };
  /** @type {{open: number, agreed: number} | null} the disputes that the task opened with */
  #disputes = null;
  /** @type {KeptDrafts<import("../decision-screen.js").Draft>} */
  #drafts = new KeptDrafts("contested");
  /** The ids of the tasks whose decisions could not be saved. */
  #unsaved = new Set();
  /** Apart from the page's notice, in which the next failing request would replace it. */
  #unsavedNotice = new Notice();

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {HTMLElement} container
   * @param {import("../inbox.js").Inbox} inbox
   */
  constructor(page, container, inbox) {
    this.#page = page;
    this.#inbox = inbox;
    /** @type {(id: string, look: Command["look"], label: string, run: () => unknown) => Command} */
    const command = (id, look, label, run) => ({ id, action: id, look, label, keyName: label, run });
    this.#screen = new DecisionScreen(page, container, {
      input: { showsVotes: true },
      onEdit: () => this.#onEdit(),
      commands: [
        command("submit", "primary", t("adjudicate.decide"), () => this.#decide()),
        command("ask-more", "outlined", t("adjudicate.ask-more"), () => this.#askMore()),
        command("skip", "quiet", t("review.later"), () => inbox.later(this.#item)),
        command("discard", "menu", t("adjudicate.discard"), () => this.#send({ action: "discard" })),
        sendBackCommand(page, () => this.#screen.task, () => inbox.open(this.#item)),
      ],
    });
  }

  get isEdited() {
    return this.#drafts.isEdited || this.#unsaved.size > 0;
  }

  /** @param {Item} item */
  async open(item) {
    const { api, path, project } = this.#page;
    const { tasks: [entry] } = await api.get(`${path}/adjudication?limit=1&task=${item.id}`);
    if (!entry) {
      this.#forget(item.id);
      return false;
    }
    const { task, opinions, history } = entry;
    this.#item = { ...item, number: task.number, chunk: task.chunk };
    this.#screen.show(task, {
      heading: { title: "", task, offersWho: task.annotations.length > 0 },
      above: [opinions > 0 && element("p", { class: "notice", id: "second-opinion" }, t("adjudicate.second-opinion"))],
      below: [neighbourLabels(project, entry), earlierDecisions(project, task, history), sourceLine(task)],
    });
    this.#disputes = this.#screen.input.disputes;
    this.#screen.restore(this.#drafts.get(item.id));
    this.#showProgress();
    return this.#item;
  }

  close() {
    this.#screen.close();
  }

  #onEdit() {
    this.#drafts.set(this.#item.id, this.#screen.draft);
    this.#showProgress();
  }

  #showProgress() {
    const { input, heading, actions, task } = this.#screen;
    heading.say(...contestedSentences(this.#page.project, task, this.#disputes, input.disputes));
    actions.setWaiting("submit", input.value === "");
  }

  #decide() {
    const label = this.#screen.requireAnswer();
    if (label === "") return;
    const annotation = this.#screen.task.annotations.find((/** @type {any} */ { answer }) => answer === label)?.id;
    this.#send({ action: "decide", ...(annotation ? { annotation } : { label }) });
  }

  async #askMore() {
    const item = this.#item;
    const outcome = await askForMoreAnswers((votes) => this.#post(item, { action: "more_votes", votes }));
    if (outcome) this.#inbox.done(item, outcome);
  }

  /** @param {object} request */
  #send(request) {
    const item = this.#item;
    this.#inbox.done(item, this.#post(item, request).catch((error) => this.#putBack(item, error)));
  }

  /** @type {(item: Item, request: object) => Promise<Outcome>} */
  async #post({ id, number }, request) {
    const { api } = this.#page;
    const { reasons, draft } = this.#screen;
    const { adjudication, task_state: state } = await api.post(`/tasks/${id}/adjudication`, { ...reasons, ...request });
    this.#forget(id);
    const undo = async () => {
      await api.delete(`/adjudications/${adjudication.id}`);
      this.#drafts.set(id, draft);
    };
    return { text: t(`adjudicate.outcome.${state}`, { task: String(number) }), undo };
  }

  /** @type {(item: Item, error: {status?: number, message: string}) => null} */
  #putBack(item, error) {
    const values = { task: String(item.number), reason: error.message };
    if (error.status === 409) {
      // Somebody else was faster, so there is nothing to try again.
      this.#forget(item.id);
      this.#page.notice.show("warn", t("adjudicate.refused", values));
    } else {
      this.#unsaved.add(item.id);
      this.#inbox.putBack(item);
      this.#page.notice.element.before(this.#unsavedNotice.element);
      this.#unsavedNotice.show("bad", t("adjudicate.not-saved", error.status === 0 ? { ...values, reason: "" } : values));
    }
    return null;
  }

  /** @param {number} id of a task that no longer waits */
  #forget(id) {
    this.#unsaved.delete(id);
    if (this.#unsaved.size === 0) this.#unsavedNotice.element.remove();
    this.#drafts.set(id, null);
  }
}
