import { element, svgElement } from "../../dom.js";
import { optionText } from "../../fields/options.js";
import { t } from "../../i18n/messages.js";
import { arc, curveBesideRows, curveInText } from "./arcs.js";
import { bracketsOf } from "./nesting.js";

/**
 * @typedef {import("./ends.js").End} End
 * @typedef {import("./links.js").Group & {color: number}} Drawn its members are positions
 */

/** Shows the ends of relations in their text, or else as rows. Relations are arcs, and groups have a colour and number. */
export class Board {
  #content = element("div", { class: "said", dir: "auto" });
  #arcs = svgElement("svg", { "aria-hidden": "true" });
  element = element(
    "div",
    { class: "link-board", tabindex: 0, role: "group", "aria-label": t("answers.relations.board") },
    element("div", {}, this.#arcs, this.#content),
  );
  #rules;
  #isText = false;
  /** @type {{pieces: HTMLElement[], tag: HTMLElement}[]} by position */
  #ends = [];
  /** @type {Drawn[]} */
  #groups = [];
  /** @type {number[][]} the pairs of ends about which a reviewer has to decide */
  #disputed = [];

  /**
   * @param {import("./links.js").Rules} rules
   * @param {{onPick: (position: number) => void, onDrag: (from: number, to: number) => void}} handlers
   */
  constructor(rules, { onPick, onDrag }) {
    this.#rules = rules;
    const endAt = (/** @type {any} */ { target }) => Number(target.closest("[data-end]")?.dataset.end ?? -1);
    let pressed = -1;
    this.element.addEventListener("mousedown", (/** @type {MouseEvent} */ event) => (pressed = endAt(event)));
    this.element.addEventListener("mouseup", (/** @type {MouseEvent} */ event) => {
      const [from, to] = [pressed, endAt(event)];
      pressed = -1;
      if (event.button !== 0 || from < 0 || to < 0) return;
      if (from === to) onPick(to);
      else onDrag(from, to);
    });
    new ResizeObserver(() => this.#drawArcs()).observe(this.#content);
    document.fonts.addEventListener("loadingdone", () => this.#drawArcs());
  }

  get isRightToLeft() {
    return getComputedStyle(this.#content).direction === "rtl";
  }

  /** @type {(ends: End[], text: string) => void} `text` is "" unless the ends are spans */
  show(ends, text) {
    this.#isText = text !== "";
    this.element.classList.toggle("of-rows", !this.#isText);
    this.element.classList.toggle("of-groups", Boolean(this.#rules.transitive));
    [this.#groups, this.#disputed] = [[], []];
    this.#ends = ends.map((_, end) => ({ pieces: [], tag: element("span", { class: "end-tag", dataset: { end } }) }));
    this.#content.replaceChildren(...(this.#isText ? this.#pieces(ends, text) : ends.map((end) => this.#row(end))));
  }

  /** @type {(groups: Drawn[], disputed: number[][]) => void} */
  draw(groups, disputed) {
    [this.#groups, this.#disputed] = [groups, disputed];
    if (!this.#rules.transitive) return this.#drawArcs();
    const numbers = this.#ends.map(() => /** @type {number[]} */ ([]));
    groups.forEach(({ members }, index) => members.forEach((member) => numbers[member].push(index + 1)));
    this.#ends.forEach(({ tag }, position) => (tag.dataset.group = numbers[position].join(", ")));
    for (const node of this.#content.querySelectorAll("[data-end]")) {
      const group = groups[numbers[node.dataset.end][0] - 1];
      node.className = node.classList[0] + (group ? ` color-${group.color}` : "");
    }
  }

  /** @type {(state: "current" | "picked" | "disputed", positions: number[]) => void} */
  highlight(state, positions) {
    for (const node of this.#content.querySelectorAll(`.${state}`)) node.classList.remove(state);
    for (const { pieces, tag } of positions.flatMap((position) => this.#ends[position] ?? [])) {
      for (const node of this.#isText ? [...pieces, tag] : pieces) node.classList.add(state);
    }
  }

  /** @param {number} position */
  reveal(position) {
    this.#ends[position].pieces[0]?.scrollIntoView({ block: "nearest" });
  }

  /** @param {End} end */
  #row(end) {
    const { pieces, tag } = this.#ends[end.position];
    pieces.push(element("div", { class: "link-end", dataset: { end: end.position } }, optionText(end), tag));
    return pieces[0];
  }

  /**
   * Cuts the text at every edge. A piece stands for the shortest span over it, and each span ends in a tag of its own.
   *
   * @type {(ends: End[], text: string) => (Node | string)[]}
   */
  #pieces(ends, text) {
    const codePoints = Array.from(text);
    const spans = ends.flatMap(({ region, position }) => (region ? { ...region, position } : []));
    spans.sort((a, b) => a.end - a.start - (b.end - b.start));
    const showsLabels = new Set(spans.map(({ label }) => label)).size > 1;
    for (const { position, label } of spans) this.#ends[position].tag.dataset.label = showsLabels ? label : "";
    const brackets = bracketsOf(spans);
    const edges = [...new Set([0, codePoints.length, ...spans.flatMap(({ start, end }) => [start, end])])];
    return edges.sort((a, b) => a - b).slice(1).flatMap((end, index) => {
      const words = codePoints.slice(edges[index], end).join("");
      const over = spans.filter((span) => span.start < end && end <= span.end);
      if (over.length === 0) return [words];
      const dataset = { end: over[0].position, depth: over.length, ...brackets({ start: edges[index], end }) };
      const piece = element("span", { class: "link-end", dataset }, words);
      for (const { position } of over) this.#ends[position].pieces.push(piece);
      return [piece, ...over.filter((span) => span.end === end).map(({ position }) => this.#ends[position].tag)];
    });
  }

  #drawArcs() {
    if (this.#rules.transitive) return;
    const origin = this.#arcs.getBoundingClientRect();
    /** @type {Map<string, Drawn>} relations with the same ends share an arc */
    const shared = new Map();
    for (const group of this.#groups) {
      const label = [shared.get(String(group.members))?.label, group.label].filter(Boolean).join(", ");
      shared.set(String(group.members), { ...group, label });
    }
    const isDirected = !this.#rules.symmetric;
    const arcs = [
      ...[...shared.values()].map(({ color, ...group }) => ({ ...group, isDirected, className: `color-${color}` })),
      ...this.#disputed.map((members) => ({ members, label: undefined, isDirected: false, className: "disputed" })),
    ];
    this.#arcs.replaceChildren(...arcs.map(({ members, label, ...look }) => {
      const [from, to] = members.map((member) => {
        const { x, y, width, height } = this.#ends[member].pieces[0]?.getClientRects()[0] ?? origin;
        return new DOMRect(x - origin.x, y - origin.y, width, height);
      });
      return this.#isText ? arc(curveInText(from, to), { ...look, label }) : arc(curveBesideRows(from, to), look);
    }));
  }
}
