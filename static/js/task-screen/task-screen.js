import { focusTask } from "../answers/choice-focus.js";
import { AnswerInput } from "../answers/input.js";
import { element } from "../dom.js";
import { toggleFold } from "../fields/chats/fold.js";
import { bindKey, bindLeavingFields } from "../keys/keys.js";
import { Player } from "../player/player.js";
import { TextContext } from "../player/text-context.js";
import { ActionRow } from "./action-row.js";
import { playable } from "./playable.js";
import { TaskHeading } from "./task-heading.js";
import { TaskReader } from "./task-reader.js";

/** @typedef {import("./action-row.js").Command} Command */

/** Stands in for a task where the answer is for several. */
const NO_TASK = { id: 0, chunk: { text: "", a: "", b: "", fields: {} } };

/**
 * The screen on which a task is read and answered, wherever that happens: a heading, the recording, the text, the
 * questions and the buttons. Only the text scrolls. It needs `answers.css` and `task-screen.css`, and a container
 * that is a flex column of a fixed height, such as `.task-pane`.
 *
 * A screen is built once and shows one task after another. `close()` takes it out of its container, and its keys go
 * with it. Several screens can share a container if only one is open, because their parts have the same ids.
 *
 * ```js
 * const screen = new TaskScreen(page, container, {
 *   input: { isLabel: true },
 *   note: t("screen.note"),
 *   commands: [
 *     { id: "submit", action: "submit", look: "primary", label, run: () => save(screen.requireAnswer()) },
 *     { id: "skip", action: "skip", look: "quiet", label: t("review.later"), run: () => inbox.later(item) },
 *   ],
 * });
 * screen.show(task, { heading: { title, task } });
 * ```
 */
export class TaskScreen {
  element = element("div", { class: "desk", id: "desk" });
  /** The note, the buttons and the line for problems. */
  actions;
  heading;
  player;
  textContext;
  /** @type {any} the one that is shown, or null */
  task = null;
  #api;
  #container;
  /** @type {AnswerInput | TaskReader} */
  #body;
  #tape = element("div", { id: "tape", hidden: true });
  #controls = element("div", { id: "player", hidden: true });
  #answer = element("div", { id: "answer" });
  #above = element("div", { class: "stack beside-task" });
  #below = element("div", { class: "stack beside-task" });
  #neighbours = element("details", { id: "text-context" });
  #form = element("div", { class: "stack", id: "answer-form", hidden: true });
  #hasOwnRow;
  /** The input before anybody has touched it. Its draft may differ from the stored label in white space or order. */
  #untouched = { draft: "", decisions: "", hasDisputes: false };

  /**
   * @param {{api: import("../api.js").API, project: any}} page
   * @param {HTMLElement} container on a page, or in a dialog
   * @param {object} options
   * @param {Command[]} options.commands in the order of their buttons; the filled one has the id "submit"
   * @param {{isLabel?: boolean, showsVotes?: boolean, onChange?: (draft: string) => void, onSubmit?: () => void}}
   *   [options.input] options of `AnswerInput`; without them, the task is only there to be read
   * @param {string} [options.note] the label of a field beside the buttons, which is `actions.note`
   * @param {HTMLElement} [options.controls] more of them, which stay in view above the buttons
   * @param {HTMLElement[]} [options.notices] stay in view above the task
   * @param {string} [options.avoidedKeys] those that the buttons do not name if they have another
   * @param {() => void} [options.onShowWho] called when `heading.showsWho` changes
   */
  constructor({ api, project }, container, options) {
    const { commands, input, note, controls, notices = [], avoidedKeys = "Enter", onShowWho } = options;
    const dialog = container.closest("dialog") ?? undefined;
    this.#api = api;
    this.#container = container;
    this.#hasOwnRow = Boolean(note || controls || dialog);
    this.heading = new TaskHeading(project, dialog ? "h3" : "h1", () => {
      this.#passShowsWho();
      onShowWho?.();
      if (!this.heading.element.querySelector(":focus-visible")) this.focus();
    });
    this.player = new Player(api, { tape: this.#tape, controls: this.#controls }, { context: true, within: dialog });
    this.textContext = new TextContext(api, this.#neighbours);
    this.actions = new ActionRow(commands, { note, avoidedKeys });
    if (controls) this.actions.element.prepend(controls);
    const onChange = (/** @type {string} */ draft) => {
      this.actions.showProblem("");
      input?.onChange?.(draft);
    };
    const parts = { api, player: this.player, container: this.#answer, docks: true };
    this.#body = input
      ? new AnswerInput(project, { ...input, ...parts, onChange })
      : new TaskReader(api, project, this.#answer);
    this.#form.append(...notices, this.#answer, this.actions.element);
    this.element.append(this.heading.element, this.#tape, this.#controls, this.#form);
    this.#bindKeys(commands, dialog);
  }

  /** Only a screen with the option `input` has one. */
  get input() {
    return /** @type {AnswerInput} */ (this.#body instanceof AnswerInput ? this.#body : undefined);
  }

  /** Whether the answer differs from the one that the task opened with. */
  get isChanged() {
    return this.task !== null && this.input.draft !== this.#untouched.draft;
  }

  /** Whether a dispute was decided, which need not change the answer. */
  get hasDecisions() {
    return this.task !== null && this.#untouched.hasDisputes && this.input.decisions !== this.#untouched.decisions;
  }

  /**
   * Shows a task from its top, gives it the focus, and empties the note.
   *
   * @param {any} task as the API gives it; null shows only the questions, for an answer that is for several tasks
   * @param {object} options
   * @param {string} [options.value] the answer to start from
   * @param {import("./task-heading.js").Heading} [options.heading]
   * @param {(HTMLElement | false | null)[]} [options.above] scroll with the task's text, as `below` do
   * @param {(HTMLElement | false | null)[]} [options.below]
   * @param {boolean} [options.isLocked] whether the answer can only be read
   */
  show(task, { value = "", heading, above = [], below = [], isLocked = false } = {}) {
    const shown = task ? playable(this.#api, task) : NO_TASK;
    this.task = shown;
    this.#open();
    this.#form.hidden = false;
    this.#form.dataset.task = shown.id;
    this.#tape.hidden = this.#controls.hidden = !shown.audio;
    this.heading.show(heading);
    this.#above.replaceChildren(...above.filter(Boolean));
    this.#below.replaceChildren(...below.filter(Boolean));
    this.actions.showProblem("");
    this.actions.note.value = "";
    this.#passShowsWho();
    this.#body.isLocked = false;
    this.#body.show(shown, value);
    this.#body.isLocked = isLocked;
    this.#arrange(isLocked);
    this.actions.noteKey.hidden = Boolean(this.input?.hasText);
    const { dock } = this.#body;
    for (const pane of [this.element, dock?.reading, dock?.questions]) pane?.scrollTo({ top: 0 });
    if (!this.element.closest("dialog")) scrollTo({ top: 0 });
    this.focus();
    this.player.load(shown);
    this.textContext.show(task && shown);
    if (!this.input) return;
    const { draft, decisions, disputes } = this.input;
    this.#untouched = { draft, decisions, hasDisputes: Boolean(disputes?.open) };
  }

  /** Shows no task. What the page has added to `element` stays in view. */
  clear() {
    this.task = null;
    this.#open();
    this.heading.show();
    this.#tape.hidden = this.#controls.hidden = this.#form.hidden = true;
    this.element.classList.remove("wide", "has-dock");
    this.#showOutline(null);
    this.player.unload();
    this.textContext.show(null);
  }

  close() {
    this.clear();
    this.element.remove();
  }

  focus() {
    this.#body.focus();
  }

  /** Returns the finished answer. Without one, says what is missing, goes there, and returns "". */
  requireAnswer() {
    const { value, missingMessage } = this.input;
    if (value === "") this.refuse(missingMessage);
    return value;
  }

  /** @param {string} message why the answer cannot be submitted */
  refuse(message) {
    this.actions.showProblem(message);
    this.input?.focusMissing();
  }

  #open() {
    if (this.element.parentElement !== this.#container) this.#container.prepend(this.element);
  }

  /** @param {HTMLElement | null | undefined} outline */
  #showOutline(outline) {
    this.element.querySelector(":scope > .run-outline")?.remove();
    if (outline) this.#form.before(outline);
    this.element.classList.toggle("has-outline", Boolean(outline));
  }

  #passShowsWho() {
    if (this.input) this.input.showsWho = this.heading.showsWho;
  }

  /** @type {(commands: Command[], within?: HTMLElement) => void} */
  #bindKeys(commands, within) {
    const isOpen = () => this.element.isConnected;
    const hasTask = () => isOpen() && this.task !== null;
    for (const { action, keyName: name, run, when = () => true } of commands) {
      const options = { within, name, when: () => hasTask() && when(), isListed: isOpen };
      if (action) bindKey(action, ({ key }) => run(key), options);
    }
    const hasFolds = () => hasTask() && this.#answer.querySelector(".chat-fold") !== null;
    bindKey("fold", () => toggleFold(this.#body.dock?.reading ?? this.element), { within, when: hasFolds, isListed: hasFolds });
    const { actions } = this;
    if (!actions.hasNote) return;
    bindKey("comment", () => actions.startNote(), { within, when: () => hasTask() && actions.hasNote, isListed: isOpen });
    bindLeavingFields(actions.element, () => focusTask(this.#answer));
  }

  /**
   * Buttons alone share the dock's last line, or stay with the chosen labels. A locked input would disable them, and
   * the input's keys would reach a note.
   *
   * @param {boolean} isLocked
   */
  #arrange(isLocked) {
    const { dock } = this.#body;
    const inInput = dock?.questions ?? this.#answer.querySelector(".answer-input > .chosen-labels");
    const parent = (!isLocked && !this.#hasOwnRow && inInput) || this.#form;
    if (this.actions.element.parentElement !== parent) parent.append(this.actions.element);
    if (dock) {
      dock.reading.prepend(this.#above);
      dock.reading.append(this.#below, this.#neighbours);
    } else {
      this.#answer.before(this.#above);
      this.#answer.after(this.#below);
      this.#form.after(this.#neighbours);
    }
    this.#showOutline(dock && this.#body.outline);
    this.element.classList.toggle("has-dock", dock !== null);
    this.element.classList.toggle("wide", this.#answer.querySelector(".task-items, .pair, .segment-editor") !== null);
  }
}
