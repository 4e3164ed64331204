import { element } from "../dom.js";
import { bindDigits, bindKey } from "../keys/keys.js";
import { said } from "../ui/said.js";
import { Dock } from "./dock.js";
import { shapeOf } from "./shapes.js";

/** The longest text, in characters, that gets each size of type. Longer ones are "long". */
const SIZES = { short: 160, medium: 500 };

/**
 * The input for a project's answers, of whatever kind.
 *
 * It wraps the widget of a shape. A widget has `parts` (its elements), `value`, `missingMessage`, `show(task, value)` and
 * `focus()`. It may have `press(digit)`, an `isLocked` setter, `draft`, `focusMissing()`, `prefetch(tasks)`, `text` (an
 * element with more of the task's text), and `showsText` if that is all of it. In a `Dock`, its `dockedParts` stay in
 * view, which are all parts by default, and its `isDocked` is set if it has one.
 */
export class AnswerInput {
  #root = element("fieldset", { class: "answer-input", role: "none" });
  #passage = element("div", { class: "passage", tabindex: -1, hidden: true });
  #widget;
  #dock;

  /**
   * @param {object} project
   * @param {object} options
   * @param {API} options.api
   * @param {HTMLElement} options.container
   * @param {import("../player/player.js").Player} [options.player] plays the task's recording, to mark segments in it
   * @param {HTMLElement} [options.afterText] is placed between the task's text and the controls
   * @param {boolean} [options.docks] whether the questions about a text stay in view while it scrolls
   * @param {boolean} [options.isLabel] whether an expert writes a label, which has no comments
   * @param {boolean} [options.showsVotes] whether a form shows each question's votes, and folds the settled ones
   * @param {(draft: string) => void} [options.onChange] called when the person changes the answer
   * @param {() => void} [options.onSubmit] called when a single choice is the whole answer, and in a dialog also for
   *   the submit key, because the page's own binding does not reach there
   */
  constructor(project, { container, afterText = null, docks, onChange = () => {}, onSubmit = null, ...options }) {
    const Widget = shapeOf(project);
    this.#dock = docks ? new Dock() : null;
    this.#widget = new Widget(project, { ...options, root: this.#root, onChange: () => onChange(this.draft), onSubmit });
    this.#root.append(this.#passage, ...this.#widget.parts);
    if (afterText) this.#passage.after(afterText);
    if (this.#widget.press) bindDigits(this.#root, (digit) => !this.isLocked && this.#widget.press(digit));
    container.replaceChildren(this.#root);
    if (onSubmit && container.closest("dialog")) bindKey("submit", () => onSubmit(), { within: this.#root });
  }

  /** The answer in its stored form, or "" if there is none yet. */
  get value() {
    return this.#widget.value;
  }

  /** Like `value`, but also for an unfinished answer. `show` takes it. */
  get draft() {
    return this.#widget.draft ?? this.value;
  }

  /** What to tell somebody who submits without an answer. */
  get missingMessage() {
    return this.#widget.missingMessage;
  }

  /** The panes in which the task is shown, or null if it is not docked. */
  get dock() {
    return this.#root.classList.contains("docked") ? this.#dock : null;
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
   * @param {string} value in its stored form
   */
  show(task, value = "") {
    const { chunk = {}, language } = task;
    const text = this.#widget.showsText ? "" : (chunk.text ?? "");
    this.#passage.hidden = text === "";
    this.#passage.replaceChildren(said(text, { language, tag: "p" }));
    // The questions about a recording stand right below its player.
    if (this.#dock) this.#setDocked(!task.audio);
    this.#widget.show({ ...task, chunk }, value);
    this.dock?.arrange();
    const length = text.length + (this.#widget.text?.textContent.length ?? 0);
    this.#root.dataset.length = Object.entries(SIZES).find(([, max]) => length <= max)?.[0] ?? "long";
  }

  focus() {
    this.dock?.reading.focus({ preventScroll: true });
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

  #setDocked(isDocked) {
    if (isDocked === (this.dock !== null)) return;
    const parts = [this.#passage, ...this.#widget.parts];
    this.#root.classList.toggle("docked", isDocked);
    if ("isDocked" in this.#widget) this.#widget.isDocked = isDocked;
    if (isDocked) this.#dock.fill(parts, this.#widget.dockedParts ?? this.#widget.parts);
    this.#root.replaceChildren(...(isDocked ? [this.#dock.reading, this.#dock.questions] : parts));
  }
}
