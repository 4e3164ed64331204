import { element, toolButton } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { answerText } from "../question-shapes.js";
import { isWithin } from "../trees/label-tree.js";
import { remarkList } from "./remarks.js";
import { controlsOf, proposalButton, redraw, tally } from "./tally.js";

/**
 * @typedef {import("./tally.js").Vote} Vote
 * @typedef {string | number} Choice a single answer, or a member of a set; "" is the empty set
 */

/** With more options than this, a row for each would leave too little room for the task. */
const MAX_ROWS = 4;

/**
 * Adds the votes to an input with options: dots on each option, and its voters' comments beside it. Where the options
 * are too many to see at once, those with votes are repeated above them.
 *
 * The input may have `controlValue(choice)`, if its radio buttons or checkboxes have other values than its answers.
 *
 * @param {import("./shapes.js").Widget} Base
 */
export function withOptionVotes(Base) {
  return class extends Base {
    #project;
    #isSet;
    #onChange;
    /** @type {any} */
    #task = {};
    #showsWho = false;
    #shortlist = element("div", { class: "shortlist", role: "group", "aria-label": t("review.answers") });
    /** On a phone, it unfolds the comments. */
    #remarksSwitch = toolButton("button quiet small remarks-switch", "", () => this.#toggleRemarks());
    /** @type {HTMLElement[]} what has been put among the options */
    #added = [];

    /**
     * @param {any} project
     * @param {{onChange: () => void}} options
     */
    constructor(project, options) {
      const onChange = () => {
        this.#markShortlist();
        options.onChange();
      };
      super(project, { ...options, onChange });
      this.#project = project;
      this.#isSet = project.kind === "multilabel";
      this.#onChange = onChange;
    }

    /** @param {boolean} showsWho */
    set showsWho(showsWho) {
      this.#showsWho = showsWho;
      this.#draw();
    }

    /** @type {(task: any, value: string) => void} */
    show(task, value) {
      this.#task = task;
      this.#remarksSwitch.ariaExpanded = "false";
      super.show(task, value);
      this.#draw();
    }

    /** @type {(answer: string) => Choice[]} */
    choicesIn(answer) {
      if (answer === "") return [];
      if (!this.#isSet) return [answer];
      return answer === "[]" ? [""] : JSON.parse(answer);
    }

    /** @param {Choice} choice */
    textOf(choice) {
      const answer = this.#isSet ? JSON.stringify(choice === "" ? [] : [choice]) : String(choice);
      return answerText(this.#project, answer, this.#task);
    }

    /** @type {(choice: Choice) => HTMLElement | undefined} a tree has no fixed rows */
    rowOf(choice) {
      const value = this.controlValue?.(choice) ?? String(choice);
      return this.#rows.find((row) => row.control.value === value);
    }

    /**
     * Makes a choice part of the answer or takes it out, without telling anybody.
     *
     * @type {(choice: Choice, isChosen: boolean) => void}
     */
    setChoice(choice, isChosen) {
      // In a tree, a label takes the place of its ancestors and descendants.
      /** @type {(other: Choice) => boolean} */
      const isReplaced = (other) => this.covers(choice, other) || (isChosen && this.covers(other, choice));
      const others = this.choicesIn(this.value).filter((other) => choice !== "" && other !== "" && !isReplaced(other));
      const chosen = isChosen ? [...others, choice] : others;
      const set = chosen.length === 0 ? "" : JSON.stringify(chosen.filter((each) => each !== ""));
      super.show(this.#task, this.#isSet ? set : choice);
      this.#draw();
    }

    /** @type {(choice: Choice, other: Choice) => boolean} whether choosing the other one says that this one fits */
    covers(choice, other) {
      return this.#project.match === "path" ? isWithin(String(other), String(choice)) : other === choice;
    }

    /** @returns {any[]} */
    get #rows() {
      return this.parts.flatMap((/** @type {HTMLElement} */ part) => [...part.querySelectorAll("label:has(> input)")]);
    }

    /** @returns {[Choice, Vote[]][]} those with most votes first */
    get #votes() {
      /** @type {Map<Choice, Vote[]>} */
      const votes = new Map();
      for (const vote of this.#task.annotations ?? []) {
        for (const choice of this.choicesIn(vote.answer)) votes.set(choice, [...votes.get(choice) ?? [], vote]);
      }
      return [...votes].sort(([, a], [, b]) => b.length - a.length);
    }

    #draw() {
      for (const added of this.#added.splice(0)) added.remove();
      const [votes, rows, controls] = [this.#votes, this.#rows, controlsOf(this)];
      const remarkCount = remarksOf(this.#task.annotations ?? []).length;
      const isInSight = rows.length > 0 && !controls.querySelector(".label-list.long");
      const areFew = rows.length <= MAX_ROWS && !controls.querySelector(".group-name");
      const hasRemarkRows = isInSight && areFew && remarkCount > 0;
      const disputed = new Set(this.#task.details?.undecided?.map((/** @type {any} */ { part }) => part));
      const listed = votes.filter(([choice, own]) => {
        const row = isInSight && this.rowOf(choice);
        if (!row) return !disputed.has(choice);
        this.#added.push(row.appendChild(tally(own, this.#showsWho)));
        return !hasRemarkRows && remarksOf(own).length > 0;
      });
      if (hasRemarkRows) for (const row of rows) this.#addRemarks(row, votes);
      rows[0]?.parentElement.classList.toggle("ballot", hasRemarkRows);
      redraw(this.#shortlist, listed.flatMap(([choice, own]) => this.#shortlistRow(choice, own, remarkCount > 0)));
      this.#shortlist.classList.toggle("ballot", remarkCount > 0);
      this.#shortlist.classList.toggle("repeats", isInSight);
      this.#remarksSwitch.textContent = t("review.comments", { count: remarkCount });
      this.#remarksSwitch.hidden = remarkCount === 0;
      controls.parentElement?.classList.toggle("with-remarks", remarkCount > 0);
      if (controls.contains(this.#shortlist)) return;
      controls.prepend(this.#remarksSwitch, this.#shortlist);
      if (isInSight) controls.append(this.#shortlist);
    }

    /** @type {(row: HTMLElement, votes: [Choice, Vote[]][]) => void} */
    #addRemarks(row, votes) {
      const own = votes.find(([choice]) => this.rowOf(choice) === row)?.[1] ?? [];
      const remarks = remarkList(remarksOf(own), this.#showsWho);
      row.after(remarks);
      this.#added.push(remarks);
    }

    /** @type {(choice: Choice, votes: Vote[], hasRemarks: boolean) => HTMLElement[]} */
    #shortlistRow(choice, votes, hasRemarks) {
      const take = () => {
        this.setChoice(choice, !this.#isSet || !this.#isChosen(choice));
        this.#onChange();
      };
      const key = this.rowOf(choice)?.querySelector("kbd")?.cloneNode(true);
      const state = { key, votes: tally(votes, this.#showsWho), isTaken: this.#isChosen(choice), take };
      const button = proposalButton(element("bdi", {}, this.textOf(choice)), state);
      button.value = JSON.stringify(choice);
      return hasRemarks ? [button, remarkList(remarksOf(votes), this.#showsWho)] : [button];
    }

    #markShortlist() {
      for (const button of this.#shortlist.querySelectorAll(".proposal")) {
        button.ariaPressed = String(this.#isChosen(JSON.parse(button.value)));
      }
    }

    /** @param {Choice} choice */
    #isChosen(choice) {
      return this.choicesIn(this.value).includes(choice);
    }

    #toggleRemarks() {
      this.#remarksSwitch.ariaExpanded = String(this.#remarksSwitch.ariaExpanded !== "true");
    }
  };
}

/** @param {Vote[]} votes */
function remarksOf(votes) {
  return votes.flatMap(({ remarks = [] }) => remarks);
}
