import { answerText, shapeOf } from "../answers/shapes.js";
import { byId, element, tightStack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { onPreferencesChange, preference } from "../keys/preferences.js";
import { TaskScreen } from "../task-screen/task-screen.js";
import { Notice } from "../ui/notice.js";
import { excerpt } from "../ui/said.js";
import { quoted } from "./history-view.js";

const SINGLE_CHOICES = ["classification", "rating", "pairwise"];

/** The task screen as an annotator has it, with the hints and messages that only labeling needs. */
export class TaskView {
  screen;
  #project;
  #feedback = new Notice(byId("feedback"));
  #context = element("div", { class: "notice", id: "context", hidden: true });
  #suggested = element("p", { class: "muted", id: "suggested", hidden: true }, t("desk.suggested"));
  #noSuggestion = element("p", { class: "muted", id: "no-suggestion", hidden: true });
  #choiceSubmits = element("span", { class: "caption", id: "choice-submits", hidden: true }, t("desk.choice-submits"));
  #whisperOffer = element("p", { class: "notice-area note", id: "whisper-offer", hidden: true });
  /** @type {(task: any) => void} is told the task that is shown, or null */
  onShow = () => {};

  /**
   * @param {{api: import("../api.js").API, project: any}} page
   * @param {object} options those of `TaskScreen`
   */
  constructor(page, options) {
    this.#project = page.project;
    const pane = byId("task-pane");
    const pending = element("p", { class: "muted", id: "suggestion-pending", hidden: true }, t("desk.suggestion-pending"));
    const notices = [this.#context, this.#suggested, this.#noSuggestion, pending];
    this.screen = new TaskScreen(page, pane, { ...options, notices });
    const { actions } = this.screen;
    actions.button("silence").classList.add("push");
    actions.row.append(this.#choiceSubmits);
    actions.element.append(this.#whisperOffer);
    this.screen.element.append(...pane.children);
    this.screen.clear();
    onPreferencesChange(() => this.#showSubmitHint());
  }

  /** Shows a task to answer. */
  showHeld({ assignment, task, returned }, draft) {
    task.assignment = assignment;
    const remark = returned && [element("p", {}, t("desk.returned")), returned.remark && quoted(returned.remark)];
    this.#suggested.hidden = !task.suggestion || Boolean(returned);
    // While a suggestion may still come, another line says so.
    this.#explainMissingSuggestion(returned || task.may_get_suggestion ? undefined : task.no_suggestion);
    this.#nameButtons(t("desk.submit"), t("desk.skip"));
    this.#show(task, draft || returned?.answer || task.suggestion || "", { context: remark, tone: "warn" });
  }

  /**
   * Fills in a suggestion that arrived after its task, without interrupting the recording or a dialog. If none will come,
   * says why.
   */
  showSuggestion(task) {
    if (!task.suggestion) return this.#explainMissingSuggestion(task.no_suggestion);
    const hadFocus = byId("answer").contains(document.activeElement);
    this.screen.input.show(task, task.suggestion);
    if (hadFocus) this.screen.focus();
    this.#suggested.hidden = false;
    this.announce(t("desk.suggested"));
  }

  /** Shows an earlier answer, to correct it if that is possible. */
  showOwn({ task, answer, counted, changeable }, draft) {
    const closed = counted ? t("desk.own.closed") : t("desk.refused.kept");
    const context = element("p", {}, changeable ? t("desk.own.correcting") : closed);
    this.#suggested.hidden = this.#noSuggestion.hidden = true;
    this.#nameButtons(t("desk.own.save"), t("desk.own.back"));
    this.#show(task, (changeable && draft) || answer, { context, isLocked: !changeable });
    if (!changeable) this.screen.actions.button("skip").focus();
  }

  hide() {
    byId("flag").hidden = true;
    this.screen.clear();
    this.onShow(null);
  }

  /** Shows whether an answer to a gold task was correct. Without `feedback`, removes that message. */
  showFeedback(feedback, { task, answer } = {}) {
    if (!feedback) return this.#feedback.clear();
    // The message quotes the user's answer, because they may have given others since.
    const text = (stored) => answerText(this.#project, stored, task.chunk, { ...task, limitedTo: feedback.answer });
    const values = { own: excerpt(text(answer)), answer: text(feedback.answer) };
    if (feedback.right) this.#feedback.show("good", t("desk.feedback.right", values));
    else this.#feedback.show("warn", t("desk.feedback.wrong", values));
  }

  announce(text) {
    byId("status").textContent = text;
  }

  #show(task, value, { context, tone = "", isLocked = false }) {
    const { actions } = this.screen;
    byId("flag").hidden = false;
    actions.button("submit").hidden = isLocked;
    actions.button("silence").hidden = isLocked || !shapeOf(this.#project).isTranscript;
    this.#whisperOffer.hidden = Boolean(task.suggestion) || Boolean(context);
    this.#context.hidden = !context;
    this.#context.className = `notice ${tone}`;
    this.#context.replaceChildren(tightStack(context));
    this.screen.show(task, { value, isLocked });
    this.#showSubmitHint();
    this.onShow(task);
  }

  /** @param {string} [reason] */
  #explainMissingSuggestion(reason) {
    this.#noSuggestion.hidden = !reason;
    if (reason) this.#noSuggestion.textContent = t(`desk.no-suggestion.${reason.replace("_", "-")}`);
  }

  #nameButtons(submit, skip) {
    this.screen.actions.rename("submit", submit);
    this.screen.actions.rename("skip", skip);
  }

  #showSubmitHint() {
    const [first, ...others] = this.#project.form.questions.filter(({ retired }) => !retired);
    const isOneChoice = others.length === 0 && SINGLE_CHOICES.includes(first?.kind) && !first.each && first.match !== "path";
    this.#choiceSubmits.hidden = !isOneChoice || this.screen.input.isLocked || !preference("choice-submits", true);
  }
}
