import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { voteCount } from "../review/vote-count.js";

/** With more candidates than this, they stand side by side, so that they do not push the answers out of view. */
const MAX_STACKED = 6;

/** A partly settled transcript, in which the expert picks a candidate for each contested word. */
export class WordPicker {
  #container;
  #onText;
  #words = [];
  /** The word at each position: "" for no word, or null while undecided. */
  #chosen = [];
  #buttons = [];

  /** @param {(text: string) => void} onText receives the transcript after each pick, once no word is undecided */
  constructor(container, onText) {
    this.#container = container;
    this.#onText = onText;
  }

  get contestedCount() {
    return this.#words.filter(({ settled }) => !settled).length;
  }

  /** @param {{settled: boolean, candidates: {text: string, votes: number}[]}[]} words */
  show(words) {
    this.#words = words;
    this.#buttons = [];
    this.#container.hidden = this.contestedCount === 0;
    const rows = words.filter(({ settled }) => !settled).flatMap(({ candidates }) => candidates).length;
    this.#container.classList.toggle("inline", rows > MAX_STACKED);
    this.#container.replaceChildren(...words.flatMap((word, index) => [this.#slot(word, index), " "]));
    this.#clear();
  }

  /** Drops the picks when the decision no longer is the text that they make. */
  follow(decision) {
    if (decision !== this.#text) this.#clear();
  }

  get #text() {
    return this.#chosen.includes(null) ? null : this.#chosen.filter((word) => word !== "").join(" ");
  }

  #clear() {
    this.#chosen = this.#words.map(({ settled, candidates }) => (settled ? candidates[0].text : null));
    this.#showPicks();
  }

  #slot({ settled, candidates }, index) {
    if (settled) return candidates[0].text;
    const buttons = candidates.map(({ text, votes }) => {
      const word = text === "" ? element("i", {}, t("review.no-word")) : text;
      const click = () => this.#choose(index, text);
      const button = element("button", { type: "button", on: { click } }, word, voteCount(votes));
      this.#buttons.push({ button, index, text });
      return button;
    });
    const name = t("adjudicate.word", { number: index + 1 });
    return element("span", { class: "candidates", role: "group", "aria-label": name }, buttons);
  }

  #choose(index, text) {
    this.#chosen[index] = text;
    this.#showPicks();
    if (this.#text !== null) this.#onText(this.#text);
  }

  #showPicks() {
    for (const { button, index, text } of this.#buttons) {
      button.setAttribute("aria-pressed", this.#chosen[index] === text);
    }
  }
}
