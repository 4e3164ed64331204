import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { outerFirst, overlaps, spanKey } from "./ranges.js";

/**
 * @typedef {object} Note what stands under a span
 * @property {number} start
 * @property {number} end
 * @property {string} label
 * @property {string} description for screen readers
 * @property {string} className
 * @property {Element | null} [votes]
 *
 * @typedef {{start: number, end: number, bottom: number}} Box in pixels, from the side where the lines start
 * @typedef {Box & {level: number, note: Note, name?: HTMLElement}} Stretch the part of a span in one line
 */

/** In pixels: from one underline to the next, between two names, and the least of a name that stays under its words. */
const [LEVEL_HEIGHT, NAME_GAP, NAME_FOOTHOLD] = [4, 6, 12];
/** Boxes whose feet are closer than this many pixels are in one line. */
const LINE_TOLERANCE = 6;

/** The underlines and label names of a text. They lie over it, so that marking never moves a word. */
export class MarkLayer {
  #lines = element("div");
  #names = element("ul", { "aria-label": t("answers.spans.list") });
  element = element("div", { class: "mark-layer" }, this.#lines, this.#names);
  /** @type {{note: Note, level: number, name: HTMLElement}[]} */
  #notes = [];
  #shown = "";
  #chosen = "";
  #onPick;

  /** @param {(note: Note) => void} onPick called for a click on a name */
  constructor(onPick) {
    this.#onPick = onPick;
    this.element.addEventListener("mousedown", (/** @type {Event} */ event) => event.preventDefault());
  }

  /**
   * Returns whether the notes are new, and so have to be placed. Moving the selection leaves them where they are.
   *
   * @type {(notes: Note[], chosen: string) => boolean} `chosen` is the `spanKey` of the selected one, or ""
   */
  show(notes, chosen) {
    const shown = JSON.stringify(notes.map((note) => ({ ...note, votes: note.votes?.outerHTML })));
    const isNew = shown !== this.#shown;
    [this.#shown, this.#chosen] = [shown, chosen];
    if (isNew) this.#fill(notes);
    this.#showChosen();
    return isNew;
  }

  /**
   * Puts everything under its words. All is measured before anything is moved, so that the page is laid out once.
   *
   * @param {(note: Note) => DOMRect[]} rectsOf
   * @param {string} direction of the text
   */
  place(rectsOf, direction) {
    this.element.dir = direction;
    for (const { name } of this.#notes) name.removeAttribute("style");
    const origin = this.element.getBoundingClientRect();
    const toBox = (/** @type {DOMRect} */ { left, right, bottom, width }) => {
      const start = direction === "rtl" ? origin.right - right : left - origin.left;
      return { start, end: start + width, bottom: bottom - origin.top };
    };
    const stretches = this.#notes.flatMap(({ note, level, name }) =>
      joined(rectsOf(note).map(toBox)).map((box, index) => ({ ...box, level, note, name: index === 0 ? name : undefined })),
    );
    const placed = linesOf(stretches).flatMap((line) => arrangeNames(line, origin.width));
    for (const { name, start, width, top } of placed) {
      Object.assign(name.style, { insetInlineStart: `${start}px`, maxWidth: `${width}px`, top: `${top}px` });
    }
    this.#lines.replaceChildren(...stretches.map(underline));
    this.#showChosen();
  }

  /** @param {Note[]} notes */
  #fill(notes) {
    /** @type {Note[]} the last one at each level */
    const levels = [];
    this.#notes = [...notes].sort(outerFirst).map((note) => {
      const free = levels.findIndex((other) => !overlaps(other, note));
      const level = free < 0 ? levels.length : free;
      levels[level] = note;
      return { note, level, name: this.#name(note) };
    });
    this.#lines.replaceChildren();
    this.#names.replaceChildren(...this.#notes.map(({ name }) => name));
    this.#names.hidden = notes.length === 0;
  }

  #showChosen() {
    for (const node of this.element.querySelectorAll("[data-span]")) {
      node.classList.toggle("chosen", node.dataset.span === this.#chosen);
    }
  }

  /** @param {Note} note */
  #name(note) {
    const { className, description, label, votes } = note;
    const properties = { class: `span-name ${className}`, "aria-label": description, title: description };
    const on = { click: () => this.#onPick(note) };
    return element("li", { ...properties, dataset: { span: spanKey(note) }, on }, element("bdi", {}, label), votes);
  }
}

/** @param {Stretch} stretch */
function underline({ start, end, bottom, level, note }) {
  const style = { "inset-inline-start": `${start}px`, width: `${end - start}px`, top: `${bottom + level * LEVEL_HEIGHT}px` };
  return element("i", { class: `span-line ${note.className}`, dataset: { span: spanKey(note) }, style });
}

/** @type {(boxes: Box[]) => Box[]} makes one of the neighbours that touch */
function joined(boxes) {
  /** @type {Box[]} */
  const result = [];
  for (const box of boxes.filter(({ start, end }) => end > start)) {
    const last = result.at(-1);
    const isLevel = last && Math.abs(last.bottom - box.bottom) < LINE_TOLERANCE;
    const touches = isLevel && box.start < last.end + 1 && last.start < box.end + 1;
    if (touches) Object.assign(last, { start: Math.min(last.start, box.start), end: Math.max(last.end, box.end) });
    else result.push(box);
  }
  return result;
}

/** @type {(stretches: Stretch[]) => Stretch[][]} */
function linesOf(stretches) {
  /** @type {Stretch[][]} */
  const lines = [];
  for (const stretch of [...stretches].sort((a, b) => a.bottom - b.bottom)) {
    const line = lines.at(-1);
    if (line && stretch.bottom - line[0].bottom < LINE_TOLERANCE) line.push(stretch);
    else lines.push([stretch]);
  }
  return lines;
}

/**
 * A name starts under its first word. It gives way to the name before it while it can stay under its own words, and
 * after that the earlier name is shortened. The names of spans that overlap stand in a row.
 *
 * @type {(line: Stretch[], lineWidth: number) => {name: HTMLElement, start: number, width: number, top: number}[]}
 */
function arrangeNames(line, lineWidth) {
  /** @type {{name: HTMLElement, start: number, width: number, top: number}[]} */
  const placed = [];
  for (const { name, ...own } of line.sort((a, b) => a.start - b.start || a.end - b.end)) {
    if (!name) continue;
    const [previous, width] = [placed.at(-1), Math.ceil(name.getBoundingClientRect().width)];
    const free = previous ? previous.start + previous.width + NAME_GAP : 0;
    const isShared = line.some((other) => other.name && other.name !== name && overlaps(other, own));
    const latest = Math.max(own.start, isShared ? lineWidth - width : own.end - NAME_FOOTHOLD);
    const start = Math.min(Math.max(Math.min(own.start, lineWidth - width), free), latest);
    for (const earlier of placed) earlier.width = Math.max(Math.min(earlier.width, start - NAME_GAP - earlier.start), 0);
    const above = line.filter((other) => overlaps(other, { start, end: start + width }));
    const top = own.bottom + Math.max(own.level, ...above.map(({ level }) => level)) * LEVEL_HEIGHT;
    placed.push({ name, start, width: Math.min(width, lineWidth - start), top });
  }
  return placed;
}
