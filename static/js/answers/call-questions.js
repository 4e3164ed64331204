import { element, renderIfChanged, toolButton } from "../dom.js";
import { outlineEntry, showState } from "../fields/chats/outline.js";
import { t } from "../i18n/messages.js";
import { isComment, questionAsProject } from "./forms.js";
import { answerText } from "./question-shapes.js";
import { showSide } from "./side-tabs.js";
import { bringIntoSight } from "./sight.js";
import { tally } from "./votes/tally.js";

/**
 * @typedef {import("./form-slot.js").FormSlot} FormSlot
 * @typedef {import("../fields/chats/call-view.js").CallView} CallView
 * @typedef {import("../fields/chats/outline.js").State} State
 */

/**
 * Takes a form's dock through an agent's run. The dock shows the questions about one call at a time, or else those about
 * the whole run. Each call's line shows its answer, and to a reviewer its disputed votes.
 */
export class CallQuestions {
  /** Buttons for a screen that has no room for the outline. */
  tools = element("div", { class: "call-steps", hidden: true });
  #showsWho = false;
  #project;
  #cursor;
  #pane;
  #outlineButton = stepButton("outline", t("chat.outline"), () => {});
  #questionCount = element("span", { class: "caption" });
  #runEntry = outlineEntry("run", [element("span", {}, t("chat.whole-run")), this.#questionCount], () =>
    this.#goToFirst(this.#runSlots));
  /** @type {import("../fields/fields-view.js").FieldsView | null} */
  #fields = null;
  /** @type {import("./votes/form-votes.js").FormVotes | null} */
  #votes = null;
  /** @type {Map<CallView, FormSlot[]>} in the order in which they are answered */
  #slots = new Map();
  /** @type {FormSlot[]} the dock's other questions */
  #runSlots = [];

  /**
   * @param {any} project
   * @param {import("./form-cursor.js").FormCursor} cursor
   * @param {HTMLElement} pane holds the dock's questions
   */
  constructor(project, cursor, pane) {
    this.#project = project;
    this.#cursor = cursor;
    this.#pane = pane;
    this.tools.append(
      stepButton("previous", t("chat.previous-call"), () => this.#step(-1)),
      stepButton("next", t("chat.next-call"), () => this.#step(1)),
      this.#outlineButton,
    );
    pane.classList.add("of-run");
    pane.addEventListener("click", (event) => this.#guardClick(event), { capture: true });
  }

  /**
   * @param {import("../fields/fields-view.js").FieldsView | null} fields null on a screen without a dock
   * @param {import("./votes/form-votes.js").FormVotes | null} votes
   */
  start(fields, votes) {
    this.#fields = fields;
    this.#votes = votes;
    this.#outlineButton.setAttribute("popovertarget", fields?.outline?.id ?? "");
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    this.#showsWho = showsWho;
    this.update();
  }

  /** Follows a change of the answers, or of the current question. */
  update() {
    const { slots, current } = this.#cursor;
    const before = this.#slots;
    this.#slots = new Map();
    for (const slot of slots) {
      const call = this.#callOf(slot);
      if (call) this.#slots.set(call, [...this.#slots.get(call) ?? [], slot]);
    }
    this.#runSlots = slots.filter((slot) => !this.#callOf(slot) && this.#pane.contains(slot.element));
    const call = this.#callOf(current);
    // The keys never lead into an optional text, so if the run has nothing else, the text stands with the last call.
    const endsWithCall = this.#runSlots.every((slot) => !slot.isOpen || slot.isOptionalText);
    const showsRun = !call || (endsWithCall && call === [...this.#slots.keys()].at(-1));
    for (const slot of slots) {
      const own = this.#callOf(slot);
      const isRemark = isComment(slot.part.question) && !slot.isOpen;
      slot.element.toggleAttribute("hidden", own ? own !== call : !showsRun && !isRemark && this.#runSlots.includes(slot));
    }
    this.#pane.classList.toggle("amid-calls", !showsRun && !this.#votes && slots.some((slot) => slot.isMissing));
    this.tools.hidden = this.#slots.size === 0;
    this.tools.classList.toggle("beside-call", Boolean(call));
    for (const view of before.keys()) if (!this.#slots.has(view)) view.showGrade({});
    for (const [view, own] of this.#slots) this.#showCall(view, own, view === call);
    this.#showRunEntry(!call);
  }

  /**
   * Scrolls to what a question is about: its call, or else what follows the last call.
   *
   * @param {FormSlot | undefined} slot
   * @param {FormSlot | undefined} [from] the question that was current before
   */
  follow(slot, from) {
    const call = this.#callOf(slot);
    if (!call && this.#callOf(from) === [...this.#slots.keys()].at(-1) && this.#runSlots.some((each) => each === slot)) {
      this.#callOf(from)?.element.scrollIntoView({ block: "start" });
    }
    if (!call) return;
    const side = call.element.closest(".sides > *");
    if (side) showSide(side);
    call.entry.scrollIntoView({ block: "nearest" });
    call.line.scrollIntoView({ block: "nearest" });
  }

  /**
   * Shows a question that the dock hides, or scrolls to its call. Returns whether either was out of sight.
   *
   * @param {FormSlot} slot
   */
  reveal(slot) {
    const line = this.#callOf(slot)?.line;
    // A narrow screen also hides one of two compared runs.
    if (!slot.element.hidden && line?.offsetHeight !== 0) return bringIntoSight(line);
    this.#cursor.goTo(slot);
    return true;
  }

  /** @param {FormSlot | undefined} slot */
  #callOf(slot) {
    const question = slot?.part.question;
    return question?.calls ? this.#fields?.call(question.each, slot?.part.position ?? 0) : undefined;
  }

  /** @type {(view: CallView, slots: FormSlot[], isCurrent: boolean) => void} */
  #showCall(view, slots, isCurrent) {
    const choices = slots.filter(({ part }) => !isComment(part.question));
    const answers = choices.filter(({ value }) => value !== "").map((slot) => this.#textOf(slot, slot.value));
    view.showGrade({ state: this.#stateOf(slots), answer: answers.join(", "), isCurrent });
    for (const slot of slots) {
      slot.element.classList.toggle("first-of-call", slot === slots[0]);
      slot.element.classList.toggle("last-of-call", slot === slots.at(-1));
    }
    view.onPick = () => this.#goToFirst(this.#slots.get(view) ?? []);
    const disputed = choices.filter(({ part }) => this.#votes?.standing(part)?.state === "contested");
    renderIfChanged(view.votes, [this.#showsWho, disputed.map(({ part }) => part.question.name)], () =>
      disputed.map((slot) => this.#voteLine(slot)));
  }

  /** @param {FormSlot} slot */
  #voteLine(slot) {
    /** @type {Map<string, any[]>} */
    const groups = new Map();
    const annotations = this.#votes?.annotations(slot.part) ?? [];
    for (const vote of annotations) groups.set(vote.answer, [...groups.get(vote.answer) ?? [], vote]);
    return element("p", {}, [...groups].map(([answer, votes]) =>
      element("span", {}, element("bdi", {}, this.#textOf(slot, answer)), tally(votes, this.#showsWho))));
  }

  /** @param {boolean} isCurrent */
  #showRunEntry(isCurrent) {
    const list = this.#fields?.outline?.querySelector("ol");
    const asked = this.#runSlots.filter((slot) => slot.isOpen);
    this.#fields?.outline?.classList.toggle("has-steps", this.#slots.size > 0);
    if (this.#slots.size === 0 || asked.length === 0) return this.#runEntry.remove();
    if (this.#runEntry.parentElement !== list) list?.append(this.#runEntry);
    const choices = asked.filter((slot) => !slot.isOptionalText);
    this.#questionCount.textContent = t("chat.questions", { count: choices.length || asked.length });
    showState(this.#runEntry, this.#stateOf(asked), isCurrent);
  }

  /** @type {(slots: FormSlot[]) => State} */
  #stateOf(slots) {
    const missing = slots.filter((slot) => slot.isMissing);
    if (missing.some(({ part }) => this.#votes?.standing(part)?.state === "contested")) return "disputed";
    return missing.length === 0 && slots.some(({ value }) => value !== "") ? "answered" : "open";
  }

  /** @type {(slot: FormSlot, answer: string) => string} */
  #textOf({ part }, answer) {
    return answerText(questionAsProject(this.#project, part.question), answer, part);
  }

  /** @param {FormSlot[]} slots */
  #goToFirst(slots) {
    const open = slots.filter((slot) => slot.isOpen);
    if (open.length > 0 && !open.some((slot) => slot === this.#cursor.current)) {
      this.#cursor.goTo(open.find((slot) => slot.isMissing) ?? open[0]);
    }
  }

  /** @param {1 | -1} step */
  #step(step) {
    const steps = [...this.#slots.values(), this.#runSlots];
    const index = steps.findIndex((slots) => slots.some((slot) => slot === this.#cursor.current));
    this.#goToFirst(steps[index + step] ?? []);
  }

  /**
   * Keeps a click from answering a call that is out of sight, and a double click from answering two calls.
   *
   * @param {MouseEvent} event
   */
  #guardClick(event) {
    const option = /** @type {Element} */ (event.target).closest("label:has(> [type='radio'])");
    const { current } = this.#cursor;
    if (!option || !current || this.#slots.size === 0 || !(event.detail > 1 || this.reveal(current))) return;
    event.preventDefault();
    event.stopPropagation();
  }
}

/** @type {(kind: string, label: string, click: () => void) => HTMLElement} */
function stepButton(kind, label, click) {
  return toolButton("button icon quiet", null, click, { "data-step": kind, "aria-label": label });
}
