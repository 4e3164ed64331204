import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { keyHint } from "../keys/keys.js";
import { said } from "../ui/said.js";
import { isComment, partTitle, questionAsProject, storedValue } from "./forms.js";
import { shapeOf } from "./question-shapes.js";
import { remarkList } from "./votes/remarks.js";
import { withVotes } from "./votes/shapes.js";

/** A longer question would not fit into its field. */
const MAX_PLACEHOLDER_LENGTH = 30;

/** One part of a form on the page, with its votes for a reviewer. Widgets bind keys, so slots are used again. */
export class FormSlot {
  element;
  widget;
  /** @type {import("./forms.js").Part} */
  part;
  #root = element("fieldset", { class: "stack tight", role: "none" });
  #subject = element("p", { class: "slot-subject" });
  #side = element("bdi", { class: "slot-side", "aria-hidden": "true" });
  /** For a reviewer, what the input does not show: who left it blank, or the comments. */
  #notes = element("div", { class: "slot-notes" });
  #clear;
  /** A long value is slow to convert, and is asked for several times with each key. */
  #last = { given: "", stored: "" };
  /** An expert reads comments, but writes none. */
  #isReadOnly;
  #isCommitted = false;
  /** @type {Record<string, any>} */
  #task = {};
  /** @type {import("./votes/form-votes.js").FormVotes | null} */
  #votes = null;
  #onChange;
  #showsWho = false;

  /**
   * @param {any} project
   * @param {import("./forms.js").Part} part
   * @param {{api: any, player?: any, isLabel: boolean, showsVotes: boolean, onChange: () => void,
   *   onChosen: () => void, onSubmit?: () => void, isWholeAnswer?: () => boolean}} options
   */
  constructor(project, part, { isLabel, showsVotes, onChange, onChosen, ...shared }) {
    const { question } = part;
    this.#isReadOnly = isLabel && isComment(question);
    const Widget = showsVotes && !this.#isReadOnly ? withVotes(question) : shapeOf(question);
    this.part = part;
    this.#onChange = () => {
      this.#showValue();
      onChange();
    };
    const options = { ...shared, showsVotes, root: this.#root, isInForm: true, onChange: this.#onChange, onChosen };
    // Under its field, the question need not name it.
    this.widget = new Widget(questionAsProject(project, { ...question, about: null }), options);
    this.#clear = actionButton("button quiet small", t("answers.form.clear"), () => this.#clearValue());
    // What is typed is cleared in its field.
    const clear = !isComment(question) && this.#clear;
    const optional = element("p", { class: "row note muted slot-optional" }, t("answers.form.optional"), clear);
    if (!this.#isReadOnly) this.#root.append(...this.widget.parts, question.optional ? optional : "");
    const properties = { class: "form-slot", dataset: { question: question.name } };
    this.element = element("div", { ...properties, role: "group" }, this.#subject, this.#root, showsVotes && this.#notes);
    if (this.#isReadOnly) this.#root.hidden = true;
    if (question.calls) this.element.classList.add("about-call");
    if (isComment(question) && !isLabel) this.#showAsComment();
  }

  /** @returns {string} */
  get value() {
    const given = this.#isReadOnly ? "" : (this.widget.draft ?? this.widget.value);
    if (given !== this.#last.given) this.#last = { given, stored: storedValue(this.part.question, given) };
    return this.#last.stored;
  }

  get isMissing() {
    if (this.widget.isUnfinished || (this.#votes && this.widget.disputes?.open)) return true;
    return this.value === "" && !this.part.question.optional && !this.#isReadOnly;
  }

  /** A question without parts is one dispute until it is answered. */
  get disputes() {
    return this.widget.disputes ?? { open: Number(this.isMissing), agreed: Number(this.isAgreed) };
  }

  /** Whether its vote has settled, so that a reviewer need not stop at it. */
  get isAgreed() {
    return this.#votes?.standing(this.part)?.state === "settled" && !this.isMissing;
  }

  get isEmpty() {
    return this.#isReadOnly && this.#notes.childElementCount === 0;
  }

  /** Whether the keys stop at it. */
  get isOpen() {
    return !this.#isReadOnly && !this.#isCommitted;
  }

  /** Whether Enter stops at it. A reviewer also has to look at an optional question that is disputed. */
  get isRequired() {
    return this.#votes ? !this.isAgreed : !this.part.question.optional;
  }

  get isTyped() {
    return Boolean(shapeOf(this.part.question).isTyped);
  }

  /** Whether it may stay blank, and would take a digit as text. */
  get isOptionalText() {
    const { question } = this.part;
    const hasChoices = this.#task.annotations?.length > 0 || this.#task.offered?.length > 0;
    return Boolean(question.optional && this.isTyped && !hasChoices);
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    if (showsWho === this.#showsWho) return;
    this.#showsWho = this.widget.showsWho = showsWho;
    this.#showNotes();
  }

  /** @param {boolean} isLocked */
  set isLocked(isLocked) {
    this.#root.disabled = isLocked || this.#isCommitted;
  }

  /**
   * @param {any} task
   * @param {string} value
   * @param {{prefill: string, votes: import("./votes/form-votes.js").FormVotes | null, fields: unknown,
   *   suggested?: object}} options
   */
  show({ id, swapped, language, chunk, drafts, committed }, value, { prefill, votes, fields, suggested }) {
    const { question, position, index, subject, text } = this.part;
    const offered = question.each ? drafts?.[question.name]?.[position] : drafts?.[question.name];
    this.#task = { id, swapped, language, offered, chunk: { text, duration: chunk.duration } };
    Object.assign(this.#task, { fields, options: this.part.options, details: votes?.standing(this.part)?.details });
    if (votes) this.#task.annotations = votes.annotations(this.part);
    this.#task.isSettled = !votes || votes.standing(this.part)?.state === "settled";
    this.#votes = votes;
    const isCommitted = Object.hasOwn(JSON.parse(committed ?? "{}"), question.name);
    if (isCommitted !== this.#isCommitted) this.#root.disabled = this.#isCommitted = isCommitted;
    // With texts to verify, the prefill waits in the field until it is chosen.
    this.widget.show({ ...this.#task, ...suggested, prefill }, value || (offered?.length ? "" : prefill));
    // An item, a turn or a call stands right above its questions, or else the dock names it beside them.
    this.#subject.hidden = subject === "" || index !== undefined || Boolean(question.about || question.calls);
    this.#subject.replaceChildren(said(subject));
    this.#side.textContent = this.#subject.hidden ? subject : "";
    if (subject) this.#root.querySelector("legend")?.prepend(this.#side);
    if (subject) this.element.ariaLabel = partTitle(this.part);
    this.#showNotes();
    this.#showValue();
  }

  /** Tells relations about the spans or segments that there are now. */
  followEnds() {
    const [{ options }, votes] = [this.part, this.#votes];
    if (!this.widget.followEnds?.(options, votes && (() => votes.annotations(this.part)))) return;
    this.#task = { ...this.#task, options };
    this.#showValue();
  }

  focus() {
    this.widget.focus();
  }

  /** Puts the caret into the text field, also where there are texts to choose from. */
  startWriting() {
    this.#root.querySelector("textarea")?.focus();
  }

  /** @param {string} digit */
  press(digit) {
    return this.widget.press?.(digit);
  }

  #clearValue() {
    this.widget.show(this.#task, "");
    this.#onChange();
    this.focus();
  }

  /** In the dock, a comment is one line that has its question as the placeholder. */
  #showAsComment() {
    const field = this.#root.querySelector(".written");
    if (!field) return;
    const question = field.ariaLabel ?? "";
    field.placeholder = this.part.question.optional ? t("answers.form.optional-comment", { question }) : question;
    field.before(keyHint("comment"));
    this.element.classList.add("comment");
    this.element.classList.toggle("brief", question.length <= MAX_PLACEHOLDER_LENGTH && !this.part.subject);
  }

  #showValue() {
    this.#clear.classList.toggle("spent", this.value === "");
    const isContested = this.#votes?.standing(this.part)?.state === "contested";
    this.element.classList.toggle("undecided", isContested && (this.isMissing || this.value === ""));
  }

  #showNotes() {
    if (!this.#votes) return;
    const [remarks, blanks] = [this.#isReadOnly ? this.#votes.remarks(this.part) : [], this.#votes.blanks(this.part)];
    this.#notes.replaceChildren();
    if (blanks > 0) this.#notes.append(element("p", { class: "note muted" }, t("review.form.blanks", { number: blanks })));
    if (remarks.length === 0) return;
    this.#notes.append(element("p", { class: "note muted" }, partTitle(this.part)), remarkList(remarks, this.#showsWho));
  }
}
