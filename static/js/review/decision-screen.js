import { t } from "../i18n/messages.js";
import { TaskScreen } from "../task-screen/task-screen.js";
import { ErrorKinds } from "./error-kinds.js";

/** @typedef {{label?: string, errors?: string[], note?: string}} Draft what a reviewer has entered */

/** The task screen on which a reviewer writes a label, and may say why: with a note, and with kinds of error from ⋯. */
export class DecisionScreen extends TaskScreen {
  #errorKinds;
  /** What the input holds before the reviewer does anything. It may differ from the stored label in white space or order. */
  #untouched = "";

  /**
   * @param {ConstructorParameters<typeof TaskScreen>[0]} page
   * @param {HTMLElement} container
   * @param {ConstructorParameters<typeof TaskScreen>[2] & {onEdit?: () => void}} options `onEdit` is called when
   *   `draft` changes
   */
  constructor(page, container, { commands, input, onEdit = () => {}, ...options }) {
    const errorKinds = new ErrorKinds(page.project);
    super(page, container, {
      ...options,
      input: { ...input, isLabel: true, onChange: onEdit },
      note: t("screen.note"),
      controls: errorKinds.element,
      commands: [...commands, ...errorKinds.commands],
    });
    this.#errorKinds = errorKinds;
    this.actions.element.classList.add("note-is-optional");
    this.actions.element.addEventListener("input", onEdit);
  }

  /** The fields of a request. */
  get reasons() {
    return { errors: this.#errorKinds.value, note: this.actions.note.value.trim() };
  }

  /** @returns {Draft | null} null while nothing is entered */
  get draft() {
    if (!this.isChanged && !this.hasReasons) return null;
    return { label: this.isChanged ? this.input.draft : undefined, ...this.reasons };
  }

  /** Whether the label differs from the one that the task opened with. */
  get isChanged() {
    return this.input.draft !== this.#untouched;
  }

  get hasReasons() {
    const { errors, note } = this.reasons;
    return errors.length > 0 || note !== "";
  }

  /** @param {boolean} asksWhy whether reasons would be kept with what the filled button does */
  set asksWhy(asksWhy) {
    this.actions.hasNote = this.#errorKinds.isAsked = asksWhy;
  }

  /** @type {TaskScreen["show"]} */
  show(task, options) {
    super.show(task, options);
    this.#untouched = this.input.draft;
    this.#errorKinds.value = [];
  }

  /** @param {Draft | null} draft what was entered when the task was last shown */
  restore(draft) {
    this.#errorKinds.value = draft?.errors ?? [];
    this.actions.note.value = draft?.note ?? "";
    if (draft?.label === undefined) return;
    this.input.take(draft.label);
    this.focus();
  }
}
