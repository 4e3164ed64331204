import { byId, element } from "../dom.js";
import { formatPlural } from "../i18n/format.js";

/** A partly settled transcript in which the expert picks a candidate for each contested word. */
export class WordPicker {
  #words = [];
  /** The word at each position: "" for no word, or null while undecided. */
  #chosen = [];
  #onText;

  /** @param {(text: string) => void} onText receives the transcript after each pick, once no word is undecided */
  constructor(onText) {
    this.#onText = onText;
  }

  /** @param {{settled: boolean, candidates: {text: string, votes: number}[]}[] | null} words */
  show(words) {
    this.#words = words ?? [];
    this.#chosen = this.#words.map(({ settled, candidates }) => (settled ? candidates[0].text : null));
    byId("words-frame").hidden = this.#undecidedCount === 0;
    byId("words").replaceChildren(...this.#words.flatMap((word, index) => [this.#slot(word, index), " "]));
    this.#updateHint();
  }

  get #undecidedCount() {
    return this.#chosen.filter((text) => text === null).length;
  }

  #slot({ settled, candidates }, index) {
    if (settled) return candidates[0].text;
    return element(
      "span",
      { class: "contested", role: "group", "aria-label": `Word ${index + 1}` },
      candidates.map(({ text, votes }) => this.#candidate(index, text, votes)),
    );
  }

  #candidate(index, text, votes) {
    const choose = ({ currentTarget }) => this.#choose(index, text, currentTarget);
    return element(
      "button",
      { class: "candidate", type: "button", "aria-pressed": "false", on: { click: choose } },
      text === "" ? element("em", {}, "no word") : text,
      element("span", { class: "count", "aria-label": formatPlural(votes, "vote", "votes") }, votes),
    );
  }

  #choose(index, text, button) {
    this.#chosen[index] = text;
    for (const other of button.parentElement.children) other.setAttribute("aria-pressed", String(other === button));
    this.#updateHint();
    if (this.#undecidedCount === 0) this.#onText(this.#chosen.filter((word) => word !== "").join(" "));
  }

  #updateHint() {
    const count = this.#undecidedCount;
    byId("words-hint").textContent =
      count === 0 ? "Your choices are filled in below." : `${formatPlural(count, "word", "words")} to choose.`;
  }
}
