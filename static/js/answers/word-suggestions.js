import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { ROW_STEPS } from "../keys/actions.js";
import { isComposing } from "../keys/key-names.js";
import { isKeyFor } from "../keys/keymap.js";
import { preference } from "../keys/preferences.js";
import { replaceText } from "./text-editing.js";
import { searchKey } from "./words.js";

const MAX_SUGGESTIONS = 5;
const MAX_WORD_LENGTH = 100;
const WORD_START = /(?:\[|[\p{L}\p{N}])[\p{L}\p{M}\p{N}'’]*$/u;

/**
 * Suggests how the word at the caret goes on. ↓ writes the next suggestion into the field and ↑ the one before, so the
 * field always holds what Enter submits, and every other key does what it would do without suggestions.
 */
export class WordSuggestions {
  #list = element("ul", { role: "listbox", "aria-label": t("answers.suggestions"), hidden: true });
  #hint = element("kbd", { "aria-hidden": "true", hidden: true }, "↓");
  #status = element("p", { class: "visually-hidden", role: "status" });
  element = element("div", { class: "suggestions", hidden: true }, this.#hint, this.#list, this.#status);
  #field;
  #entries = [];
  /** While the list is open: the word's `start`, what was `typed`, the `words`, and the `index` of the written one. */
  #open = null;
  #isWriting = false;

  /** @param {HTMLTextAreaElement} field */
  constructor(field) {
    this.#field = field;
    this.#list.id = `${field.id}-suggestions`;
    field.addEventListener("input", (event) => this.#isWriting || this.#suggest(event));
    field.addEventListener("compositionend", () => this.#suggest({ inputType: "insertText" }));
    field.addEventListener("keydown", (event) => this.#press(event));
    for (const type of ["blur", "pointerdown", "compositionstart"]) field.addEventListener(type, () => this.close());
    this.#list.addEventListener("pointerdown", (event) => event.preventDefault());
  }

  /**
   * @param {string[]} terms written exactly as they are given, and suggested first
   * @param {string[]} words in lower case, most frequent first
   */
  setWords(terms, words) {
    const entry = (isTerm) => (text) => ({ text, key: searchKey(text), isTerm });
    const known = new Set(terms.map((term) => term.toLowerCase()));
    this.#entries = [...terms.map(entry(true)), ...words.filter((word) => !known.has(word)).map(entry(false))];
    if (this.#entries.length === 0) return;
    this.element.hidden = false;
    this.#field.setAttribute("aria-autocomplete", "list");
    this.#field.setAttribute("aria-controls", this.#list.id);
  }

  close() {
    if (this.#open === null) return;
    this.#open = null;
    this.#render();
  }

  #suggest({ isComposing, inputType }) {
    const { value, selectionStart: caret, selectionEnd } = this.#field;
    const typed = WORD_START.exec(value.slice(Math.max(caret - MAX_WORD_LENGTH, 0), caret))?.[0] ?? "";
    const isAtWordEnd = caret === selectionEnd && !/^[\p{L}\p{N}]/u.test(value.slice(caret, caret + 2));
    const isTyping = !isComposing && ["insertText", "deleteContentBackward"].includes(inputType);
    const isWanted = isTyping && isAtWordEnd && preference("suggests-words", true);
    const words = isWanted && (typed.length > 1 || typed === "[") ? this.#completions(typed) : [];
    if (words.length === 0) return this.close();
    this.#open = { start: caret - typed.length, typed, words, index: -1 };
    this.#render();
  }

  #completions(typed) {
    const prefix = searchKey(typed);
    const isCapitalised = /^\p{Lu}/u.test(typed);
    return this.#entries
      .filter(({ key }) => key.startsWith(prefix))
      .slice(0, MAX_SUGGESTIONS + 1)
      .map(({ text, isTerm }) => (isCapitalised && !isTerm ? capitalised(text) : text))
      .filter((text) => text !== typed)
      .slice(0, MAX_SUGGESTIONS);
  }

  #press(event) {
    if (this.#open === null || isComposing(event) || event.ctrlKey || event.altKey || event.metaKey) return;
    const step = event.shiftKey ? undefined : ROW_STEPS[event.key];
    const { index, words } = this.#open;
    if (step && this.#isCaretAtWord) {
      // The cycle includes -1, which is what was typed.
      this.#write(((index + 1 + step + words.length + 1) % (words.length + 1)) - 1);
      event.preventDefault();
    } else if (isKeyFor("leave", event)) {
      if (index >= 0 && this.#isCaretAtWord) this.#write(-1);
      this.close();
      event.preventDefault();
    } else if (/^(Arrow|Home|End|Page)/.test(event.key)) this.close();
  }

  get #written() {
    return this.#open.words[this.#open.index] ?? this.#open.typed;
  }

  get #isCaretAtWord() {
    return this.#field.selectionStart === this.#open.start + this.#written.length;
  }

  #write(index) {
    const { start } = this.#open;
    const end = start + this.#written.length;
    this.#open.index = index;
    this.#isWriting = true;
    replaceText(this.#field, this.#written, start, end);
    this.#isWriting = false;
    this.#render();
  }

  #render() {
    const { words = [], index = -1 } = this.#open ?? {};
    const option = (word, position) => {
      const choose = () => {
        this.#write(position);
        this.close();
      };
      const state = { id: `${this.#list.id}-${position}`, "aria-selected": String(position === index) };
      return element("li", { class: "said", role: "option", dir: "auto", ...state, on: { click: choose } }, word);
    };
    this.#list.replaceChildren(...words.map(option));
    this.#list.hidden = this.#hint.hidden = words.length === 0;
    const status = words.length > 0 ? t("answers.suggestions-available") : "";
    if (this.#status.textContent !== status) this.#status.textContent = status;
    if (index >= 0) this.#field.setAttribute("aria-activedescendant", `${this.#list.id}-${index}`);
    else this.#field.removeAttribute("aria-activedescendant");
  }
}

function capitalised(word) {
  return word.replace(/^./u, (first) => first.toUpperCase());
}
