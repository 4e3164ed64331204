import { element } from "../dom.js";
import { FieldLoader } from "../fields/field-loader.js";
import { FieldsView } from "../fields/fields-view.js";
import { fieldValues, formAsShown, itemOrder, questionTitle, sideOrder } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { SegmentQuestions } from "../segments/segment-questions.js";
import { CallQuestions } from "./call-questions.js";
import { DraftGate } from "./draft-gate.js";
import { FormCursor } from "./form-cursor.js";
import { FormSlot } from "./form-slot.js";
import {
  commonPart, formAsAsked, isAsked, isComment, markedField, partTitle, partsOf, questionAsProject, readValues, valueAt,
  writeValues,
} from "./forms.js";
import { answerText, shapeOf } from "./question-shapes.js";
import { showSide } from "./side-tabs.js";
import { bringIntoSight } from "./sight.js";
import { ToolPane } from "./spans/tool-pane.js";
import { FormVotes } from "./votes/form-votes.js";

/**
 * @typedef {import("./forms.js").Part} Part
 * @typedef {import("./forms.js").Values} Values
 */

/** The input for a form: the task's fields, and the input of its kind for each question that is asked. */
export class FormAnswer {
  static shape = "form";
  static isJSON = true;
  static hasQuestions = true;
  static ownKey = "Enter";

  /**
   * @param {{form: import("./forms.js").Form}} project
   * @param {string} answer
   * @param {object} chunk
   * @param {{limitedTo?: string, omitsSoleTitle?: boolean} & import("../fields/values.js").Shuffle} options
   */
  static describe(project, answer, chunk, { limitedTo = answer, omitsSoleTitle = false, ...task }) {
    const form = formAsShown(project.form, task);
    const [values, shown] = [answer, limitedTo].map((each) => readValues(form, each));
    const fields = fieldValues(form, { chunk });
    const answered = form.questions.filter(({ name }) => shown.get(name)?.some(Boolean));
    // What is said about a segment stands with it.
    const timed = answered.filter((question) => shapeOf(question).isTimed).map(({ name }) => name);
    const lines = answered.filter(({ each }) => !timed.includes(each)).map((question) => {
      const about = (/** @type {number} */ position) => answered
        .filter((child) => child.each === question.name && valueAt(values, child, position) !== "")
        .map((child) => answerText(
          questionAsProject(project, child), valueAt(values, child, position), commonPart(form, child, fields, values),
        )).join(", ");
      const [own, parts] = [questionAsProject(project, question), partsOf(form, question, fields, values)];
      const texts = (values.get(question.name) ?? []).map((value, position) =>
        value === "" ? "–" : answerText(own, value, parts[position], { about }),
      );
      if (omitsSoleTitle && form.questions.length === 1) return texts.join(" | ");
      return `${questionTitle(form, question).replace(/[.。]+$/, "").replace(/(?<![?!:؟？！])$/, ":")} ${texts.join(" | ")}`;
    });
    return lines.join("\n") || t("answers.form.blank");
  }

  parts;
  showsText = true;
  #project;
  #form;
  #options;
  #fieldPane = element("div", { class: "form-fields", tabindex: -1, role: "group", "aria-label": t("fields.all") });
  #questionPane = element("div", { class: "form-questions" });
  #panes = element("div", { class: "form-panes" }, this.#fieldPane, this.#questionPane);
  /** In the dock, a column of questions for each compared text. */
  #sidePane = element("div", { class: "side-questions" });
  #toolPane = new ToolPane();
  dockedParts = [this.#toolPane.element, this.#sidePane, this.#questionPane];
  /** @type {CallQuestions | null} only for a form that asks about tool calls */
  #calls = null;
  #isDocked = false;
  #showsWho = false;
  #cursor;
  /** @type {any} */
  #gate = new DraftGate(() => this.#commit());
  /** @type {Map<string, {slots: FormSlot[], used: Map<string, FormSlot>}>} by question; `used` is by a part's key */
  #pools = new Map();
  /** @type {Map<string, SegmentQuestions>} by the question that asks for the segments */
  #segments = new Map();
  /** @type {any} */
  #task = null;
  /** @type {FieldsView | null} */
  #fields = null;
  /** @type {FormVotes | null} */
  #votes = null;
  /** @type {Values} */
  #values = new Map();

  /**
   * @param {{form: import("./forms.js").Form}} project
   * @param {{api: any, player?: any, root: HTMLElement, onChange: () => void, isLabel?: boolean,
   *   onSubmit?: () => void, showsVotes?: boolean}} options
   */
  constructor(project, { api, player, root, onChange, onSubmit, isLabel = false, showsVotes = false }) {
    this.#project = project;
    this.#form = project.form;
    this.#cursor = new FormCursor(root, this.#fieldPane, () => this.#task?.chunk.duration > 0);
    const followUps = this.#form.questions.filter((question) => question.when && !question.each && !isComment(question));
    this.#questionPane.classList.toggle("grows", followUps.length > 0);
    this.#cursor.onMark = ({ part }) => {
      const side = this.#sideOf(part);
      if (side) showSide(side);
      this.#showTools();
    };
    if (this.#form.questions.some(({ calls }) => calls)) this.#askAboutCalls();
    const changed = () => {
      this.#update();
      onChange();
    };
    this.#options = {
      api, player, isLabel, showsVotes, onChange: changed, onChosen: () => this.#cursor.moveOn(),
      onSubmit, isWholeAnswer: () => this.#isSingle,
    };
    this.parts = [element("div", { class: "form-answer" }, this.#panes, this.#cursor.status)];
  }

  get #isSingle() {
    const asked = this.#form.questions.filter(({ retired }) => !retired);
    return asked.length === 1 && !asked[0].each;
  }

  get text() {
    return this.#fieldPane;
  }

  get outline() {
    return this.#fields?.outline;
  }

  get value() {
    return this.#missing || this.#unfinishedSegments ? "" : writeValues(this.#form, this.#values);
  }

  get draft() {
    return this.#cursor.slots.some((slot) => slot.value !== "") ? writeValues(this.#form, this.#values) : "";
  }

  get missingMessage() {
    const slot = this.#missing;
    if (!slot) return this.#unfinishedSegments?.missingMessage ?? "";
    if (slot === this.#gate) return t("answers.missing.commit");
    if (slot.widget.disputes?.open) return slot.widget.missingMessage;
    return t("answers.missing.form", { question: partTitle(slot.part), hint: slot.widget.missingMessage });
  }

  get disputes() {
    const slots = this.#cursor.slots
      .filter(({ part: { question } }) => !isComment(question) && !this.#segments.has(question.each));
    const gaps = [...this.#segments.values()].reduce((sum, { missingCount }) => sum + missingCount, 0);
    if (slots.length === 1 && gaps === 0) return slots[0].widget.disputes ?? null;
    const total = (/** @type {"open" | "agreed" | "outvoted"} */ key) =>
      slots.reduce((sum, { disputes }) => sum + (disputes[key] ?? 0), 0);
    return { open: gaps + total("open"), agreed: total("agreed"), outvoted: total("outvoted") };
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    this.#showsWho = showsWho;
    for (const { slots } of this.#pools.values()) for (const slot of slots) slot.showsWho = showsWho;
    for (const questions of this.#segments.values()) questions.showsWho = showsWho;
    if (this.#calls) this.#calls.showsWho = showsWho;
  }

  get currentQuestion() {
    return this.#cursor.current?.element;
  }

  get textToWrite() {
    return this.#cursor.textToWrite;
  }

  /** The answers that undoing brings back. Segments and what is said about them have their own steps to undo. */
  get undoState() {
    const entries = Object.entries(JSON.parse(this.draft || "{}"));
    const answer = JSON.stringify(Object.fromEntries(entries.filter(([name]) => !this.#isOnTimeline(name))));
    const widgets = Object.fromEntries(this.#cursor.slots.map((slot) => [slotID(slot), slot.widget?.undoState]));
    return JSON.stringify({ answer, widgets });
  }

  /** @param {boolean} isDocked */
  set isDocked(isDocked) {
    this.#isDocked = isDocked;
    if (!isDocked) this.#fieldPane.after(this.#questionPane);
  }

  /** @param {boolean} isLocked */
  set isLocked(isLocked) {
    const groups = [...this.#pools.values(), ...this.#segments.values()];
    for (const { slots } of groups) for (const slot of slots) slot.isLocked = isLocked;
  }

  /**
   * @param {any} task
   * @param {string} value may leave out any question
   */
  show(task, value) {
    // A suggestion that arrives late must not interrupt reading or listening.
    if (task.chunk !== this.#task?.chunk) {
      this.#fields = new FieldsView(this.#options.api, this.#form, task);
      this.#fieldPane.replaceChildren(this.#fields.element);
      this.#sidePane.replaceChildren();
      this.#fieldPane.hidden = this.#fields.element.childElementCount === 0;
    }
    this.#task = task;
    this.#form = formAsShown(formAsAsked(this.#project.form, task, this.#options.isLabel), task);
    for (const pane of [this.#panes, this.#questionPane]) pane.classList.toggle("single", this.#isSingle);
    this.#votes = this.#options.showsVotes ? new FormVotes(this.#project, task) : null;
    this.#calls?.start(this.#isDocked ? this.#fields : null, this.#votes);
    for (const { used } of this.#pools.values()) used.clear();
    this.#update(this.#withCommitted(value) || this.#votes?.settled);
    this.#cursor.rewind();
  }

  /**
   * Goes back or forward to an `undoState`, and to the question that it changes.
   *
   * @param {string} state
   */
  restore(state) {
    const stateOf = (/** @type {FormSlot} */ slot) => slot.widget?.undoState ?? slot.value;
    const before = new Map(this.#cursor.slots.map((slot) => [slot, stateOf(slot)]));
    for (const [name, { used }] of this.#pools) if (!this.#isOnTimeline(name)) used.clear();
    const { answer, widgets } = JSON.parse(state);
    this.#update(this.#withCommitted(answer));
    for (const slot of this.#cursor.slots) if (slotID(slot) in widgets) slot.widget.restore(widgets[slotID(slot)]);
    const changed = this.#cursor.slots.find((slot) => stateOf(slot) !== (before.get(slot) ?? ""));
    // In an optional text, the next undo key would be the field's own.
    if (changed?.isOptionalText && !changed.element.hidden) changed.element.scrollIntoView({ block: "nearest" });
    else this.#cursor.goTo(changed);
  }

  startWriting() {
    const slot = this.textToWrite;
    this.#cursor.goTo(slot);
    slot?.startWriting();
  }

  focus() {
    // Everybody starts by reading, so the page does not scroll to the question.
    if (!this.#votes || ![...this.#segments.values()].some((own) => own.focusFirstGap())) this.#cursor.focus();
    if (this.#votes && this.currentQuestion?.closest(".dock")) bringIntoSight(this.currentQuestion);
    if (this.#votes) this.#calls?.follow(this.#cursor.current);
  }

  focusMissing() {
    if (this.#missing || !this.#unfinishedSegments) this.#cursor.goTo(this.#missing);
    else this.#unfinishedSegments.focusMissing();
  }

  /** @param {string} digit */
  press(digit) {
    return this.#cursor.press(digit);
  }

  /** @param {number} index */
  takeProposal(index) {
    return Boolean(this.#cursor.current?.widget?.takeProposal?.(index));
  }

  revisitDecision() {
    const slot = [...this.#cursor.slots].reverse().find(({ widget }) => widget?.revisitDecision?.());
    if (slot) this.#cursor.goTo(slot);
    return slot !== undefined;
  }

  /** @param {any[]} tasks */
  async prefetch(tasks) {
    for (const task of tasks) await new FieldLoader(this.#options.api, this.#form, task).prefetch();
  }

  #askAboutCalls() {
    const calls = (this.#calls = new CallQuestions(this.#project, this.#cursor, this.#questionPane));
    this.#cursor.onArrive = (slot, from) => calls.follow(slot, from);
    this.#cursor.reveal = (slot) => calls.reveal(slot);
    this.dockedParts.unshift(calls.tools);
  }

  async #commit() {
    const [task, names] = [this.#task, this.#task.deferred_drafts];
    if (this.#missing !== this.#gate) return this.focusMissing();
    if (this.#unfinishedSegments) return this.#unfinishedSegments.focusMissing();
    await this.#gate.open(this.#options.api, task, this.draft || "{}");
    if (task !== this.#task) return;
    this.show(task, this.draft);
    this.#cursor.goTo(this.#cursor.slots.find(({ part }) => names.includes(part.question.name)));
  }

  /** @param {string} value in which the answers that can no longer change are put back */
  #withCommitted(value) {
    const { committed } = this.#task;
    return committed ? JSON.stringify({ ...JSON.parse(value || "{}"), ...JSON.parse(committed) }) : value;
  }

  /** @param {string} name of a question */
  #isOnTimeline(name) {
    const question = this.#form.questions.find((each) => each.name === name);
    return this.#segments.has(name) || this.#segments.has(question?.each);
  }

  get #unfinishedSegments() {
    return [...this.#segments.values()].find(({ missingMessage }) => missingMessage !== "");
  }

  get #missing() {
    return this.#cursor.slots.find((slot) => slot.isMissing);
  }

  /**
   * Works out what is asked now. A question that is no longer asked keeps its value, in case it comes back.
   *
   * @param {string} [start] the answer from which new slots take their values
   */
  #update(start = "") {
    const form = this.#form;
    const [fields, initial] = [fieldValues(form, this.#task), readValues(form, start)];
    const isOwn = start !== "" && start !== this.#task.suggestion;
    /** @type {FormSlot[][]} neighbouring questions about the same elements are one run */
    const runs = [];
    let isGated = false;
    this.#values = new Map();
    for (const [number, question] of form.questions.entries()) {
      const previous = form.questions[number - 1];
      const hasSameElements = question.each && question.each === previous?.each && !question.calls === !previous.calls;
      if (question.about ? !previous?.about : !hasSameElements) runs.push([]);
      const aboutSegments = this.#segments.get(question.each)
        ?.ask(commonPart(form, question, fields, this.#values), this.#values);
      if (aboutSegments) {
        runs[runs.length - 1].push(...aboutSegments.slots);
        this.#values.set(question.name, aboutSegments.values);
        continue;
      }
      const isDeferred = this.#task.deferred_drafts?.includes(question.name);
      // What somebody has left blank on purpose stays blank.
      const prefills = !this.#options.isLabel && !isDeferred && !(isOwn && question.optional);
      const values = partsOf(form, question, fields, this.#values).map((part) => {
        const value = valueAt(initial, question, part.position);
        // A reviewer reads the comments before choosing, whatever their condition.
        const asked = (this.#votes !== null && isComment(question)) || isAsked(form, part, this.#values);
        if (!asked && value === "") return "";
        const slot = this.#slot(part, value, prefills ? part.prefill : "", initial);
        if (asked && isDeferred) isGated = true;
        else if (asked && !slot.isEmpty) runs[runs.length - 1].push(slot);
        return asked ? slot.value : "";
      });
      this.#values.set(question.name, values);
    }
    if (isGated) runs.push([this.#gate]);
    this.#arrange(runs.flatMap((run) => run.sort((a, b) => this.#rank(a.part) - this.#rank(b.part))));
  }

  /**
   * @param {Part} part
   * @param {string} value
   * @param {string} prefill
   * @param {Values} initial
   */
  #slot(part, value, prefill, initial) {
    const pool = this.#pools.get(part.question.name) ?? { slots: /** @type {FormSlot[]} */ ([]), used: new Map() };
    const { slots, used } = pool;
    this.#pools.set(part.question.name, pool);
    const slot = used.get(part.key) ?? (slots[used.size] ??= new FormSlot(this.#project, part, this.#options));
    slot.part = part;
    slot.element.dataset.position = part.position;
    if (used.has(part.key)) slot.followEnds();
    else {
      slot.showsWho = this.#showsWho;
      const around = { votes: this.#votes, fields: this.#fields };
      slot.show(this.#task, value, { prefill, ...around, suggested: this.#suggestedWords(part.question) });
      if (shapeOf(part.question).isTimed) this.#about(slot).start(this.#task, initial, around);
    }
    used.set(part.key, slot);
    return slot;
  }

  /**
   * A model's confidences are about the words of the form's only transcript.
   *
   * @param {any} question
   */
  #suggestedWords(question) {
    const { suggestion, suggestion_words } = this.#task;
    const transcripts = this.#form.questions.filter(({ kind }) => kind === "transcription");
    if (!suggestion_words || transcripts.length !== 1 || transcripts[0].name !== question.name) return {};
    return { suggestion: valueAt(readValues(this.#form, suggestion), question), suggestion_words };
  }

  /** @param {FormSlot} slot one that asks for segments */
  #about(slot) {
    const { name } = slot.part.question;
    const form = { cursor: this.#cursor, options: this.#options, onSelect: () => this.#update() };
    const questions = this.#segments.get(name) ?? new SegmentQuestions(this.#project, slot, form);
    this.#segments.set(name, questions);
    questions.showsWho = this.#showsWho;
    this.#questionPane.after(slot.widget.transcript.element);
    return questions;
  }

  /**
   * Where a part's element stands on the page.
   *
   * @param {Part} part
   */
  #rank({ question, index, position }) {
    if (question.about) return sideOrder(this.#form).indexOf(question.about);
    if (index === undefined) return position;
    return itemOrder(this.#form, question.each, this.#task.chunk.fields[question.each].length).indexOf(index);
  }

  /**
   * The compared text that a part is about.
   *
   * @param {Part} part
   */
  #sideOf({ question, index }) {
    const owner = this.#fields?.place(question.each ?? question.about, index)?.parentElement;
    return owner?.matches(".sides > *") ? owner : null;
  }

  /**
   * A question stands beside what it is about. With a dock, only those do that mark a text, or that are asked of each
   * turn or item.
   *
   * @type {(part: Part, field: string) => Element}
   */
  #placeOf(part, field) {
    const call = part.question.calls && this.#fields?.call(field, part.position);
    if (call) return this.#isDocked ? this.#questionPane : call.questions;
    const beside = this.#fields?.place(field, part.index);
    const marksText = ["span", "relations"].includes(part.question.kind);
    if (!this.#isDocked || !beside || marksText) return beside ?? this.#questionPane;
    const side = this.#sideOf(part);
    if (!side) return part.index === undefined ? this.#questionPane : beside;
    const sides = [...this.#fieldPane.querySelectorAll(".sides > *")];
    while (this.#sidePane.childElementCount < sides.length) this.#sidePane.append(element("div"));
    return this.#sidePane.children[sides.indexOf(side)];
  }

  /**
   * Puts each slot in its place. Those that are in place stay, and so keep the focus.
   *
   * @param {FormSlot[]} slots
   */
  #arrange(slots) {
    const kept = new Set(slots);
    for (const slot of this.#cursor.slots) if (!kept.has(slot)) slot.element.remove();
    const previous = new Map();
    for (const { element: node, part } of slots) {
      const { question, text } = part;
      const marked = markedField(this.#form, question);
      const field = question.each ?? question.about ?? marked;
      const place = this.#placeOf(part, field);
      node.classList.toggle("shows-field", text !== "" && marked === field);
      const next = previous.has(place) ? previous.get(place).nextSibling : place.firstChild;
      if (next !== node) place.insertBefore(node, next);
      previous.set(place, node);
    }
    this.#cursor.slots = slots;
    this.#showTools();
  }

  #showTools() {
    this.#toolPane.show(this.#isDocked ? this.#cursor.slots : [], this.#cursor.current);
    this.#calls?.update();
  }
}

/** @param {FormSlot} slot */
function slotID({ part }) {
  return `${part.question.name} ${part.key}`;
}
