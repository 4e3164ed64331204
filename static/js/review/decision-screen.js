import { t } from "../i18n/messages.js";
import { TaskScreen } from "../task-screen/task-screen.js";
import { ErrorKinds } from "./error-kinds.js";

/**
 * @typedef {object} Draft what a reviewer has entered
 * @property {string} [label]
 * @property {{state: string, votes: string}} [decisions] on the disputes, and the votes that these came from
 * @property {string[]} [errors]
 * @property {string} [note]
 */

/** The task screen on which a reviewer writes a label, and may say why: with a note, and with kinds of error from ⋯. */
export class DecisionScreen extends TaskScreen {
  #errorKinds;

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
    const { input, reasons, isChanged, hasDecisions } = this;
    if (!isChanged && !hasDecisions) return reasons.errors.length > 0 || reasons.note !== "" ? reasons : null;
    const decisions = hasDecisions ? { state: input.decisions, votes: votesOf(this.task) } : undefined;
    return { label: input.draft, decisions, ...reasons };
  }

  /** @param {boolean} asksWhy whether reasons would be kept with what the filled button does */
  set asksWhy(asksWhy) {
    this.actions.hasNote = this.#errorKinds.isAsked = asksWhy;
  }

  /** @type {TaskScreen["show"]} */
  show(task, options) {
    super.show(task, options);
    this.#errorKinds.value = [];
  }

  /** @param {Draft | null} draft what was entered when the task was last shown */
  restore(draft) {
    this.#errorKinds.value = draft?.errors ?? [];
    this.actions.note.value = draft?.note ?? "";
    if (draft?.label === undefined) return;
    // Other votes make other disputes.
    const { label, decisions } = draft;
    this.input.take(label, decisions?.votes === votesOf(this.task) ? decisions.state : "");
    this.focus();
  }
}

/** @param {{annotations?: {answer: string, set_aside: boolean}[]}} task */
function votesOf({ annotations = [] }) {
  return JSON.stringify(annotations.map((each) => [each.answer, each.set_aside]));
}
