import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { controlsOf, proposalButton, proposalKey, redraw, tally } from "./tally.js";

/**
 * @typedef {import("./option-votes.js").Choice} Choice
 * @typedef {import("./tally.js").Vote} Vote
 */

/**
 * Adds the disputed labels to the input for a set. Each waits until it is checked or turned down.
 *
 * @param {import("./shapes.js").Widget} Base a result of `withOptionVotes`
 */
export function withLabelDisputes(Base) {
  return class extends Base {
    #options;
    /** @type {any} */
    #task = {};
    #showsWho = false;
    #list = element("div", {
      class: "label-disputes", role: "group", tabindex: -1, "aria-label": t("review.disputed-labels"),
    });
    /** @type {Choice[]} */
    #disputed = [];
    /** @type {Set<Choice>} */
    #decided = new Set();
    #current = 0;
    #isRevisited = false;
    /** What the input says without a dispute. */
    #missingMessage = "";

    /**
     * @param {any} project
     * @param {{onChange: () => void, onChosen?: () => void}} options
     */
    constructor(project, options) {
      const onChange = () => {
        this.#follow();
        options.onChange();
      };
      super(project, { ...options, onChange });
      this.#options = { ...options, onChange };
      this.#missingMessage = this.missingMessage ?? "";
    }

    get disputes() {
      if (this.#disputed.length === 0) return null;
      return { open: this.#disputed.length - this.#decided.size, agreed: this.#task.details.draft.length };
    }

    get undoState() {
      return JSON.stringify({ value: this.value, decided: [...this.#decided] });
    }

    /** @param {boolean} showsWho */
    set showsWho(showsWho) {
      super.showsWho = this.#showsWho = showsWho;
      this.#draw();
    }

    /** @type {(task: any, value: string) => void} */
    show(task, value) {
      this.#task = task;
      /** @type {{part: Choice, votes: number}[]} */
      const undecided = task.details?.undecided ?? [];
      // A branch of a tree is no dispute of its own if all its votes are for one label below it.
      this.#disputed = undecided.filter(({ part, votes }) =>
        !undecided.some((other) => other.part !== part && other.votes === votes && this.covers(part, other.part)),
      ).map(({ part }) => part);
      this.#load(value, []);
    }

    /** @param {string} state an `undoState` */
    restore(state) {
      const { value, decided } = JSON.parse(state);
      this.#load(value, decided);
    }

    /** While a dispute is open or revisited, letters must not go into the search of a long list. */
    focus() {
      if (this.disputes?.open || this.#isRevisited) this.#list.focus({ preventScroll: true });
      else super.focus();
    }

    /** @param {number} index 0 checks the current label, and 1 turns it down */
    takeProposal(index) {
      if (index > 1 || this.#disputed.length === 0) return false;
      this.#decide(this.#current, index === 0);
      return true;
    }

    /** @param {1 | -1} step */
    stepDispute(step) {
      if (!(this.#current + step in this.#disputed)) return false;
      this.#current += step;
      this.#draw();
      this.#showCurrent();
      return true;
    }

    revisitDecision() {
      const position = this.#disputed.indexOf([...this.#decided][this.#decided.size - 1]);
      if (position < 0) return false;
      [this.#current, this.#isRevisited] = [position, true];
      this.#draw();
      this.#showCurrent();
      return true;
    }

    /** @type {(value: string, decided: Choice[]) => void} */
    #load(value, decided) {
      super.show(this.#task, value);
      this.#decided = new Set(decided);
      [this.#current, this.#isRevisited] = [0, false];
      this.#follow();
    }

    /** @type {(position: number, fits: boolean) => void} */
    #decide(position, fits) {
      const choice = this.#disputed[position];
      const wasOpen = !this.#decided.has(choice);
      this.#current = position;
      this.setChoice(choice, fits);
      // A branch that only opens cannot be checked, and waits for one of its leaves.
      if (fits && this.#isChecked(choice)) this.#decided.add(choice);
      for (const other of this.#disputed) if (!fits && this.covers(choice, other)) this.#decided.add(other);
      const isDone = this.#decided.size === this.#disputed.length;
      if (isDone && this.value === "") this.setChoice("", true);
      this.#options.onChange();
      this.#showCurrent();
      if (isDone && wasOpen) this.#options.onChosen?.();
    }

    /** Checking a label in the list decides it too, and "None fits" decides them all. */
    #follow() {
      for (const choice of this.#disputed) if (this.value === "[]" || this.#isChecked(choice)) this.#decided.add(choice);
      const open = this.#disputed.flatMap((choice, position) => (this.#decided.has(choice) ? [] : position));
      this.#current = open.find((position) => position >= this.#current) ?? open[0] ?? this.#current;
      /** @type {string} */
      this.missingMessage = open.length > 0 ? t("review.missing.labels", { count: open.length }) : this.#missingMessage;
      this.#draw();
    }

    /** @type {(choice: Choice, answer?: string) => boolean} */
    #isChecked(choice, answer = this.value) {
      return this.choicesIn(answer).some((/** @type {Choice} */ other) => this.covers(choice, other));
    }

    #showCurrent() {
      if (!this.#list.matches(":focus-within")) this.#list.focus({ preventScroll: true });
      this.#list.children[this.#current].scrollIntoView({ block: "nearest" });
    }

    #draw() {
      redraw(this.#list, this.#disputed.map((choice, position) => this.#row(choice, position)));
      const controls = controlsOf(this);
      if (!controls.contains(this.#list)) controls.prepend(this.#list);
    }

    /** @type {(choice: Choice, position: number) => HTMLElement} */
    #row(choice, position) {
      const [name, isDecided] = [this.textOf(choice), this.#decided.has(choice)];
      /** @type {Vote[]} */
      const all = this.#task.annotations;
      const buttons = [true, false].map((fits, index) => {
        const votes = all.filter(({ answer }) => this.#isChecked(choice, answer) === fits);
        return proposalButton(fits ? t("review.label-fits") : t("review.label-does-not-fit"), {
          key: proposalKey(index),
          votes: tally(votes, this.#showsWho),
          isTaken: isDecided && this.#isChecked(choice) === fits,
          take: () => this.#decide(position, fits),
        });
      });
      const classes = `label-dispute ${isDecided ? "decided" : ""} ${position === this.#current ? "current" : ""}`;
      const properties = { class: classes, role: "group", "aria-label": name };
      return element("div", properties, element("bdi", { class: "disputed-name" }, name), buttons);
    }
  };
}
