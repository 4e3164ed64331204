import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { languageTag } from "../../ui/said.js";
import { MarkLayer } from "./mark-layer.js";
import { contains, edgesOf, outerFirst, overlaps } from "./ranges.js";
import { TextUnits } from "./text-units.js";

/**
 * @typedef {import("./ranges.js").TextRange} TextRange
 * @typedef {TextRange & {className: string, isMark?: boolean}} Tint words with a background
 * @typedef {TextRange & {edges: number[], wrap: (columns: HTMLElement[][]) => HTMLElement}} Inset words in a box of
 *   their own, which gets the pieces from each of its `edges` to the next
 */

/** A text of up to this many characters may be set in large type. */
const MAX_BRIEF_LENGTH = 600;

/** Draws a text with its marks. Cut at every edge, it needs no nested elements for spans that overlap. */
export class MarkedText {
  element = element("div", {
    class: "said marked-text", dir: "auto", tabindex: "0", role: "group", "aria-label": t("answers.spans.text"),
  });
  /** The text with the layer over it. */
  frame;
  units = new TextUnits("");
  #layer;
  #dropsPossessives;
  /** @type {(TextRange & {node: HTMLElement})[]} */
  #pieces = [];
  /** @type {HTMLElement[]} */
  #insets = [];
  #isNewText = false;
  /** Called when it is known which insets fit into a line. */
  onLayout = () => {};

  /**
   * @param {(range: TextRange) => void} onPick called for a click on a label's name
   * @param {boolean} [dropsPossessives] whether a word ends before its ’s
   */
  constructor(onPick, dropsPossessives = false) {
    this.#dropsPossessives = dropsPossessives;
    this.#layer = new MarkLayer(onPick);
    this.frame = element("div", { class: "marked-frame" }, this.element, this.#layer.element);
    new ResizeObserver(() => requestAnimationFrame(() => this.#layOut())).observe(this.element);
    document.fonts.addEventListener("loadingdone", () => this.#layOut());
  }

  get direction() {
    return getComputedStyle(this.element).direction;
  }

  /** @type {(text: string, language?: string) => void} */
  show(text, language) {
    this.units = new TextUnits(text, this.#dropsPossessives);
    this.#isNewText = true;
    this.frame.classList.toggle("brief", this.units.length <= MAX_BRIEF_LENGTH);
    this.element.lang = languageTag(language);
  }

  /**
   * @param {object} content
   * @param {Tint[]} content.tints where several marks overlap, the outermost one gives the colour
   * @param {import("./mark-layer.js").Note[]} content.notes
   * @param {string} content.chosen the `spanKey` of the selected note, or ""
   * @param {Inset[]} content.insets which do not overlap
   */
  draw({ tints, notes, chosen, insets }) {
    const cuts = insets.flatMap(({ edges }) => edges.map((edge) => ({ start: edge, end: edge })));
    const edges = edgesOf([{ start: 0, end: this.units.length }, ...tints, ...notes, ...cuts]);
    const waiting = [...tints].sort(outerFirst).reverse();
    /** @type {Tint[]} */
    let open = [];
    this.#pieces = edges.slice(1).map((end, index) => {
      const start = edges[index];
      open = open.filter((tint) => tint.end > start);
      while (waiting.at(-1)?.start === start) open.push(...waiting.splice(-1));
      return { start, end, node: this.#piece({ start, end }, open) };
    });
    this.element.replaceChildren(...this.#pieces.map(({ node }) => node));
    const hadInsets = this.#insets.length > 0;
    this.#insets = insets.map((inset) => this.#wrap(inset));
    const hasMoved = this.#layer.show(notes, chosen) || this.#isNewText || hadInsets || insets.length > 0;
    this.#isNewText = false;
    // The caller may yet put the text on the page, or change its size.
    if (hasMoved) queueMicrotask(() => this.#layOut());
  }

  /** @type {(range: TextRange) => HTMLElement[]} */
  nodesOf(range) {
    return this.#pieces.filter((piece) => overlaps(piece, range)).map(({ node }) => node);
  }

  /** @type {(node: Node, offset: number) => number} the offset in the text of a point of the document */
  offsetOf(node, offset) {
    const before = new Range();
    before.setStart(node, offset);
    const piece = this.#pieces.filter((each) => before.comparePoint(each.node, 0) <= 0).at(-1);
    if (!piece) return 0;
    if (!piece.node.contains(node)) return piece.end;
    before.setStart(piece.node, 0);
    return piece.start + Array.from(before.toString()).length;
  }

  /** @type {(offset: number) => DOMRect} where a character is drawn */
  rectAt(offset) {
    const { start, node } = this.#pieces.find((piece) => offset < piece.end) ?? this.#pieces[0];
    const [text, index] = [node.childNodes[0], this.units.slice({ start, end: offset }).length];
    const range = new Range();
    range.setStart(text, index);
    range.setEnd(text, index + 1);
    return range.getBoundingClientRect();
  }

  /** @type {(range: TextRange, tints: Tint[]) => HTMLElement} */
  #piece(range, tints) {
    const mark = tints.find(({ isMark }) => isMark);
    const others = tints.filter(({ isMark }) => !isMark).map(({ className }) => className);
    const classes = [mark?.className, ...others].filter(Boolean).join(" ");
    const properties = { class: classes || null, dataset: { start: range.start } };
    return element(mark ? "mark" : "span", properties, this.units.slice(range));
  }

  /** @param {Inset} inset */
  #wrap({ edges, wrap, ...range }) {
    const place = document.createComment("");
    this.nodesOf(range)[0].before(place);
    const inside = this.#pieces.filter((piece) => contains(range, piece));
    const box = wrap(edges.slice(1).map((end, index) =>
      inside.filter((piece) => contains({ start: edges[index], end }, piece)).map(({ node }) => node),
    ));
    box.classList.toggle("has-breaks", this.units.slice(range).includes("\n"));
    place.replaceWith(box);
    return box;
  }

  #layOut() {
    if (!this.element.checkVisibility()) return;
    for (const box of this.#insets) box.classList.remove("flowing");
    const { clientWidth } = this.element;
    const tooWide = this.#insets.filter((box) => box.matches(".has-breaks") || box.scrollWidth >= clientWidth);
    for (const box of tooWide) box.classList.add("flowing");
    this.#layer.place((note) => this.nodesOf(note).flatMap((node) => [...node.getClientRects()]), this.direction);
    this.onLayout();
  }
}
