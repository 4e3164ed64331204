import { element, toolButton } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { bindKey, keyHint } from "../keys/keys.js";
import { followEdit, followEdits, wholeWords, wordRanges } from "./word-ranges.js";

/** Below this, the model itself thinks that a word is more likely wrong than right. */
const MIN_CONFIDENCE = 0.5;

/**
 * Underlines the words of a draft that the model was unsure of, until they are edited. A textarea cannot style part of
 * its text, so the lines are drawn on an invisible copy that lies over it.
 */
export class UncertainWords {
  overlay = element("div", { class: "typed-overlay", dir: "auto", inert: true, "aria-hidden": "true", hidden: true });
  #count = element("span", { class: "uncertain" });
  #next = toolButton("button quiet small", [this.#count, keyHint("next-uncertain")], () => this.#selectNext(), {
    title: t("keys.action.next-uncertain"),
  });
  #description = element("p", { hidden: true });
  #status = element("p", { class: "visually-hidden", role: "status" });
  legend = element("div", { hidden: true }, this.#next, this.#description, this.#status);
  #field;
  #root;
  #isKeyBound = false;
  #draft = { text: "", ranges: [] };
  /** The field's text at the last edit, and where the draft's uncertain words are in it. */
  #text = "";
  #ranges = [];
  /** Typing a new word in front of one joins the two until the space follows, so that only hides its line. */
  #underlined = [];

  /** @param {HTMLTextAreaElement} field */
  constructor(field, root) {
    this.#field = field;
    this.#root = root;
    this.#description.id = `${field.id}-uncertain`;
    field.addEventListener("input", (event) => this.#follow(event));
    field.addEventListener("scroll", () => (this.overlay.scrollTop = field.scrollTop));
  }

  /**
   * Call this after filling the field, with the draft or with what somebody has made of it.
   *
   * @param {{start: number, end: number, confidence: number}[]} words in code points of `draft`
   */
  show(draft, words) {
    const uncertain = words.filter(({ confidence }) => confidence < MIN_CONFIDENCE);
    this.#draft = { text: draft, ranges: wordRanges(draft, uncertain) };
    this.legend.hidden = this.overlay.hidden = this.#draft.ranges.length === 0;
    this.overlay.lang = this.#field.lang;
    this.#status.textContent = "";
    this.#update(this.#rangesFromDraft());
    if (!this.legend.hidden) this.#bindKey();
  }

  /** Pages without drafts do not list the key among their shortcuts. */
  #bindKey() {
    if (this.#isKeyBound) return;
    this.#isKeyBound = true;
    bindKey("next-uncertain", () => this.#selectNext(), { within: this.#root });
  }

  #rangesFromDraft() {
    return followEdits(this.#draft.ranges, this.#draft.text, this.#field.value);
  }

  #follow({ inputType = "" }) {
    if (this.#draft.ranges.length === 0) return;
    const { value, selectionEnd } = this.#field;
    const isUndo = inputType.startsWith("history");
    this.#update(isUndo ? this.#rangesFromDraft() : followEdit(this.#ranges, this.#text, value, selectionEnd));
  }

  #update(ranges) {
    const text = (this.#text = this.#field.value);
    this.#ranges = ranges;
    this.#underlined = wholeWords(ranges, text);
    const words = this.#underlined.map(({ start, end }) => text.slice(start, end));
    const parts = this.#underlined.flatMap(({ start }, index) => [
      text.slice(this.#underlined[index - 1]?.end ?? 0, start),
      element("span", { class: "uncertain" }, words[index]),
    ]);
    // Unlike a textarea, other elements drop an empty last line.
    if (parts.length > 0) parts.push(text.slice(this.#underlined.at(-1).end), "\n");
    this.overlay.replaceChildren(...parts);
    this.overlay.scrollTop = this.#field.scrollTop;
    this.#describe(words);
  }

  #describe(words) {
    const description = words.length > 0 ? t("answers.uncertain.list", { words: formatList(words) }) : "";
    if (description) this.#field.setAttribute("aria-describedby", this.#description.id);
    else this.#field.removeAttribute("aria-describedby");
    // Screen readers may read a description again when it is replaced, even by the same text.
    if (this.#description.textContent !== description) this.#description.textContent = description;
    this.#count.textContent = t("answers.uncertain.count", { count: words.length });
    this.#next.classList.toggle("spent", words.length === 0);
  }

  /** Selects the first underlined word after the caret, or else the first of all. */
  #selectNext() {
    const index = Math.max(0, this.#underlined.findIndex(({ end }) => end > this.#field.selectionEnd));
    const range = this.#underlined[index];
    if (!range) return;
    this.#field.focus();
    this.#field.setSelectionRange(range.start, range.end);
    this.overlay.children[index].scrollIntoView({ block: "nearest" });
    this.#field.scrollTop = this.overlay.scrollTop;
    const word = this.#text.slice(range.start, range.end);
    const position = { number: index + 1, total: this.#underlined.length };
    this.#status.textContent = t("answers.uncertain.selected", { word, ...position });
  }
}
