import { answerText, shapeOf } from "../answers/shapes.js";
import { byId, element, tightStack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { onPreferencesChange, preference } from "../keys/preferences.js";
import { Notice } from "../ui/notice.js";
import { excerpt } from "../ui/said.js";
import { quoted } from "./history-view.js";

const SINGLE_CHOICES = ["classification", "rating", "pairwise"];

/** Shows one task: its recording, the input for its answer, and the buttons that fit. */
export class TaskView {
  #project;
  #player;
  #textContext;
  #input;
  #flags;
  #feedback = new Notice(byId("feedback"));
  // These move into the input, which takes them off the page when it changes its layout.
  #actions = byId("actions");
  #neighbours = byId("text-context");

  constructor({ project, player, textContext, input, flags }) {
    this.#project = project;
    this.#player = player;
    this.#textContext = textContext;
    this.#input = input;
    this.#flags = flags;
    onPreferencesChange(() => this.#showSubmitHint());
  }

  /** Shows a task to answer. */
  showHeld({ assignment, task, returned }, draft) {
    task.assignment = assignment;
    const remark = returned && [element("p", {}, t("desk.returned")), returned.remark && quoted(returned.remark)];
    this.#show(task, draft || returned?.answer || task.suggestion || "", { context: remark, tone: "warn" });
    byId("suggested").hidden = !task.suggestion || Boolean(returned);
    setButtons(t("desk.submit"), t("desk.skip"));
  }

  /** Fills in a suggestion that arrived after its task, without interrupting the recording or a dialog. */
  showSuggestion(task) {
    const hadFocus = byId("answer").contains(document.activeElement);
    this.#input.show(task, task.suggestion);
    if (hadFocus) this.#input.focus();
    byId("suggested").hidden = false;
    this.announce(t("desk.suggested"));
  }

  /** Shows an earlier answer, to correct it if that is possible. */
  showOwn({ task, answer, counted, changeable }, draft) {
    const closed = counted ? t("desk.own.closed") : t("desk.refused.kept");
    const context = element("p", {}, changeable ? t("desk.own.correcting") : closed);
    this.#show(task, (changeable && draft) || answer, { context, isLocked: !changeable });
    byId("suggested").hidden = true;
    setButtons(t("desk.own.save"), t("desk.own.back"));
    if (!changeable) byId("skip").focus();
  }

  hide() {
    for (const id of ["tape", "player", "answer-form", "flag"]) byId(id).hidden = true;
    byId("desk").classList.remove("wide", "has-dock");
    this.#player.unload();
    this.#textContext.show(null);
    this.#flags.show(null);
  }

  /** Shows what is wrong with the answer, or nothing for "". */
  showProblem(message) {
    byId("answer-problem").textContent = message;
    byId("answer-problem").hidden = message === "";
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
    byId("answer-form").hidden = byId("flag").hidden = false;
    byId("answer-form").dataset.task = task.id;
    byId("tape").hidden = byId("player").hidden = !task.audio;
    byId("submit").hidden = isLocked;
    byId("silence").hidden = isLocked || !shapeOf(this.#project).isTranscript;
    byId("whisper-offer").hidden = Boolean(task.suggestion) || Boolean(context);
    byId("context").hidden = !context;
    byId("context").className = `notice ${tone}`;
    byId("context").replaceChildren(tightStack(context));
    this.showProblem("");
    this.#input.isLocked = false;
    this.#input.show(task, value);
    this.#input.isLocked = isLocked;
    this.#arrange(isLocked);
    this.#showSubmitHint();
    const { dock } = this.#input;
    for (const pane of [window, byId("desk"), dock?.reading, dock?.questions]) pane?.scrollTo({ top: 0 });
    this.#input.focus();
    this.#player.load(task);
    this.#textContext.show(task);
    this.#flags.show(task);
  }

  /** The buttons stay in view with the questions or the chosen labels. A locked input would disable them. */
  #arrange(isLocked) {
    const form = byId("answer-form");
    const { dock } = this.#input;
    const parent = (!isLocked && (dock?.questions ?? form.querySelector(".answer-input > .chosen-labels"))) || form;
    if (this.#actions.parentElement !== parent) parent.append(this.#actions);
    if (dock) dock.reading.append(this.#neighbours);
    else form.after(this.#neighbours);
    byId("desk").classList.toggle("has-dock", dock !== null);
    byId("desk").classList.toggle("wide", form.querySelector(".task-items, .pair, .segment-editor") !== null);
  }

  #showSubmitHint() {
    const [first, ...others] = this.#project.form.questions.filter(({ retired }) => !retired);
    const isOneChoice = others.length === 0 && SINGLE_CHOICES.includes(first?.kind) && !first.each && first.match !== "path";
    byId("choice-submits").hidden = !isOneChoice || this.#input.isLocked || !preference("choice-submits", true);
  }
}

function setButtons(submit, skip) {
  byId("submit").firstChild.textContent = submit;
  byId("skip").firstChild.textContent = skip;
}
