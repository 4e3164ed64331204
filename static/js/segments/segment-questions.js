import { FormSlot } from "../answers/form-slot.js";
import { isAsked, isComment, valueAt } from "../answers/forms.js";
import { shapeOf } from "../answers/question-shapes.js";
import { titleOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { isComposing } from "../keys/key-names.js";
import { isKeyFor } from "../keys/keymap.js";
import { bindKey } from "../keys/keys.js";
import { regionName } from "./segments.js";
import { answersAt, versionsOf } from "./versions.js";

/**
 * @typedef {import("../answers/forms.js").Values} Values
 * @typedef {import("./segments.js").Segment} Segment
 * @typedef {{segment: Segment, question: any}} Gap a required answer that is missing, or a contested one
 */

/** A form's questions about each segment. The segments hold the answers, and only the selected one's are on the page. */
export class SegmentQuestions {
  #project;
  #parent;
  /** @type {import("./segment-answer.js").SegmentAnswer} */
  #editor;
  #cursor;
  #options;
  /** @type {any[]} */
  #questions;
  /** @type {Map<string, {slot: FormSlot, id?: number, value?: string}>} by question, with what it shows */
  #shown = new Map();
  /** @type {Gap[]} */
  #gaps = [];
  /** @type {any} */
  #task;
  /** @type {unknown} */
  #fields;
  /** @type {import("../answers/votes/form-votes.js").FormVotes | null} */
  #votes = null;
  #showsWho = false;

  /**
   * @param {any} project
   * @param {FormSlot} parent the one with the editor
   * @param {{cursor: import("../answers/form-cursor.js").FormCursor, options: any, onSelect: () => void}} form
   */
  constructor(project, parent, { cursor, options, onSelect }) {
    this.#project = project;
    this.#parent = parent;
    this.#editor = parent.widget;
    this.#cursor = cursor;
    this.#options = options;
    this.#questions = project.form.questions.filter((/** @type {any} */ { each }) => each === parent.part.question.name);
    this.#editor.timeline.questions = this.#questions.map((question) => {
      const { isTyped, isTranscript } = shapeOf(question);
      return { name: question.name, isTyped, isTranscript };
    });
    this.#editor.timeline.addEventListener("select", onSelect);
    this.#editor.isInQuestions = (target) => this.slots.some(({ element }) => element.contains(target));
    this.#editor.focusWords = () => {
      const { writtenQuestion } = this.#editor.timeline;
      const slot = cursor.slots.find(({ part }) => part.question.name === writtenQuestion) ?? parent;
      cursor.goTo(slot);
      slot.widget.focus();
    };
    cursor.detours.push((slot) => this.#leadOn(slot));
  }

  get slots() {
    return [...this.#shown.values()].map(({ slot }) => slot);
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    this.#showsWho = showsWho;
    for (const slot of this.slots) slot.showsWho = showsWho;
  }

  /** How many required answers the segments lack. */
  get missingCount() {
    return this.#gaps.filter(({ question }) => !question.optional).length;
  }

  /** Names a required answer that a segment lacks, or is "". */
  get missingMessage() {
    const gap = this.#missing;
    return gap ? t("segments.missing-own", { name: regionName(gap.segment), question: titleOf(gap.question) }) : "";
  }

  /**
   * Gives the segments that the editor has just loaded their answers.
   *
   * @type {(task: any, values: Values, around: {votes: any, fields: unknown}) => void}
   */
  start(task, values, { votes, fields }) {
    [this.#task, this.#votes, this.#fields] = [task, votes, fields];
    const { timeline, answerLanes } = this.#editor;
    timeline.segments.forEach((segment, position) => (segment.answers = answersAt(values, this.#questions, position)));
    if (!votes) return;
    // With a thousand segments, opening a task in one go would hold the page for too long.
    answerLanes.show([]);
    setTimeout(() => answerLanes.show(versionsOf(votes, this.#parent.part, this.#questions)));
  }

  /**
   * Returns a question's value for each segment, and its slot if it is asked about the selected one.
   *
   * @type {(common: import("../answers/forms.js").Part, earlier: Values) => {values: string[], slots: FormSlot[]}}
   */
  ask(common, earlier) {
    const { question, prefill } = common;
    const { segments, selected } = this.#editor.timeline;
    const regions = valueAt(earlier, this.#parent.part.question);
    const isReadOnly = this.#options.isLabel && isComment(question);
    /** @type {FormSlot[]} */
    const slots = [];
    this.#gaps = this.#gaps.filter((gap) => gap.question !== question);
    const values = (regions === "" ? [] : segments).map((segment, position) => {
      const part = { ...common, position, regions };
      if (!isAsked(this.#project.form, part, earlier)) return "";
      const value = isReadOnly ? "" : (segment.answers[question.name] ?? prefill);
      const isWanted = !isReadOnly && (!question.optional || this.#votes?.standing(part)?.state === "contested");
      if (value === "" && isWanted) this.#gaps.push({ segment, question });
      if (segment === selected) slots.push(this.#slot({ ...part, subject: regionName(segment) }, segment.id, value));
      return value;
    });
    this.#editor.unfinished = new Set(this.#gaps.map(({ segment }) => segment.id));
    const hadFocus = this.#shown.get(question.name)?.slot.element.contains(document.activeElement);
    if (hadFocus && slots.length === 0) this.#editor.focus();
    return { values, slots: slots.filter(({ isEmpty }) => !isEmpty) };
  }

  focusMissing() {
    this.#goTo(this.#missing);
  }

  /** Goes to the first segment that needs an answer, once the lanes are there. Returns whether there is one. */
  focusFirstGap() {
    setTimeout(() => this.#goTo(this.#gapAfter()));
    return this.#gaps.length > 0;
  }

  get #missing() {
    return this.#gaps.find(({ question }) => !question.optional);
  }

  /** @param {Segment} [current] */
  #gapAfter(current) {
    const { timeline: { segments }, unfinished } = this.#editor;
    const next = segments.slice(current ? segments.indexOf(current) + 1 : 0).find(({ id }) => unfinished.has(id));
    return this.#gaps.find(({ segment }) => segment === next);
  }

  /** @param {Gap} [gap] */
  #goTo(gap) {
    if (!gap) return false;
    this.#editor.timeline.select(gap.segment);
    this.#editor.axis.visit(gap.segment);
    this.#cursor.goTo(this.#shown.get(gap.question.name)?.slot);
    // The lanes above it get their height when they are first drawn.
    requestAnimationFrame(() => this.#shown.get(gap.question.name)?.slot.element.scrollIntoView({ block: "nearest" }));
    return true;
  }

  /**
   * Leads through a segment's questions, on to the next segment that needs an answer, and then back to the lanes.
   *
   * @param {FormSlot} from
   */
  #leadOn(from) {
    const { selected } = this.#editor.timeline;
    const stops = this.#cursor.slots.filter((slot) => slot === this.#parent || (this.slots.includes(slot) && slot.isOpen));
    if (this.#questions.length === 0 || !stops.includes(from)) return false;
    const isSkipped = (/** @type {FormSlot} */ slot) => this.#votes && from !== this.#parent && slot.value !== "";
    const next = stops.slice(stops.indexOf(from) + 1).find((slot) => !isSkipped(slot));
    if (!next && this.#goTo(this.#gapAfter(selected))) return true;
    if (!next && (!selected || this.#options.isLabel)) return false;
    this.#cursor.goTo(next ?? this.#parent);
    return true;
  }

  /** @type {(part: import("../answers/forms.js").Part, id: number, value: string) => FormSlot} */
  #slot(part, id, value) {
    const shown = this.#shown.get(part.question.name) ?? { slot: this.#newSlot(part) };
    const { slot } = shown;
    const isStale = shown.id !== id || shown.value !== value || (this.#votes && slot.part.regions !== part.regions);
    slot.part = part;
    slot.isLocked = this.#editor.isLocked;
    slot.showsWho = this.#showsWho;
    if (isStale) slot.show(this.#task, value, { prefill: "", votes: this.#votes, fields: this.#fields });
    slot.element.dataset.position = part.position;
    this.#shown.set(part.question.name, { slot, id, value });
    return slot;
  }

  /** @param {import("../answers/forms.js").Part} part */
  #newSlot(part) {
    const [{ timeline, axis }, { name }] = [this.#editor, part.question];
    const onChange = () => {
      const [{ value }, { selected }] = [slot, timeline];
      this.#shown.set(name, { slot, id: selected?.id, value });
      timeline.change({ answers: { ...selected?.answers, [name]: value } }, `answer ${name}`);
    };
    /** @type {FormSlot} */
    const slot = new FormSlot(this.#project, part, { ...this.#options, onChange });
    slot.element.classList.add("about-segment");
    slot.element.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      if (!isKeyFor("leave", event) || event.defaultPrevented || isComposing(event)) return;
      event.preventDefault();
      this.#cursor.goTo(this.#parent);
    });
    // Here the key plays only the segment. Pausing it and going on are left to the player.
    const when = (/** @type {KeyboardEvent} */ { target }) => slot.element.contains(target) && axis.isIdle;
    bindKey("play", () => timeline.selected && axis.play(timeline.selected), { within: slot.element, when });
    return slot;
  }
}
