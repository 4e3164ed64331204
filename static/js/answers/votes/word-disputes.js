import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { languageTag } from "../../ui/said.js";
import { controlsOf, proposalButton, proposalKey, redraw } from "./tally.js";
import { voteDots } from "./vote-count.js";

/** @typedef {{settled: boolean, candidates: {text: string, votes: number}[]}} Word */

/** With more candidates than this, they stand side by side, so that they do not push the field out of view. */
const MAX_STACKED = 6;

/**
 * Adds the disputed words to the input for a transcript that is decided word by word. The field gets the text once each
 * has a pick. A text that is written or taken whole decides them all.
 *
 * @param {import("./shapes.js").Widget} Base a result of `withProposals`
 */
export function withWordDisputes(Base) {
  return class extends Base {
    #onChange;
    /** @type {any} */
    #task = {};
    #sentence = element("div", { class: "word-disputes said", dir: "auto", hidden: true });
    /** @type {Word[]} */
    #words = [];
    /** @type {(string | null)[]} the word at each position: "" for no word, or null while undecided */
    #picks = [];
    /** @type {number[]} the positions of the disputed words */
    #disputed = [];
    /** The dispute that letters decide. After the last word come the whole answers. */
    #current = 0;
    /** What the input says without a dispute. */
    #missingMessage = "";

    /**
     * @param {any} project
     * @param {{onChange: () => void}} options
     */
    constructor(project, options) {
      const onChange = () => {
        if (this.value !== this.#pickedText) this.#picks = this.#agreedWords;
        this.#draw();
        options.onChange();
      };
      super(project, { ...options, onChange });
      this.#onChange = options.onChange;
      this.#missingMessage = this.missingMessage ?? "";
      controlsOf(this).querySelector(".transcript-field")?.before(this.#sentence);
    }

    get disputes() {
      if (this.#disputed.length === 0) return null;
      const open = this.value === "" ? this.#picks.filter((pick) => pick === null).length : 0;
      return { open, agreed: this.#agreedWords.filter(Boolean).length };
    }

    get undoState() {
      return JSON.stringify({ value: this.value, picks: this.#picks });
    }

    /** @type {(task: {words?: Word[] | null, consensus?: unknown}, value: string) => void} */
    show(task, value) {
      this.#task = task;
      this.#words = (!task.consensus && task.words) || [];
      this.#disputed = this.#words.flatMap(({ settled }, position) => (settled ? [] : position));
      this.#current = 0;
      this.#load(value, this.#agreedWords);
    }

    /** @param {string} state an `undoState` */
    restore(state) {
      const { value, picks } = JSON.parse(state);
      this.#current = Math.max(0, this.#disputed.findIndex((position) => picks[position] === null));
      this.#load(value, picks);
    }

    /** @param {number} index */
    takeProposal(index) {
      if (this.#current === this.#disputed.length) return super.takeProposal(index);
      const candidate = this.#words[this.#disputed[this.#current]].candidates[index];
      if (candidate) this.#pick(this.#current, candidate.text);
      return candidate !== undefined;
    }

    /** @param {1 | -1} step */
    stepDispute(step) {
      if (this.#disputed.length === 0) return false;
      const stops = this.#disputed.length + 1;
      this.#current = (this.#current + step + stops) % stops;
      this.#draw();
      this.focus();
      this.#showCurrent();
      return true;
    }

    /** A text that was not put together from picks goes back to the whole answers. */
    revisitDecision() {
      if (this.#disputed.length === 0) return false;
      this.#current = this.#disputed.length - (this.#picks.includes(null) ? 0 : 1);
      this.#draw();
      return true;
    }

    get #agreedWords() {
      return this.#words.map(({ settled, candidates }) => (settled ? candidates[0].text : null));
    }

    get #pickedText() {
      return this.#picks.includes(null) ? "" : this.#picks.filter(Boolean).join(" ");
    }

    /** @type {(value: string, picks: (string | null)[]) => void} */
    #load(value, picks) {
      this.#picks = picks;
      super.show(this.#task, value);
      this.#draw();
    }

    /** @type {(dispute: number, text: string) => void} */
    #pick(dispute, text) {
      this.#picks[this.#disputed[dispute]] = text;
      const open = this.#disputed.flatMap((position, index) => (this.#picks[position] === null ? index : []));
      this.#current = open.find((index) => index > dispute) ?? open[0] ?? dispute;
      this.#load(this.#pickedText, this.#picks);
      if (!this.#sentence.matches(":focus-within")) this.focus();
      this.#showCurrent();
      this.#onChange();
    }

    #showCurrent() {
      (this.#sentence.querySelector(".current") ?? this.proposalList).scrollIntoView({ block: "nearest" });
    }

    #draw() {
      const count = this.disputes?.open;
      /** @type {string} */
      this.missingMessage = count ? t("review.missing.words", { count }) : this.#missingMessage;
      const words = this.#disputed.length > 0 ? this.#words : [];
      redraw(this.#sentence, words.flatMap((word, position) => [this.#word(word, position), " "]));
      this.#sentence.lang = languageTag(this.#task.language);
      this.#sentence.classList.toggle("inline", this.#sentence.querySelectorAll("button").length > MAX_STACKED);
      this.proposalList.classList.toggle("without-keys", this.#current < this.#disputed.length);
    }

    /** @type {(word: Word, position: number) => Node | string} */
    #word({ settled, candidates }, position) {
      if (settled) return candidates[0].text;
      const dispute = this.#disputed.indexOf(position);
      const named = (/** @type {string} */ text) => text || element("i", {}, t("review.no-word"));
      const buttons = candidates.map(({ text, votes }, index) => proposalButton(named(text), {
        key: proposalKey(index),
        votes: voteDots(votes),
        isTaken: this.#picks[position] === text,
        take: () => this.#pick(dispute, text),
      }));
      const isOpen = this.value === "" && this.#picks[position] === null;
      const classes = `word-dispute ${isOpen ? "" : "decided"} ${dispute === this.#current ? "current" : ""}`;
      const name = t("review.word", { number: position + 1 });
      return element("span", { class: classes, role: "group", "aria-label": name }, buttons);
    }
  };
}
