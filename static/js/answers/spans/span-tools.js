import { element, toolButton } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { keyLabel } from "../../keys/key-names.js";
import { keyHint } from "../../keys/keys.js";
import { colorAt, digitBadge, option } from "../option.js";
import { Palette, swatch } from "./palette.js";

/**
 * @typedef {object} Subject the selection, or else the latest span
 * @property {string} words
 * @property {boolean} isSelected
 * @property {boolean} isSpan
 * @property {number} others how often its words occur without a span
 * @property {string} replaced says which spans it has just replaced, or is ""
 * @property {boolean | null} hasPossessive whether it includes the ’s of its last word, or null if that has none
 */

/** The controls for spans, which stay in view: the labels, the selection's line, and the proposals of a dispute. */
export class SpanTools {
  element;
  palette;
  /** The checkbox for "Nothing to mark". */
  noneRow;
  /** Whether that stays with its text, because a task has several to mark. */
  isNoneApart;
  #line = element("div", { class: "selection-line" });
  #noneBox;
  #unmark;
  #outvoted;
  #proposals = element("div", { class: "proposal-rows" });
  #position = element("b");
  #dispute;
  #actions;

  /**
   * @param {any} project
   * @param {string} unmarked what words without a span are called
   * @param {{choose: (label: string) => void, markAll: () => void, remove: () => void, clear: () => void,
   *   unmark: () => void, toggleNone: () => void, keepBoth: () => void, togglePossessive: () => void,
   *   visitOutvoted: () => void}} actions
   */
  constructor(project, unmarked, actions) {
    this.#actions = actions;
    /** @type {{each?: string}[]} */
    const questions = project.form?.questions.filter((/** @type {any} */ { kind }) => kind === "span") ?? [];
    this.isNoneApart = questions.length > 1 || Boolean(questions[0]?.each);
    this.palette = new Palette(project, actions.choose);
    const zero = this.palette.list.hasDigits ? "0" : null;
    this.noneRow = option({ type: "checkbox", value: "", text: t("answers.spans.none"), code: zero });
    this.#noneBox = this.noneRow.control;
    this.#noneBox.addEventListener("change", actions.toggleNone);
    this.#unmark = swatch({ text: unmarked, code: "0" }, colorAt(-1), actions.unmark);
    if (!zero) this.#unmark.querySelector("kbd")?.remove();
    const noSpan = button(unmarked, actions.unmark);
    const otherLabel = button(t("answers.spans.other-label"), () => this.element.classList.add("shows-labels"));
    const head = element("p", { class: "dispute-head" }, this.#position, noSpan, otherLabel);
    const group = { class: "docked-dispute", role: "group", "aria-label": t("answers.spans.proposals") };
    this.#dispute = element("div", group, head, this.#proposals);
    this.#outvoted = button([element("span"), keyHint("next-question")], actions.visitOutvoted);
    const labels = element("div", { class: "palette" }, this.palette.list.element, this.#unmark, this.#outvoted);
    this.element = element("div", { class: "span-tools" }, this.#dispute, labels, this.#line);
  }

  /**
   * @param {object} state
   * @param {Subject | null} state.subject
   * @param {boolean | null} state.isNone whether "Nothing to mark" is checked, or null if it is not offered
   * @param {boolean} state.canUnmark
   * @param {boolean} state.lacksWords whether a label has just been chosen for no words
   * @param {number} state.outvoted how many spans have lost without a dispute
   */
  show({ subject, isNone, canUnmark, lacksWords, outvoted }) {
    this.#outvoted.hidden = outvoted === 0;
    this.#outvoted.children[0].textContent = t("answers.spans.outvoted-count", { count: outvoted });
    this.#unmark.hidden = !canUnmark;
    this.#noneBox.checked = isNone;
    this.element.classList.toggle("shows-labels", Boolean(subject?.isSelected));
    this.noneRow.hidden = isNone === null;
    const idle = isNone === null || this.isNoneApart ? [] : [this.noneRow];
    const advice = lacksWords ? [element("p", { class: "muted" }, t("answers.spans.select-first"))] : [];
    const content = subject && !lacksWords ? this.#about(subject) : [...advice, ...idle];
    // The checkbox would lose the focus if it were put in again.
    if (content[0] !== this.#line.firstChild) this.#line.replaceChildren(...content);
  }

  /** @type {(rows: HTMLElement[], position: string) => void} `position` is "" unless the dispute is open */
  showProposals(rows, position) {
    this.#dispute.hidden = rows.length === 0;
    this.#dispute.classList.toggle("open", position !== "");
    this.#position.textContent = position;
    this.#proposals.replaceChildren(...rows);
  }

  /** @param {boolean} isInText whether the proposals also stand under their words, so that only phones need them here */
  set isInText(isInText) {
    this.#dispute.classList.toggle("in-text", isInText);
  }

  /** @type {(subject: Subject) => HTMLElement[]} */
  #about({ words, isSelected, isSpan, others, replaced, hasPossessive }) {
    const { markAll, remove, clear, keepBoth, togglePossessive } = this.#actions;
    const possessive = hasPossessive ? t("answers.spans.without-possessive") : t("answers.spans.with-possessive");
    const edgeKeys = t("answers.spans.edge-keys");
    return [
      element("p", { class: "said selected-words" }, element("bdi", {}, t("answers.spans.quoted", { text: words }))),
      !isSpan && element("p", { class: "muted" }, t("answers.spans.choose-label")),
      replaced && element("p", { class: "caption" }, replaced),
      replaced && button([t("answers.spans.keep-both"), keyHint("keep-both")], keepBoth),
      hasPossessive !== null && button(possessive, togglePossessive),
      !isSpan && button([t("answers.spans.clear"), keyHint("leave")], clear),
      others > 0 && button([t("answers.spans.mark-more", { count: others }), keyHint("mark-all")], markAll),
      isSpan && button([t("answers.spans.remove"), isSelected && digitBadge(keyLabel("Delete"))], remove),
      isSpan && isSelected && !replaced && element("p", { class: "caption edge-keys", title: edgeKeys }, edgeKeys),
    ].filter(Boolean);
  }
}

/** @type {(content: unknown, click: () => void) => HTMLElement} */
function button(content, click) {
  return toolButton("button quiet small", content, click);
}
