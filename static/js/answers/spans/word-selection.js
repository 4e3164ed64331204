import { contains, isSameRange } from "./ranges.js";

/**
 * @typedef {import("./ranges.js").TextRange} TextRange
 * @typedef {"key" | "inside" | "edge" | "click" | "drag" | "other"} Means how a selection was made: "inside" is a key
 *   that ignores spans, "edge" has moved one edge of the selection before, and "click" and "drag" are the mouse's
 */

/** The words of a `MarkedText` that get the next label. The selection snaps to words, unless Alt is held. */
export class WordSelection {
  /** @type {TextRange | null} */
  range = null;
  /** @type {TextRange[]} spans and disputes, which a click or an arrow key selects as a whole */
  wholes = [];
  #text;
  /** Whether the range is the browser's own selection, which drawing the text again would destroy. */
  #isNative = false;
  #isExact = false;
  #isDoubleClick = false;
  /** Whether the next tap extends the selection. */
  #isTapping = false;
  /** The indices of the word where the selection began, and of the word that the arrow keys move from. */
  #anchor = -1;
  #head = -1;
  #onSelect;
  #onAdjust;

  /**
   * @param {import("./marked-text.js").MarkedText} text
   * @param {object} handlers
   * @param {(means: Means, before?: TextRange | null) => void} handlers.onSelect called when `range` has changed, and is to be drawn
   * @param {() => void} handlers.onAdjust called while the browser shows its own selection
   */
  constructor(text, { onSelect, onAdjust }) {
    this.#text = text;
    this.#onSelect = onSelect;
    this.#onAdjust = onAdjust;
    text.element.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => this.#press(event));
    text.element.addEventListener("pointerdown", (/** @type {PointerEvent} */ event) => this.#startPointing(event));
    text.element.addEventListener("mousedown", (/** @type {MouseEvent} */ { detail }) => (this.#isDoubleClick = detail === 2));
    text.element.addEventListener("click", (/** @type {PointerEvent} */ event) => this.#tap(event));
    document.addEventListener("selectionchange", () => this.#followNative());
  }

  /** Clears the selection, and lets the arrow keys start at the first word. */
  rewind() {
    this.set(null);
    [this.#anchor, this.#head] = [-1, -1];
  }

  /**
   * Without a range, the arrow keys go on from where they were.
   *
   * @param {TextRange | null} range
   */
  set(range) {
    this.#replace(range);
    if (!range) return;
    this.#anchor = this.#words.findIndex((word) => word.end > range.start);
    this.#head = this.#words.filter((word) => word.start < range.end).length - 1;
  }

  /** Keeps the range, but ends the gesture that made it. */
  finish() {
    this.#replace(this.range);
  }

  /** Adds the ’s after the selection, or takes it away. */
  togglePossessive() {
    const before = this.range;
    const end = before && this.#text.units.otherEnd(before);
    if (!before || !end) return;
    this.set({ start: before.start, end });
    this.#onSelect("edge", before);
  }

  /** @returns {(TextRange & {fullEnd: number})[]} */
  get #words() {
    return this.#text.units.words;
  }

  /** @param {TextRange | null} range */
  #replace(range) {
    if (this.#isNative) getSelection()?.removeAllRanges();
    [this.range, this.#isNative, this.#isTapping] = [range && { start: range.start, end: range.end }, false, false];
  }

  /** @param {PointerEvent} event */
  #startPointing(event) {
    this.#isExact = event.altKey;
    // A finger adjusts the native selection with its handles, so that has to stay.
    if (event.pointerType === "touch" || event.button !== 0 || isOnButton(event)) return;
    addEventListener("pointerup", (last) => this.#endPointing(last), { once: true });
  }

  /**
   * A click selects the innermost span under it, or else the word. With Shift it extends the selection.
   *
   * @param {PointerEvent} event
   */
  #endPointing(event) {
    this.#isExact ||= event.altKey;
    const [native, word] = [this.#nativeRange, this.#wordUnder(event)];
    if (!native && word < 0) return;
    this.#isNative = true;
    const isClick = !native || native.start === native.end;
    if (event.shiftKey && this.#anchor >= 0 && word >= 0) this.#extendTo(word);
    else this.set(isClick ? this.#clicked(word, native) : this.#fitted(native));
    this.#onSelect(isClick && !event.shiftKey ? "click" : "drag");
  }

  /**
   * A first tap selects a word or a span, and a further one extends that word. A tap in a selected span selects one of
   * its words.
   *
   * @param {PointerEvent} event
   */
  #tap(event) {
    if (event.pointerType !== "touch" || isOnButton(event) || !getSelection()?.isCollapsed) return;
    const index = this.#wordUnder(event);
    const word = this.#words[index];
    if (!word || (this.#isTapping && isSameRange(word, this.range))) this.set(null);
    else if (this.#isTapping) this.#extendTo(index);
    else this.set(this.range && contains(this.range, word) ? word : this.#clicked(index, null));
    this.#isTapping = this.range !== null && !this.wholes.some((whole) => isSameRange(whole, this.range));
    this.#onSelect("other");
  }

  /** @type {(event: PointerEvent) => number} the index of the word at the pointer, or -1 */
  #wordUnder({ clientX, clientY }) {
    const point = caretAt(clientX, clientY);
    if (!point || !this.#text.element.contains(point.node)) return -1;
    const offset = this.#text.offsetOf(point.node, point.offset);
    const index = this.#words.findIndex(({ start, fullEnd }) => start <= offset && offset <= fullEnd);
    if (this.#words[index + 1]?.start !== offset) return index;
    // Without spaces, one word ends where the next begins.
    const { left, right, top, bottom } = this.#text.rectAt(offset);
    return left <= clientX && clientX <= right && top <= clientY && clientY <= bottom ? index + 1 : index;
  }

  /** @type {(index: number, caret: TextRange | null) => TextRange | null} */
  #clicked(index, caret) {
    const word = this.#words[index];
    return (word && this.#wholeAround(word)) ?? (caret && this.#wholeAround(caret)) ?? word ?? null;
  }

  /** @type {(range: TextRange) => TextRange | undefined} the innermost one */
  #wholeAround(range) {
    return this.wholes.filter((whole) => contains(whole, range)).sort((a, b) => a.end - a.start - (b.end - b.start))[0];
  }

  /** The range stays when the native selection leaves the text, as for the label search. */
  #followNative() {
    const native = this.#nativeRange;
    const range = native && this.#fitted(native);
    if (range) {
      [this.range, this.#isNative] = [range, true];
      this.#onAdjust();
    } else if (this.#isNative && !native) {
      this.#isNative = false;
      this.#onSelect("other");
    }
  }

  /** The part of the native selection that is in the text, or null if it did not start there. */
  get #nativeRange() {
    const selection = getSelection();
    if (!selection?.rangeCount || !this.#text.element.contains(selection.anchorNode)) return null;
    const { startContainer, startOffset, endContainer, endOffset } = selection.getRangeAt(0);
    return { start: this.#text.offsetOf(startContainer, startOffset), end: this.#text.offsetOf(endContainer, endOffset) };
  }

  /** @type {(range: TextRange) => TextRange | null} */
  #fitted(range) {
    const trimmed = this.#text.units.trim(range);
    if (trimmed.start >= trimmed.end) return null;
    if (this.#isExact) return trimmed;
    const { start, end } = this.#text.units.snap(trimmed);
    // The browser takes the ’s along with a word.
    return { start, end: this.#isDoubleClick ? Math.min(this.#text.units.otherEnd({ start, end }) ?? end, end) : end };
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const forward = this.#text.direction === "rtl" ? -1 : 1;
    const step = { ArrowRight: forward, ArrowLeft: -forward }[event.key];
    if (!step || event.metaKey) return;
    event.preventDefault();
    const [before, { altKey, ctrlKey, shiftKey }] = [this.range, event];
    if (altKey) this.#moveByCharacter(shiftKey ? "end" : "start", step);
    else if (this.#words.length === 0) return;
    else if (before && shiftKey && ctrlKey) this.#moveStartByWord(before, step);
    else if (before && shiftKey) this.#moveHeadByWord(before, step);
    else this.#move(step, event);
    this.#onSelect(altKey || shiftKey ? "edge" : ctrlKey ? "inside" : "key", before);
  }

  /**
   * A word of a span selects the whole span, so that a digit changes its label. With Ctrl it is selected alone.
   *
   * @type {(step: number, event: KeyboardEvent) => void}
   */
  #move(step, { shiftKey, ctrlKey }) {
    const words = this.#words;
    const isInSelectedWhole = (/** @type {TextRange | undefined} */ word) => {
      const whole = word && this.#wholeAround(word);
      return whole && isSameRange(whole, this.range);
    };
    let index = this.#head + step;
    if (!shiftKey && !ctrlKey) while (isInSelectedWhole(words[index])) index += step;
    if (!shiftKey) index = this.#wordAfterScrolling ?? index;
    index = Math.min(Math.max(index, 0), words.length - 1);
    if (shiftKey && this.#anchor >= 0) return this.#extendTo(index);
    this.#replace((!ctrlKey && this.#wholeAround(words[index])) || words[index]);
    [this.#anchor, this.#head] = [index, index];
  }

  /** The first word in sight, if the reader has scrolled past the selection. */
  get #wordAfterScrolling() {
    const top = this.#text.element.closest(".reading, dialog")?.getBoundingClientRect().top ?? 0;
    const rectOf = (/** @type {TextRange} */ { start }) => this.#text.rectAt(start);
    if (rectOf(this.#words[Math.max(this.#head, 0)]).bottom > top) return null;
    const index = this.#words.findIndex((word) => rectOf(word).top >= top);
    return index < 0 ? null : index;
  }

  /** @param {number} index */
  #extendTo(index) {
    const [first, last] = [Math.min(this.#anchor, index), Math.max(this.#anchor, index)];
    this.#head = index;
    this.#replace({ start: this.#words[first].start, end: this.#words[last].end });
  }

  /**
   * Moves the end, or the start once the selection has grown backwards. The other edge stays, even within a word.
   *
   * @type {(range: TextRange, step: number) => void}
   */
  #moveHeadByWord(range, step) {
    if (this.#head >= this.#anchor || this.#isNative) this.set(range);
    const [anchor, head] = [this.#anchor, this.#head];
    const index = head + step;
    if (!this.#words[anchor] || !this.#words[index]) return;
    const start = Math.min(head, index) < anchor ? this.#words[Math.min(index, anchor)].start : range.start;
    const end = Math.max(head, index) > anchor ? this.#words[Math.max(index, anchor)].end : range.end;
    if (start >= end) return;
    this.#head = index;
    this.#replace({ start, end });
  }

  /** @type {(range: TextRange, step: number) => void} */
  #moveStartByWord({ start, end }, step) {
    const word = step > 0 ? this.#words.find((each) => each.start > start) : this.#words.filter((each) => each.start < start).at(-1);
    if (word && word.start < end) this.set({ start: word.start, end });
  }

  /** @type {(edge: "start" | "end", step: number) => void} an edge passes over white space */
  #moveByCharacter(edge, step) {
    if (!this.range) return;
    const { units } = this.#text;
    const range = { ...this.range };
    do {
      const offset = units.step(range[edge], step);
      if (offset === range[edge]) return;
      range[edge] = offset;
    } while (range.start < range.end && units.trim(range)[edge] !== range[edge]);
    if (range.start < range.end) this.set(range);
  }
}

/** @param {Event} event */
function isOnButton({ target }) {
  return target instanceof Element && target.closest("button") !== null;
}

/** @type {(x: number, y: number) => {node: Node, offset: number} | null} */
function caretAt(x, y) {
  const position = /** @type {any} */ (document).caretPositionFromPoint?.(x, y);
  if (position) return { node: position.offsetNode, offset: position.offset };
  // Safari has only this older function.
  const range = document.caretRangeFromPoint?.(x, y);
  return range ? { node: range.startContainer, offset: range.startOffset } : null;
}
