import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { isComposing, keyOf } from "../keys/key-names.js";
import { keyHint } from "../keys/keys.js";
import { menu } from "../ui/menu.js";

const LOOKS = { primary: "button primary", outlined: "button", quiet: "button quiet" };
/** Only these run twice on a double click. Any other would act on the next task, which nobody has seen. */
const REPEATING_COMMANDS = ["next-task", "previous-task"];

/**
 * @typedef {object} Command something that can be done with the task on the screen
 * @property {string} id the id of its button
 * @property {string} label
 * @property {"primary" | "outlined" | "quiet" | "menu"} look "menu" puts it under ⋯
 * @property {(key?: string) => unknown} run gets the key that was pressed, if any
 * @property {string} [action] the row of `keys/actions.js` whose keys run it, such as "submit" or "skip"
 * @property {string} [keyName] replaces the action's name in the list of shortcuts
 * @property {() => boolean} [when] while it returns false, the key does nothing, and the menu leaves the command out
 */

/** The foot of the task screen: what is wrong with the answer, a field for a note, and the buttons. */
export class ActionRow {
  element = element("div", { class: "stack tight desk-actions", id: "actions", "data-stays-in-view": true });
  /** @type {HTMLTextAreaElement} is only on the screen if it has a label */
  note = element("textarea", { class: "input", id: "note", rows: 1, maxlength: 2000, dir: "auto" });
  /** Names the key that opens the note, unless that goes to a text among the questions. */
  noteKey = element("span", {}, keyHint("comment"));
  /** Holds the note and the buttons. */
  row = element("div", { class: "row" });
  #problem = element("p", { class: "error", id: "answer-problem", role: "alert", hidden: true });
  #write = element("div", { class: "write" }, this.note, this.noteKey);
  /** @type {Map<string, HTMLElement>} */
  #buttons = new Map();

  /**
   * @param {Command[]} commands
   * @param {{note?: string, avoidedKeys: string}} options the note's label, and the keys that hints do not name
   */
  constructor(commands, { note, avoidedKeys }) {
    for (const command of commands) if (command.look !== "menu") this.#addButton(command, avoidedKeys);
    if (commands.some(({ look }) => look === "menu")) this.#addMenu(commands);
    if (note) this.#addNote(note);
    this.element.append(this.#problem, this.row);
  }

  /** @param {string} label names the note, and stands in it while it is empty */
  set noteLabel(label) {
    this.note.placeholder = this.note.ariaLabel = label;
  }

  /** Whether a note would be kept with what the filled button does. */
  get hasNote() {
    return this.row.contains(this.#write) && !this.#write.hidden;
  }

  set hasNote(hasNote) {
    this.#write.hidden = !hasNote;
  }

  startNote() {
    this.#write.classList.add("wanted");
    this.note.focus();
  }

  /** @param {string} id of a command that is not in the menu */
  button(id) {
    return /** @type {HTMLElement} */ (this.#buttons.get(id));
  }

  /** @type {(id: string, label: string) => void} */
  rename(id, label) {
    this.button(id).children[0].textContent = label;
  }

  /**
   * Greys a button out. It still runs its command, which can then say what is missing.
   *
   * @type {(id: string, isWaiting: boolean) => void}
   */
  setWaiting(id, isWaiting) {
    this.button(id).classList.toggle("waiting-for-answer", isWaiting);
  }

  /** @param {string} message what is wrong with the answer, or "" */
  showProblem(message) {
    this.#problem.textContent = message;
    this.#problem.hidden = message === "";
  }

  /** @type {(command: Command, avoidedKeys: string) => void} */
  #addButton({ id, label, look, run, action }, avoidedKeys) {
    const content = [element("span", {}, label), action && keyHint(action, avoidedKeys)];
    const click = (/** @type {MouseEvent} */ { detail }) => (detail < 2 || REPEATING_COMMANDS.includes(id)) && run();
    const button = actionButton(LOOKS[/** @type {keyof LOOKS} */ (look)], content, click, { id, "data-look": look });
    this.#buttons.set(id, button);
    this.row.append(button);
  }

  /** @param {Command[]} commands */
  #addMenu(commands) {
    const properties = { class: "button quiet more", id: "more-actions", "aria-label": t("screen.more") };
    // The style sheet leaves out what a narrow window has no room for.
    const isDisplaced = (/** @type {HTMLElement} */ part) => part.isConnected && !part.hidden && part.offsetWidth === 0;
    const isListed = (/** @type {Command} */ { id, look, when = () => true }) =>
      look === "menu" ? when() : isDisplaced(this.button(id));
    const entries = () => [
      isDisplaced(this.#write) && actionButton(null, t("screen.write-note"), () => this.startNote()),
      ...commands.filter(isListed).map(menuEntry),
    ];
    this.row.append(menu(properties, "⋯", entries));
  }

  /** @param {string} label */
  #addNote(label) {
    this.noteLabel = label;
    this.row.prepend(this.#write);
    // As in the questions' own texts, Enter moves on, and Shift Enter starts a line.
    this.note.addEventListener("keydown", (event) => {
      if (keyOf(event) !== "Enter" || isComposing(event)) return;
      event.preventDefault();
      if (!event.repeat) this.#buttons.get("submit")?.click();
    });
  }
}

/** @param {Command} command */
function menuEntry({ id, look, label, run, action }) {
  const content = [element("span", {}, label), action && keyHint(action)];
  return actionButton(null, content, () => run(), { id: look === "menu" && id });
}
