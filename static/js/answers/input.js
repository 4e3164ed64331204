import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { PROPOSAL_KEYS, SCROLLING_KEYS } from "../keys/actions.js";
import { keyOf } from "../keys/key-names.js";
import { addToShortcuts, bindDigits, bindFixedKeys, bindKey, bindLeavingFields } from "../keys/keys.js";
import { noteNewTask } from "../keys/repeats.js";
import { fixedKeyList } from "../keys/shortcuts-dialog.js";
import { said } from "../ui/said.js";
import { focusTask, taskPane } from "./choice-focus.js";
import { Dock } from "./dock.js";
import { EditHistory } from "./edit-history.js";
import { shapeOf } from "./shapes.js";
import { bringIntoSight } from "./sight.js";
import { ColumnNames } from "./votes/column-names.js";
import { withVotes } from "./votes/shapes.js";
import { StrayTyping } from "./votes/stray-typing.js";
import { dotsLegend } from "./votes/vote-count.js";

/** The longest text, in characters, that gets each size of type. Longer ones are "long". */
const SIZES = { short: 160, medium: 500 };

/**
 * The input for a project's answers, of whatever kind. It has the keys that all screens with a task share.
 *
 * It wraps the widget of a shape. A widget has `parts` (its elements), `value`, `missingMessage`, `show(task, value)` and
 * `focus()`. It may have `press(digit)`, an `isLocked` setter, `draft`, `focusMissing()`, `prefetch(tasks)`, `text` (an
 * element with more of the task's text), `showsText` if that is all of it, and an `outline`. In a `Dock`, its `dockedParts`
 * stay in view, which are all parts by default, and its `isDocked` is set if it has one. A widget with several questions
 * also has `currentQuestion`, `textToWrite` and `startWriting()`. One whose steps are more than its `draft` has
 * `undoState` and `restore(state)`.
 *
 * With `showsVotes`, a widget's task has `annotations`, and `details` while it is contested. In a form, these are about
 * the widget's own question. The widget may have `disputes`, a `showsWho` setter, and `takeProposal(index)` and
 * `stepDispute(step)`, which return whether they did something. It calls `onChosen` when its last dispute is decided.
 * `revisitDecision()` gives the letters to the dispute that was decided last, and returns whether there is one.
 * `votes/shapes.js` adds all this to most widgets.
 */
export class AnswerInput {
  #root = element("fieldset", { class: "answer-input", role: "none" });
  #passage = element("div", { class: "passage", tabindex: -1, hidden: true });
  /** Holds the focus for a task that has no text. */
  #taskFocus = element("div", { class: "task-focus", tabindex: -1, role: "group", "aria-label": t("fields.all") });
  #status = element("p", { class: "visually-hidden", "aria-live": "polite" });
  #widget;
  #dock;
  #task = null;
  #history = new EditHistory("");
  #onChange;
  #isLabel;
  #showsVotes;
  #columnNames;
  /** @type {StrayTyping | null} */
  #strayTyping = null;

  /**
   * @param {object} project
   * @param {object} options
   * @param {API} options.api
   * @param {HTMLElement} options.container
   * @param {import("../player/player.js").Player} [options.player] plays the task's recording, to mark segments in it
   * @param {boolean} [options.docks] whether the questions about a text stay in view while it scrolls
   * @param {boolean} [options.isLabel] whether an expert writes a label, which has no comments
   * @param {boolean} [options.showsVotes] whether the votes and disputes are shown where they are
   * @param {(draft: string) => void} [options.onChange] called when the person changes the answer
   * @param {() => void} [options.onSubmit] called when a single choice is the whole answer
   */
  constructor(project, { container, docks, onChange = () => {}, onSubmit = null, ...options }) {
    const Widget = options.showsVotes ? withVotes(project, shapeOf(project)) : shapeOf(project);
    this.#dock = docks ? new Dock() : null;
    this.#isLabel = Boolean(options.isLabel);
    this.#showsVotes = Boolean(options.showsVotes);
    this.#columnNames = new ColumnNames(options.api, project, this.#root);
    this.#onChange = () => onChange(this.draft);
    this.#widget = new Widget(project, { ...options, root: this.#root, onChange: () => this.#recordStep(), onSubmit });
    this.#root.append(this.#passage, ...this.#widget.parts, this.#taskFocus, this.#status);
    this.#bindKeys(Widget.isTyped);
    if (this.#showsVotes) this.#bindDisputeKeys();
    container.replaceChildren(this.#root);
  }

  /** The answer in its stored form, or "" if there is none yet or a dispute is open. */
  get value() {
    return this.disputes?.open ? "" : this.#widget.value;
  }

  /** Like `value`, but also for an unfinished answer. `show` takes it. */
  get draft() {
    return this.#widget.draft ?? this.#widget.value;
  }

  /** What `draft` lacks, such as that disputed words get no span, or "" if the input has no such state. */
  get decisions() {
    return this.#widget.undoState ?? "";
  }

  /** What to tell somebody who submits without an answer. */
  get missingMessage() {
    return this.#widget.missingMessage;
  }

  /** @returns {{open: number, agreed: number, outvoted?: number} | null} counts the parts of the answer, if it has any */
  get disputes() {
    return (this.#showsVotes && this.#widget.disputes) || null;
  }

  /** @param {boolean} showsWho whether the votes name their people, and compared texts their columns */
  set showsWho(showsWho) {
    this.#widget.showsWho = this.#columnNames.isShown = showsWho;
    this.#columnNames.draw();
  }

  /** Whether it has a text field, which the key for writing opens. */
  get hasText() {
    return Boolean(this.#widget.constructor.isTyped || this.#widget.textToWrite);
  }

  /** The panes in which the task is shown, or null if it is not docked. */
  get dock() {
    return this.#root.classList.contains("docked") ? this.#dock : null;
  }

  /** The outline of an agent's run, if the task is one. */
  get outline() {
    return this.#widget.outline;
  }

  get isLocked() {
    return this.#root.classList.contains("locked");
  }

  set isLocked(isLocked) {
    this.#root.classList.toggle("locked", isLocked);
    // A disabled text field would lose the focus and the caret.
    if ("isLocked" in this.#widget) this.#widget.isLocked = isLocked;
    else this.#root.disabled = isLocked;
  }

  /**
   * Shows a task's text, if it has one, and an answer to start from.
   *
   * @param {{id: number, chunk: object, swapped?: boolean, language?: string}} task
   * @param {string} value in its stored form; with votes, "" stands for the task's label or what is agreed of it
   */
  show(task, value = "") {
    const start = value || (this.#showsVotes && (task.agreed ?? task.consensus?.label)) || "";
    const { chunk = {}, language } = task;
    const text = this.#widget.showsText ? "" : (chunk.text ?? "");
    this.#passage.hidden = text === "";
    this.#passage.replaceChildren(said(text, { language, tag: "p" }));
    // The questions about a recording stand right below its player.
    if (this.#dock) this.#setDocked(!task.audio);
    if (task.id !== this.#task?.id) noteNewTask();
    // A reviewer sees compared texts in the order of their columns, and named by position like everybody.
    this.#task = { ...(this.#isLabel && { swapped: false }), ...task, chunk };
    this.#widget.show(this.#task, start);
    this.#history = new EditHistory(this.#undoState);
    this.#strayTyping?.reset();
    this.dock?.arrange();
    if (this.#isLabel) this.#columnNames.draw();
    this.#taskFocus.hidden = taskPane(this.#root) !== null;
    const length = text.length + (this.#widget.text?.textContent.length ?? 0);
    this.#root.dataset.length = Object.entries(SIZES).find(([, max]) => length <= max)?.[0] ?? "long";
  }

  /** Brings back an earlier `draft` of this task, with its `decisions`, as a step that can be undone. */
  take(draft, decisions = "") {
    this.#widget.show(this.#task, draft);
    if (decisions) this.#widget.restore(decisions);
    if (decisions && this.disputes?.open === 0) this.#widget.revisitDecision?.();
    this.#history.push(this.#undoState);
    this.#onChange();
  }

  focus() {
    focusTask(this.#root);
    this.#widget.focus();
  }

  /** Goes to what `missingMessage` is about. */
  focusMissing() {
    if (this.#widget.focusMissing) this.#widget.focusMissing();
    else this.focus();
  }

  /** Loads what is needed to show these tasks offline. */
  prefetch(tasks) {
    this.#widget.prefetch?.(tasks);
  }

  get #undoState() {
    return this.#widget.undoState ?? this.draft;
  }

  #bindKeys(isTyped) {
    const within = this.#root;
    if (this.#widget.press) bindDigits(within, (digit, { target }) => this.#pressDigit(digit, target));
    if (!isTyped) addToShortcuts(within, taskKeys);
    for (const [action, step] of [["undo", -1], ["redo-span", 1]]) {
      const when = () => !this.isLocked && this.#history.canTravel(step);
      bindKey(action, () => this.#travel(step), { within, when, repeats: true });
    }
    const hasText = () => this.hasText;
    // A slash on the lanes of segments has just gone to the words, and is typed there.
    const canWrite = () => hasText() && !this.isLocked && !document.activeElement.matches("textarea");
    const write = () => (this.#widget.startWriting ? this.#widget.startWriting() : this.#widget.focus());
    bindKey("comment", write, { within, when: canWrite, isListed: hasText });
    bindLeavingFields(within, () => focusTask(within));
    within.addEventListener("keydown", (event) => this.#scrollFromOption(event));
    // A clicked option would keep the focus, and take the next Space.
    within.addEventListener("change", ({ target }) => {
      if (target.matches(":is([type='radio'], [type='checkbox']):focus:not(:focus-visible)")) focusTask(within);
    });
  }

  #bindDisputeKeys() {
    const [within, widget] = [this.#root, this.#widget];
    if (widget.takeProposal) {
      this.#strayTyping = new StrayTyping(within);
      bindFixedKeys(PROPOSAL_KEYS, (index) => this.#pressLetter(index), { within, when: () => !this.isLocked });
      addToShortcuts(within, reviewKeys);
    }
    addToShortcuts(within, dotsLegend);
    if (!widget.stepDispute) return;
    bindKey("next-question", () => widget.stepDispute(1), { within });
    bindKey("previous-question", () => widget.stepDispute(-1), { within });
  }

  #pressLetter(index) {
    const before = this.#history.current;
    const takeBack = () => {
      while (!this.isLocked && this.#history.current !== before && this.#history.canTravel(-1)) this.#travel(-1);
    };
    this.#strayTyping.offer(() => this.#widget.takeProposal(index), takeBack);
  }

  #pressDigit(digit, target) {
    if (this.isLocked) return false;
    const isTyping = target.matches("textarea") || (target.matches(".input") && target.value !== "");
    const question = this.#widget.currentQuestion ?? this.#root.querySelector(".question");
    return (!isTyping && bringIntoSight(question)) || this.#widget.press(digit);
  }

  /** Browsers choose another radio button with all four arrows. Here only left and right do. */
  #scrollFromOption(event) {
    const key = keyOf(event);
    if (event.defaultPrevented || !event.target.matches("[type='radio']") || !/Arrow(Up|Down)$/.test(key)) return;
    event.preventDefault();
    const pane = this.dock?.reading ?? this.#root.closest("dialog") ?? document.scrollingElement;
    pane.scrollBy({ top: (SCROLLING_KEYS[key] ?? 0) * pane.clientHeight });
  }

  #recordStep() {
    this.#history.push(this.#undoState, this.#root.querySelector("textarea:focus"));
    this.#status.textContent = "";
    this.#onChange();
  }

  #travel(step) {
    this.#history.travel(step);
    if (this.#widget.restore) this.#widget.restore(this.#history.current);
    else {
      this.#widget.show(this.#task, this.#history.current);
      this.focus();
    }
    this.#status.textContent = step < 0 ? t("answers.undone") : t("answers.redone");
    this.#onChange();
  }

  #setDocked(isDocked) {
    if (isDocked === (this.dock !== null)) return;
    const parts = [this.#passage, ...this.#widget.parts];
    this.#root.classList.toggle("docked", isDocked);
    if ("isDocked" in this.#widget) this.#widget.isDocked = isDocked;
    if (isDocked) this.#dock.fill(parts, this.#widget.dockedParts ?? this.#widget.parts);
    const panes = isDocked ? [this.#dock.reading, this.#dock.questions] : parts;
    this.#root.replaceChildren(...panes, this.#taskFocus, this.#status);
  }
}

function reviewKeys() {
  return fixedKeyList("review");
}

function taskKeys() {
  return fixedKeyList("task");
}
