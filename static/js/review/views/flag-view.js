import { actionButton, element, tightStack } from "../../dom.js";
import { commentList } from "../../flags/conversation.js";
import { pageURL } from "../../frame/project-nav.js";
import { formatDateTime } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { editCut } from "../../player/cut-editor.js";
import { TaskScreen } from "../../task-screen/task-screen.js";
import { canUndo, describeResult, describeUnchanged } from "../../tasks/task-actions.js";
import { labeledBox } from "../../ui/field.js";
import { askForLabel } from "../correct-label.js";
import { flagItem } from "../inbox/source.js";
import { KeptDrafts } from "./kept-drafts.js";

/** @typedef {import("../inbox.js").Outcome} Outcome */
/** @typedef {import("../../tasks/task-actions.js").TaskAction} TaskAction */

/** A flag or a question: the task without anybody's answer, the conversation, and what can be done about it. */
export class FlagView {
  #page;
  #inbox;
  #screen;
  /** @type {KeptDrafts<{text: string, shared: boolean}>} */
  #drafts = new KeptDrafts("flag");
  #shareLabel = labeledBox({ id: "share-reply" }, t("flags.share"));
  /** @type {HTMLInputElement} */
  #share = this.#shareLabel.control;
  #conversation = element("div", { class: "notice flag-conversation" });
  #answersLink = element("a", { class: "button quiet small" }, t("flags.see-answers"));
  /** @type {any} */
  #flag = null;
  #isSending = false;

  /**
   * @param {import("../inbox.js").Page} page
   * @param {HTMLElement} container
   * @param {import("../inbox.js").Inbox} inbox
   */
  constructor(page, container, inbox) {
    this.#page = page;
    this.#inbox = inbox;
    const once = (/** @type {(flag: any) => Promise<unknown>} */ work) => () => this.#exclusively(work);
    const discard = once((flag) => this.#discard(flag));
    const moveCut = once((flag) => this.#moveCut(flag));
    const resolve = once((flag) => this.#setResolved(flag, flag.resolved_at === null));
    // A stray Enter must not hand private details back to the annotators.
    const submit = () => (withholds(this.#flag) ? discard() : resolve());
    const later = t("review.later");
    const labelIt = actionButton("button quiet small", t("flags.label-myself"), () => this.#label(this.#flag));
    this.#screen = new TaskScreen(page, container, {
      note: t("flags.reply"),
      controls: element("div", { class: "row flag-controls" }, this.#shareLabel, this.#answersLink, labelIt),
      commands: [
        { id: "submit", action: "submit", look: "primary", label: "", run: submit },
        { id: "release", look: "outlined", label: t("flags.release"), run: resolve, when: () => withholds(this.#flag) },
        { id: "move-cut", look: "outlined", label: t("flags.move-cut"), run: moveCut, when: () => isCutWrongly(this.#flag) },
        { id: "skip", action: "skip", look: "quiet", label: later, keyName: later, run: () => inbox.later(flagItem(this.#flag)) },
        { id: "reply", look: "menu", label: t("flags.only-reply"), run: once((flag) => this.#replyOnly(flag)) },
        { id: "discard", action: "discard", look: "menu", label: t("flags.discard"), run: discard },
      ],
    });
    for (const control of [this.#screen.actions.note, this.#share]) control.addEventListener("input", () => this.#onInput());
  }

  get isEdited() {
    return this.#drafts.isEdited;
  }

  /** @param {import("../inbox.js").Item} item */
  async open({ id }) {
    const flag = await this.#page.api.get(this.#address({ id })).catch((/** @type {any} */ error) => {
      if (error.status !== 404) throw error;
    });
    if (!flag) return false;
    this.#flag = flag;
    const { task, reason, author } = flag;
    const isQuestion = reason === "question";
    const heading = {
      title: isQuestion ? t("flags.title.question") : t("flags.title.flag"),
      sequel: isQuestion ? "" : t(`flags.reason.${reason}`),
      task,
      facts: flag.resolved_at !== null && t("flags.resolved"),
    };
    const warning = withholds(flag) && element("p", { class: "notice warn" }, t("flags.withheld"));
    this.#showConversation(flag);
    this.#answersLink.setAttribute("href", pageURL(this.#page.project, "tasks", { task: task.id }));
    this.#screen.show(task, { heading, above: [this.#conversation, warning] });
    const { actions } = this.#screen;
    actions.noteLabel = t("flags.reply-to", { name: author });
    actions.button("release").hidden = !withholds(flag);
    actions.button("move-cut").hidden = !isCutWrongly(flag);
    const draft = this.#drafts.get(id);
    [actions.note.value, this.#share.checked] = [draft?.text ?? "", draft?.shared ?? false];
    this.#onInput();
    return flagItem(flag);
  }

  close() {
    this.#flag = null;
    this.#screen.close();
  }

  /** @param {{id: number}} flag */
  #address({ id }) {
    return `${this.#page.path}/flags/${id}`;
  }

  /** @param {any} flag */
  #showConversation({ comments, author, created_at: time }) {
    const byline = element("p", { class: "note muted" }, t("flags.by", { name: author, time: formatDateTime(time) }));
    const beginsWithNote = comments[0]?.created_at === time;
    this.#conversation.replaceChildren(tightStack(!beginsWithNote && byline, commentList(comments)));
  }

  #onInput() {
    const { actions } = this.#screen;
    const hasReply = actions.note.value.trim() !== "";
    this.#drafts.set(this.#flag.id, hasReply ? { text: actions.note.value, shared: this.#share.checked } : null);
    const outcome = withholds(this.#flag) ? "discard" : this.#flag.resolved_at === null ? "resolve" : "reopen";
    const alone = { discard: t("flags.discard"), resolve: t("flags.resolve"), reopen: t("flags.reopen") };
    actions.rename("submit", hasReply ? t(`flags.reply-and.${outcome}`) : alone[outcome]);
    actions.showProblem("");
  }

  /** @param {(flag: any) => Promise<unknown>} work is left out while other work is under way, so nothing is sent twice */
  async #exclusively(work) {
    const flag = this.#flag;
    if (this.#isSending) return;
    this.#isSending = true;
    try {
      await work(flag);
    } catch (/** @type {any} */ error) {
      if (flag === this.#flag) this.#screen.actions.showProblem(error.message);
      else this.#page.notice.showError(error);
    } finally {
      this.#isSending = false;
    }
  }

  /** @param {any} flag */
  async #sendReply(flag) {
    const draft = this.#drafts.get(flag.id);
    if (!draft) return;
    const updated = await this.#page.api.post(`${this.#address(flag)}/comments`, draft);
    this.#drafts.set(flag.id, null);
    if (flag !== this.#flag) return;
    this.#showConversation(updated);
    const { note } = this.#screen.actions;
    // What was typed while the reply was on its way stays.
    note.value = note.value.replace(draft.text, "");
    this.#onInput();
  }

  /** @param {any} flag */
  async #replyOnly(flag) {
    if (!this.#drafts.get(flag.id)) this.#screen.actions.showProblem(t("flags.reply-missing"));
    this.#screen.actions.note.focus();
    await this.#sendReply(flag);
  }

  /** @type {(flag: any, isResolved: boolean) => Promise<unknown>} */
  #putResolution(flag, isResolved) {
    return this.#page.api[isResolved ? "put" : "delete"](`${this.#address(flag)}/resolution`);
  }

  /** @type {(flag: any, isResolved: boolean) => Promise<void>} */
  async #setResolved(flag, isResolved) {
    await this.#sendReply(flag);
    await this.#putResolution(flag, isResolved);
    const describe = (/** @type {boolean} */ is) => (is ? t("flags.was-resolved") : t("flags.was-reopened"));
    const undo = () => this.#putResolution(flag, !isResolved).then(() => describe(!isResolved));
    this.#inbox.done(flagItem(flag), { text: describe(isResolved), undo });
  }

  /** @param {any} flag */
  async #moveCut(flag) {
    if (await editCut(this.#page.api, this.#page.project, flag.task)) await this.#setResolved(flag, true);
  }

  /** @param {any} flag is resolved as well, unless a second reviewer must agree */
  async #discard(flag) {
    await this.#sendReply(flag);
    const { action, outcome } = await this.#act(flag, { action: "discard" });
    const wasDiscarded = action.unchanged.some(({ reason }) => reason === "discarded");
    const staysAsItIs = flag.resolved_at !== null || (!wasDiscarded && action.changed === action.awaiting_expert);
    if (staysAsItIs) return this.#inbox.changed(flagItem(flag), outcome);
    await this.#putResolution(flag, true);
    // The flag comes back first, so that a private task is never served in between.
    const undo = () => this.#putResolution(flag, false).then(outcome.undo);
    this.#inbox.done(flagItem(flag), { text: outcome.text, undo });
  }

  /** @param {any} flag stays open, because its author may still wait for a reply */
  #label(flag) {
    const texts = {
      title: t("tasks.action.label-title", { count: 1 }), hint: t("tasks.action.label-hint"), action: t("tasks.action.label"),
    };
    return askForLabel(this.#page, flag.task, texts, async (label) => {
      const { outcome } = await this.#act(flag, { action: "label", label });
      return () => this.#inbox.changed(flagItem(flag), outcome);
    });
  }

  /** @type {(flag: any, request: object) => Promise<{action: TaskAction, outcome: Outcome}>} */
  async #act({ task }, request) {
    const { api, path } = this.#page;
    const action = await api.post(`${path}/task-actions`, { ...request, tasks: [task.id] });
    const text = [...describeResult(action), ...action.unchanged.map(describeUnchanged)].join(" ");
    const undo = async () => describeResult(await api.delete(`${path}/task-actions/${action.id}`)).join(" ");
    return { action, outcome: { text, undo: canUndo(action) ? undo : undefined } };
  }
}

/** @param {any} flag returns whether it keeps its task from everybody */
function withholds({ reason, resolved_at: resolvedAt }) {
  return reason === "private" && resolvedAt === null;
}

/** @param {any} flag */
function isCutWrongly({ reason, resolved_at: resolvedAt, task }) {
  return reason === "cut" && resolvedAt === null && task.audio !== null;
}
