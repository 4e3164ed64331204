import { t } from "../../i18n/messages.js";
import { PROPOSAL_KEYS } from "../../keys/actions.js";
import { keyOf } from "../../keys/key-names.js";
import { addToShortcuts, bindKey } from "../../keys/keys.js";
import { fixedKeyList } from "../../keys/shortcuts-dialog.js";
import { bringIntoSight } from "../sight.js";
import { MarkedText } from "./marked-text.js";
import { EXACT_OVERLAP, marksNames } from "./names.js";
import { byPosition, isSameRange, overlaps, sharedPart, spanKey } from "./ranges.js";
import { SpanReview } from "./span-review.js";
import { SpanTools } from "./span-tools.js";
import { isTouchOnly, SpanView } from "./span-view.js";
import { bestEdges, includes } from "./span-votes.js";
import { WordSelection } from "./word-selection.js";

/**
 * @typedef {import("./ranges.js").Span} Span
 * @typedef {import("./ranges.js").TextRange} TextRange
 * @typedef {import("./span-votes.js").Place} Place
 */

/** The input for spans: select words and choose their label, or pick a label and mark many words with the mouse. */
export class SpanAnswer {
  static shape = "spans";
  static isJSON = true;
  static marksText = true;

  /** @type {(project: any, answer: string, chunk: {text?: string}) => string} */
  static describe(project, answer, { text }) {
    return this.regionsIn(answer, text ?? "").map((region) => region.text).join("; ") || t("answers.no-spans");
  }

  /** @type {(answer: string, text: string) => {key: string, text: string}[]} */
  static regionsIn(answer, text) {
    const codePoints = Array.from(text);
    return JSON.parse(answer).map((/** @type {Span} */ { start, end, label }) => ({
      key: spanKey({ start, end, label }),
      text: text === ""
        ? t("answers.span-at", { start, end, label })
        : t("answers.span", { text: codePoints.slice(start, end).join(""), label }),
    }));
  }

  /** @type {(answer: string, position: number) => string} */
  static labelAt(answer, position) {
    return JSON.parse(answer)[position]?.label;
  }

  /** @type {(key: string, answer: string) => number} finds the span with the same label that overlaps most */
  static findRegion(key, answer) {
    const wanted = JSON.parse(key);
    /** @type {Span[]} */
    const spans = JSON.parse(answer);
    const shares = spans.map((span) => (span.label === wanted.label ? sharedPart(span, wanted) : 0));
    const best = Math.max(0, ...shares);
    return best > 0 ? shares.indexOf(best) : -1;
  }

  parts;
  dockedParts;
  showsText = true;
  #options;
  #text;
  /** @type {WordSelection} */
  #selection;
  #tools;
  #review;
  #view;
  /** @type {Span | undefined} the span that was marked last */
  #latest;
  /** @type {Span[]} those of the same label that it has replaced, until the next step */
  #replaced = [];
  /** Whether a selected span follows the edges of the selection. Otherwise the selection only happens to cover it. */
  #holdsSpan = true;
  /** Whether a label has just been chosen for no words. */
  #lacksWords = false;
  /** @type {string | null} the label that the mouse gives to all it selects, also in the next task */
  #picked;
  /** What is picked when no other label is: the sole label of a form's question, or null. */
  #default;
  /** @type {Span[] | null} null for no answer */
  #answer = null;
  /** @type {{id?: number, text?: string}} */
  #shown = {};

  /**
   * @param {any} project
   * @param {{root: HTMLFieldSetElement, onChange: () => void, onChosen?: () => void, isInForm?: boolean,
   *   showsVotes?: boolean}} options
   */
  constructor(project, options) {
    const { root, isInForm, showsVotes } = options;
    this.#options = options;
    this.#picked = this.#default = isInForm && !showsVotes && project.labels.length === 1 ? project.labels[0] : null;
    this.#text = new MarkedText((range) => this.#select(range), marksNames(project) || project.overlap === EXACT_OVERLAP);
    this.#selection = new WordSelection(this.#text, {
      onSelect: (means, before) => this.#follow(means, before),
      onAdjust: () => this.#view.drawTools(this.#state),
    });
    this.#review = new SpanReview(project, {
      textOf: (range) => this.#textOf(range),
      onTake: (place, spans) => this.#decide(place, spans),
    });
    this.#tools = new SpanTools(project, this.#review.unmarked, {
      choose: (label) => this.#choose(label),
      markAll: () => this.#markAll(),
      keepBoth: () => this.#keepBoth(),
      togglePossessive: () => this.#selection.togglePossessive(),
      visitOutvoted: () => this.#visitOutvoted(),
      remove: () => this.#remove(this.#subject),
      clear: () => this.#select(null),
      unmark: () => this.#unmark(),
      toggleNone: () => this.#toggleNone(),
    });
    this.#view = new SpanView(project, this.#text, this.#tools, this.#review);
    this.parts = [this.#view.element, this.tools];
    this.dockedParts = [this.tools];
    const pressKey = (/** @type {KeyboardEvent} */ event) => this.#pressKey(event);
    for (const part of this.parts) part.addEventListener("keydown", pressKey);
    document.addEventListener("focusin", (event) => this.#leave(event));
    bindKey("mark-all", () => this.#markAll(), { within: root });
    bindKey("keep-both", () => this.#keepBoth(), { within: root });
    addToShortcuts(root, spanKeys);
  }

  get text() {
    return this.#text.element;
  }

  /** The controls that a form puts into the dock. */
  get tools() {
    return this.#tools.element;
  }

  /** The spans in their stored form: JSON, sorted by start, end and label. */
  get value() {
    return this.#answer === null ? "" : `[${this.#answer.map(spanKey).join()}]`;
  }

  get missingMessage() {
    const { open, current } = this.#review.cursor;
    if (!current) return t("answers.missing.spans");
    return t("answers.missing.span-disputes", { count: open.length, text: this.#textOf(current) });
  }

  get disputes() {
    return this.#review.hasVotes ? { ...this.#review.counts, outvoted: this.#review.lost(this.#spans).length } : null;
  }

  /** Deciding that disputed words get no span changes no span, but is a step to undo. */
  get undoState() {
    return JSON.stringify([this.value, this.#review.cursor.decided]);
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    this.#review.showsWho = showsWho;
    this.#draw();
  }

  /** @type {(task: any, value: string) => void} */
  show(task, value) {
    const { id, chunk, language } = task;
    // Undoing in a form shows the same task again.
    const isSameTask = id === this.#shown.id && chunk.text === this.#shown.text;
    this.#shown = { id, text: chunk.text };
    this.#text.show(chunk.text ?? "", language);
    if (!isSameTask) this.#selection.rewind();
    this.#setValue(value);
    this.#review.show(this.#options.showsVotes ? task : {}, this.#spans, isSameTask);
    this.#draw();
  }

  /** @param {string} state an `undoState` */
  restore(state) {
    const [value, decided] = JSON.parse(state);
    this.#setValue(value);
    this.#review.cursor.decided = decided;
    this.#draw();
    if (!this.#options.isInForm) this.focus();
  }

  focus() {
    this.#focusText();
    this.#view.currentDispute?.scrollIntoView({ block: "nearest" });
  }

  /** @param {string} digit */
  press(digit) {
    const { list } = this.#tools.palette;
    if (!this.#selection.range && bringIntoSight(this.#view.currentDispute)) return true;
    if (digit !== "0" || !list.hasDigits || list.awaitsDigit) return list.press(digit);
    if (this.#canUnmark) this.#unmark();
    else this.#toggleNone();
    return true;
  }

  /** @param {number} index */
  takeProposal(index) {
    const place = this.#review.placeFor(this.#selection.range);
    if (!place?.proposals[index]) return false;
    if (!bringIntoSight(this.#text.nodesOf(place)[0])) this.#decide(place, place.proposals[index].parts);
    return true;
  }

  /** @param {1 | -1} step */
  stepDispute(step) {
    const next = this.#review.neighbour(step, this.#spans, this.#selection.range);
    if (!next) return false;
    if (!next.range) this.#review.cursor.goTo(next.place);
    this.#select(next.range, "key");
    this.focus();
    return true;
  }

  revisitDecision() {
    const { all, decided } = this.#review.cursor;
    const place = all.find(({ key }) => key === decided.at(-1));
    if (place) this.#select(this.#review.decidedAt(place, this.#spans) ?? place, "key");
    return place !== undefined;
  }

  get #spans() {
    return this.#answer ?? [];
  }

  /** The selected span, or without a selection the latest one. */
  get #subject() {
    const { range } = this.#selection;
    return range ? this.#spanAt(range) : this.#spans.find((span) => span === this.#latest);
  }

  /** The other occurrences of the subject's words that have no span yet. */
  get #repeats() {
    const span = this.#subject;
    if (!span) return [];
    const taken = [...this.#spans, ...this.#review.cursor.open];
    return this.#text.units.occurrences(span).filter((range) => !taken.some((other) => overlaps(other, range)))
      .map((range) => ({ ...range, label: span.label }));
  }

  /** For a reviewer, 0 is about the selected or disputed words, so that it never takes away all agreed spans. */
  get #canUnmark() {
    return this.#review.hasVotes && (this.#spans.length > 0 || this.#review.cursor.open.length > 0);
  }

  /** @returns {import("./span-view.js").State} */
  get #state() {
    return {
      answer: this.#answer, selection: this.#selection.range, subject: this.#subject, repeats: this.#repeats,
      picked: this.#picked, canUnmark: this.#canUnmark, replaced: this.#replaced, lacksWords: this.#lacksWords,
    };
  }

  /** @param {TextRange} range */
  #spanAt(range) {
    const spans = this.#spans.filter((span) => isSameRange(span, range));
    return spans.find((span) => span === this.#latest) ?? spans.at(-1);
  }

  /** @param {TextRange} range */
  #textOf(range) {
    return this.#text.units.slice(range);
  }

  #focusText() {
    this.#text.element.focus({ preventScroll: true });
  }

  /** @param {string} value */
  #setValue(value) {
    this.#answer = value === "" ? null : JSON.parse(value);
    [this.#replaced, this.#lacksWords] = [[], false];
    this.#selection.set(null);
    this.#tools.palette.list.reset();
    this.#view.announce("");
  }

  /** @type {(range: TextRange | null, means?: import("./word-selection.js").Means) => void} */
  #select(range, means = "other") {
    this.#selection.set(range);
    this.#focusText();
    this.#follow(means);
  }

  /** Selects the next outvoted span, or else the first. */
  #visitOutvoted() {
    const [lost, { range }] = [this.#review.lost(this.#spans), this.#selection];
    this.#select(lost.find(({ start }) => range && start > range.start) ?? lost[0], "key");
  }

  /**
   * Of several texts, only one has a selection.
   *
   * @param {FocusEvent} event
   */
  #leave({ target }) {
    const isOtherText = target !== this.text && target instanceof Element && target.matches(".marked-text, .link-board");
    if (!isOtherText || !this.#selection.range) return;
    this.#selection.set(null);
    this.#draw();
  }

  /**
   * The mouse applies the picked label. A click on a span only selects it, so that it can be relabeled or removed.
   *
   * @param {import("./word-selection.js").Means} means
   * @param {TextRange | null} [before] the selection whose edge has moved
   */
  #follow(means, before) {
    const { range } = this.#selection;
    const held = means === "edge" && this.#holdsSpan && before && this.#spanAt(before);
    if (held && range) return isSameRange(held, range) ? undefined : this.#resize(held, range);
    this.#holdsSpan = means !== "edge" && means !== "inside";
    [this.#replaced, this.#lacksWords] = [[], false];
    const dispute = range && this.#review.cursor.open.find((place) => overlaps(place, range));
    if (dispute) this.#review.cursor.goTo(dispute);
    const isOnSpan = dispute || this.#spans.some((span) => range && overlaps(span, range));
    if (range && this.#picked !== null && (means === "drag" || (means === "click" && !isOnSpan))) {
      this.#selection.set(null);
      return this.#add({ ...range, label: this.#picked });
    }
    this.#view.announce(range ? this.#view.describe(this.#subject ?? range) : "");
    this.#draw();
    if (range && ["key", "inside", "edge"].includes(means)) this.#text.nodesOf(range).at(-1)?.scrollIntoView({ block: "nearest" });
  }

  /**
   * Labels the selection, or else the disputed words. Without either, an annotator picks the label or puts it down again.
   *
   * @param {string} label
   */
  #choose(label) {
    const [{ range }, { current }] = [this.#selection, this.#review.cursor];
    this.#focusText();
    if (range) return this.#add({ ...range, label });
    if (current) return this.#decide(current, bestEdges(current, label));
    const picks = !isTouchOnly() && !this.#review.hasVotes;
    if (picks) this.#picked = label === this.#picked ? this.#default : label;
    this.#lacksWords = !picks;
    if (!picks) this.#view.announce(t("answers.spans.select-first"));
    this.#view.drawTools(this.#state);
  }

  /** @param {KeyboardEvent} event */
  #pressKey(event) {
    const [key, { range }] = [keyOf(event) ?? "", this.#selection];
    const isInText = event.target === this.#text.element;
    const isProposal = PROPOSAL_KEYS.includes(key) && this.#review.placeFor(range);
    if (isInText && !isProposal) this.#tools.palette.list.pressKey(event);
    // Otherwise the letter that has just started the search would be taken for a proposal's.
    if (isInText && document.activeElement !== event.target) event.stopPropagation();
    if (event.defaultPrevented) return;
    if (isInText && range && ["Delete", "Backspace"].includes(key)) this.#unmark();
    else if (key !== "Escape") return;
    else if (range) this.#select(null);
    else if (this.#picked !== this.#default) {
      this.#picked = this.#default;
      this.#view.drawTools(this.#state);
    } else return;
    event.preventDefault();
  }

  /**
   * Words that are exactly a span get another label.
   *
   * @param {Span} span
   */
  #add(span) {
    const isRelabeled = this.#spans.some((other) => isSameRange(other, span));
    this.#put(span, this.#spans.filter((other) => !isSameRange(other, span)), () => !isRelabeled);
  }

  /** @type {(span: Span, range: TextRange) => void} spans that were nested with it stay so */
  #resize(span, range) {
    this.#put({ ...span, ...range }, this.#spans.filter((other) => other !== span), (other) => !overlaps(other, span));
  }

  /**
   * Decides the disputes about a span's words, and lets it take the place of those with its label that it overlaps.
   *
   * @type {(span: Span, others: Span[], mayReplace: (other: Span) => boolean) => void}
   */
  #put(span, others, mayReplace) {
    const decided = this.#review.cursor.open.filter((place) => overlaps(place, span));
    const apart = decided.reduce((kept, place) => this.#review.apartFrom(kept, place), others)
      .filter((other) => !includes([span], other));
    const replaced = apart.filter((other) => other.label === span.label && overlaps(other, span) && mayReplace(other));
    const added = t("answers.spans.added", { text: this.#textOf(span), label: span.label });
    const message = replaced.length > 0 ? `${added} ${this.#view.describeReplaced(replaced)}` : added;
    this.#latest = span;
    this.#commit([...apart.filter((other) => !replaced.includes(other)), span], message, { decided, selection: span, replaced });
  }

  /** Brings back what the latest span has replaced. */
  #keepBoth() {
    if (this.#replaced.length === 0) return;
    this.#commit([...this.#spans, ...this.#replaced], this.#replaced.map((span) => this.#view.describe(span)).join(", "));
  }

  /** @type {(place: Place, spans: Span[]) => void} */
  #decide(place, spans) {
    const results = spans.length > 0 ? spans : [{ ...place, label: this.#review.unmarked }];
    const message = results.map((span) => this.#view.describe(span)).join(", ");
    this.#latest = undefined;
    const selection = spans[0] ?? (place.isDisputed ? null : place);
    this.#commit([...this.#review.apartFrom(this.#spans, place), ...spans], message, { decided: [place], selection });
  }

  /** Takes the span from the selected words, or decides that the disputed ones get none. */
  #unmark() {
    const [{ range }, { current }] = [this.#selection, this.#review.cursor];
    const span = range && (this.#subject ?? this.#spans.filter((each) => overlaps(each, range)).at(-1));
    const isOnDispute = current && (!range || (overlaps(current, range) && (!span || isSameRange(current, range))));
    if (isOnDispute) this.#decide(current, []);
    else if (span) this.#remove(span);
  }

  #markAll() {
    const added = this.#repeats;
    const message = this.#subject ? t("answers.spans.repeated", { count: added.length }) : t("answers.spans.none-selected");
    if (added.length > 0) this.#commit([...this.#spans, ...added], message);
    else this.#view.announce(message);
  }

  /** @param {Span | undefined} span */
  #remove(span) {
    if (!span) return;
    const rest = this.#spans.filter((other) => other !== span);
    this.#selection.set(null);
    this.#commit(rest.length > 0 ? rest : null, t("answers.spans.removed", { text: this.#textOf(span), label: span.label }));
  }

  #toggleNone() {
    this.#selection.set(null);
    this.#commit(this.#answer?.length === 0 ? null : [], "");
  }

  /**
   * @param {Span[] | null} spans
   * @param {string} message
   * @param {{decided?: Place[], selection?: TextRange | null, replaced?: Span[]}} [effects] `selection` follows a
   *   decision that leaves no dispute to go to
   */
  #commit(spans, message, effects = {}) {
    const { decided = [], selection = null, replaced = [] } = effects;
    if (this.#options.root.disabled) return this.#draw();
    const { cursor } = this.#review;
    const hadDisputes = cursor.open.length > 0;
    this.#answer = spans && spans.sort(byPosition);
    for (const place of decided) cursor.decide(place);
    [this.#replaced, this.#holdsSpan, this.#lacksWords] = [replaced, true, false];
    if (decided.length > 0) this.#selection.set(cursor.current ? null : selection);
    else this.#selection.finish();
    const next = decided.length > 0 && cursor.current;
    this.#view.announce(next ? `${message} ${this.#review.position(next)}: ${this.#textOf(next)}` : message);
    this.#draw();
    if (decided.length > 0) this.focus();
    else if (!this.#tools.noneRow.querySelector(":focus-visible")) this.#focusText();
    this.#options.onChange();
    if (hadDisputes && cursor.open.length === 0) this.#options.onChosen?.();
  }

  #draw() {
    this.#selection.wholes = this.#view.draw(this.#state);
  }
}

function spanKeys() {
  return fixedKeyList("spans");
}
