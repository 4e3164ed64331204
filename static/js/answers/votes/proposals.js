import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { isMostlyMarked, markAgainst, markDisagreements } from "../../review/differences.js";
import { said } from "../../ui/said.js";
import { shapeOf } from "../question-shapes.js";
import { markedRankings } from "../rankings/ranking-text.js";
import { groupAnswers } from "./answer-groups.js";
import { controlsOf, proposalButton, proposalKey, redraw, tally } from "./tally.js";

/**
 * Adds the different answers to an input whose answers are taken whole, with the differences marked.
 *
 * @param {import("./shapes.js").Widget} Base
 */
export function withProposals(Base) {
  return class extends Base {
    proposalList = element("div", {
      class: "proposal-list", role: "group", tabindex: -1, "aria-label": t("review.answers"),
    });
    #project;
    #options;
    /** @type {any} */
    #task = {};
    #showsWho = false;
    /** @type {{answer: string, annotations: any[]}[]} */
    #groups = [];

    /**
     * @param {any} project
     * @param {{onChange: () => void, onChosen?: () => void}} options
     */
    constructor(project, options) {
      const onChange = () => {
        this.#draw();
        options.onChange();
      };
      super(project, { ...options, onChange });
      this.#project = project;
      this.#options = { ...options, onChange };
      // The field of a transcript stays right below the player.
      if (shapeOf(project).isTranscript) controlsOf(this).append(this.proposalList);
      else controlsOf(this).prepend(this.proposalList);
    }

    /** @param {boolean} showsWho */
    set showsWho(showsWho) {
      this.#showsWho = showsWho;
      this.#draw();
    }

    /** @type {(task: any, value: string) => void} */
    show(task, value) {
      this.#task = task;
      this.#groups = groupAnswers(task.annotations ?? []);
      super.show(task, value);
      this.#draw();
    }

    /** A text field would take the letters of the proposals, so it gets the focus only from `startWriting`. */
    focus() {
      if (this.#groups.length > 0 && shapeOf(this.#project).isTyped) this.proposalList.focus({ preventScroll: true });
      else super.focus();
    }

    startWriting() {
      super.focus();
    }

    /** @param {number} index */
    takeProposal(index) {
      return this.#take(index);
    }

    /**
     * A click comes here directly, because a subclass may give the letters to another dispute.
     *
     * @param {number} index
     */
    #take(index) {
      if (!this.#groups[index]) return false;
      super.show(this.#task, this.#groups[index].answer);
      this.#options.onChange();
      if (!this.proposalList.matches(":focus-within")) this.focus();
      this.#options.onChosen?.();
      return true;
    }

    #draw() {
      const contents = this.#marked(this.#groups.map(({ answer }) => answer));
      redraw(this.proposalList, this.#groups.map(({ answer, annotations }, index) => proposalButton(contents[index], {
        key: proposalKey(index),
        votes: tally(annotations, this.#showsWho),
        isTaken: answer === this.value,
        take: () => this.#take(index),
      })));
    }

    /**
     * Texts are compared with the reviewer's own once there is one, and until then with each other.
     *
     * @param {string[]} answers
     * @returns {unknown[]}
     */
    #marked(answers) {
      const [{ value }, { options }] = [this, this.#task];
      if (!shapeOf(this.#project).isTyped) return markedRankings(answers.map((each) => JSON.parse(each)), options);
      const marked = value === "" ? markDisagreements(answers) : answers.map((answer) => markAgainst(answer, value));
      // Texts that people verify need not share their words, and marks on most of them would say nothing.
      const isPlain = this.#project.match === "verify" && marked.some(isMostlyMarked);
      return (isPlain ? answers : marked).map((text) => said(text, { language: this.#task.language }));
    }
  };
}
