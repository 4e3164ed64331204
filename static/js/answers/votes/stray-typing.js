import { t } from "../../i18n/messages.js";
import { keyLabel } from "../../keys/key-names.js";
import { keysOf } from "../../keys/keymap.js";
import { showToast } from "../../ui/toast.js";

/** Characters that follow each other within this many milliseconds are one run of typing. */
const MAX_PAUSE_MS = 700;

let hasExplained = false;

/** Tells the letters that take proposals from those of a note that somebody types without having opened it. */
export class StrayTyping {
  /** Whether the current run has had a letter that means nothing. */
  #isTyping = false;
  /** @type {(() => void) | null} undoes what the current run has taken */
  #takeBack = null;
  #lastAt = -Infinity;

  /** @param {HTMLElement & {checkVisibility(): boolean}} root of the input */
  constructor(root) {
    addEventListener("keydown", (event) => this.#follow(event), { capture: true });
    addEventListener("pointerdown", () => this.reset(), { capture: true });
    // This comes after every listener that could have a use for the key.
    addEventListener("keydown", (event) => {
      const focused = document.activeElement;
      const isHere = root.checkVisibility() && focused?.closest("dialog") === root.closest("dialog");
      const isInField = focused?.matches("textarea, select, input:not([type='radio'], [type='checkbox'])");
      if (!isHere || isInField || event.defaultPrevented || !isCharacter(event) || !/\p{L}/u.test(event.key)) return;
      // No proposal has this letter, so those before it were the start of a word.
      this.#takeBack?.();
      this.#takeBack = null;
      this.#notice();
    });
  }

  reset() {
    [this.#isTyping, this.#takeBack] = [false, null];
  }

  /**
   * Handles the letter of a proposal, unless it is part of a word.
   *
   * @param {() => boolean} take returns whether there is such a proposal
   * @param {() => void} takeBack returns to the state before it
   */
  offer(take, takeBack) {
    if (this.#isTyping) return;
    if (take()) this.#takeBack ??= takeBack;
    else this.#notice();
  }

  /** @param {KeyboardEvent} event */
  #follow(event) {
    if (event.key === "Shift") return;
    if (!isCharacter(event) || /\d/.test(event.key) || event.timeStamp - this.#lastAt > MAX_PAUSE_MS) this.reset();
    this.#lastAt = event.timeStamp;
  }

  #notice() {
    this.#isTyping = true;
    const [key] = keysOf("comment");
    if (hasExplained || !key) return;
    hasExplained = true;
    showToast(t("keys.note-hint", { key: keyLabel(key) }));
  }
}

/** @param {KeyboardEvent} event */
function isCharacter({ key, ctrlKey, altKey, metaKey }) {
  return key?.length === 1 && !ctrlKey && !altKey && !metaKey;
}
