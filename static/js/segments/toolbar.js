import { element, flexRow, toolButton } from "../dom.js";
import { t } from "../i18n/messages.js";
import { PROPOSAL_KEYS } from "../keys/actions.js";
import { isTypingKey, keyOf } from "../keys/key-names.js";
import { keysOf } from "../keys/keymap.js";
import { bindKey, keyHint } from "../keys/keys.js";

/** The other commands are folded away. */
const ALWAYS_SHOWN = ["segment-all-speech", "segment-split", "segment-join", "segment-delete", "undo"];

/** Gives each of the editor's commands its key, and a button that shows the key. */
export class Toolbar {
  element;
  #editor;
  /** @type {Map<HTMLElement, () => boolean>} */
  #switches = new Map();

  /**
   * @param {import("./segment-answer.js").SegmentAnswer} editor
   * @param {Record<string, import("./commands.js").Command>} commands
   * @param {boolean} showsVotes
   */
  constructor(editor, commands, showsVotes) {
    this.#editor = editor;
    const row = (/** @type {string[]} */ actions) =>
      flexRow(actions.map((action) => this.#bind(action, commands[action])));
    const others = Object.keys(commands).filter((action) => !ALWAYS_SHOWN.includes(action));
    this.element = element(
      "div",
      { class: "segment-tools" },
      showsVotes && flexRow(this.#differenceButton(-1, "previous"), this.#differenceButton(1, "next")),
      row(ALWAYS_SHOWN.filter((action) => action in commands)),
      element("details", {}, element("summary", { class: "note" }, t("segments.more-tools")), row(others)),
    );
  }

  show() {
    for (const hint of this.#editor.timeline.writtenQuestion ? this.element.querySelectorAll("[data-avoided='']") : []) {
      const letter = keysOf(hint.dataset.action).find((/** @type {string} */ key) => /^(Shift\+)?[A-Z]$/.test(key));
      if (letter) hint.replaceWith(keyHint(hint.dataset.action, letter));
    }
    for (const [button, isOn] of this.#switches) button.ariaPressed = String(isOn());
  }

  /** @type {(step: 1 | -1, direction: "next" | "previous") => HTMLElement} */
  #differenceButton(step, direction) {
    const content = [t(`segments.${direction}-difference`), keyHint(`${direction}-question`)];
    return toolButton("button quiet small", content, () => this.#editor.stepDispute(step));
  }

  /** @type {(action: string, command: import("./commands.js").Command) => HTMLElement} */
  #bind(action, { run, repeats, edits, isOn }) {
    const editor = this.#editor;
    const name = { undo: t("common.undo"), "redo-span": t("segments.redo") }[action] ?? t(`keys.action.${action}`);
    const click = () => {
      if (!(edits && editor.isLocked)) run();
      editor.redraw();
    };
    // A segment's questions keep the keys for typing and choosing.
    const when = (/** @type {KeyboardEvent} */ event) => {
      const target = /** @type {HTMLElement} */ (event.target);
      if (editor.isTyping(event) || editor.offersProposal(PROPOSAL_KEYS.indexOf(keyOf(event) ?? ""))) return false;
      if (action === "undo") return editor.timeline.canUndo && !editor.isLocked;
      // A preview leaves the arrow keys to its page.
      if (target === document.body) return !editor.axis.sound.hidden;
      if (editor.element.contains(target) && !target.matches("input, select")) return true;
      const isOwn = editor.element.contains(target) || editor.isInQuestions(target);
      return isOwn && action.startsWith("segment-") && !isTypingKey(keyOf(event));
    };
    bindKey(action, click, { within: editor.element, when, repeats, name, isListed: () => action !== "undo" });
    const button = toolButton("button quiet small", [name, keyHint(action)], click);
    if (isOn) this.#switches.set(button, isOn);
    return button;
  }
}
