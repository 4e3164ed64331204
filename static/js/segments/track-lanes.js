import { element, renderIfChanged } from "../dom.js";
import { digitHint } from "../answers/option.js";
import { colorClass, drawLane } from "./lane.js";
import { edgesOf, snapped } from "./snapping.js";

/**
 * @typedef {import("./segments.js").Segment} Segment
 * @typedef {import("./segments.js").Region} Region
 * @typedef {{x: number, time: number, track: string, segment?: Segment, edge?: "start" | "end"}} Grip
 */

/** In pixels: how near an edge is gripped or snapped to, and how far a click may slip. */
const REACH = { mouse: 6, touch: 14 };
const SLIP = 4;
/** In longer views, pauses are too close together to be told apart. */
const MAX_VIEW_WITH_PAUSES = 180_000;

/** A lane for each track. Dragging makes a segment, moves one or moves its edge. */
export class TrackLanes {
  element = element("div", { class: "segment-lanes" });
  #editor;
  /** @type {Grip | null} */
  #grip = null;
  /** @type {Region | null} */
  #dragged = null;

  /** @param {import("./segment-answer.js").SegmentAnswer} editor */
  constructor(editor) {
    this.#editor = editor;
    editor.axis.followWheelOver(this.element);
    // The waveform acts as the lane of the current track.
    const cover = element("div", { class: "segment-cover", on: this.#listeners(() => editor.timeline.track) });
    editor.axis.sound.append(cover);
    editor.axis.followWheelOver(cover);
  }

  /** @param {import("./lane.js").Colors} colors */
  draw(colors) {
    const { timeline: { tracks, track, segments, selected, writtenQuestion }, axis, unfinished } = this.#editor;
    const { view } = axis;
    renderIfChanged(this.element, tracks, () => tracks.map((name, index) => this.#lane(name, index)));
    const pauses = (view.end - view.start > MAX_VIEW_WITH_PAUSES ? [] : (axis.pauses ?? []))
      .map(([start, end]) => ({ start, end, color: colors.line, opacity: 0.4 }));
    const dragged = this.#dragged && { id: 0, answers: {}, ...this.#grip?.segment, ...this.#dragged };
    /** @type {Segment[]} */
    const shown = dragged ? [...segments.filter(({ id }) => id !== dragged.id), dragged] : segments;
    axis.highlight(dragged ?? selected);
    tracks.forEach((name, index) => {
      const [button, canvas] = this.element.children[index].children;
      button.ariaPressed = name === track;
      const boxes = shown.filter((each) => each.track === name).map(({ id, start, end, answers }) => ({
        start, end, color: colors.track(index), text: answers[writtenQuestion], isDashed: unfinished.has(id),
        border: id === selected?.id ? 3 : 1, opacity: unfinished.has(id) ? 0.08 : 0.25,
      }));
      drawLane(canvas, [...pauses, ...boxes], { view, colors });
    });
  }

  /** @type {(track: string, index: number) => HTMLElement} */
  #lane(track, index) {
    const click = () => {
      this.#editor.timeline.select();
      this.#editor.timeline.chooseTrack(track);
      this.#editor.focus();
    };
    const name = { class: "lane-name", type: "button", tabindex: -1, title: track, on: { click } };
    const on = this.#listeners(() => track);
    return element(
      "div",
      { class: `lane ${colorClass(index)}` },
      element("button", name, element("bdi", {}, track), digitHint(index)),
      element("canvas", { "aria-hidden": "true", dataset: { track }, on }),
    );
  }

  /** @param {() => string} track */
  #listeners(track) {
    return {
      pointerdown: (/** @type {PointerEvent} */ event) => this.#press(event, track()),
      pointermove: (/** @type {PointerEvent} */ event) => this.#move(event, track()),
      pointerup: () => this.#release(),
      lostpointercapture: () => {
        this.#grip = this.#dragged = null;
        this.#editor.redraw();
      },
    };
  }

  /** @param {PointerEvent} event */
  #reach({ pointerType }) {
    return this.#editor.axis.lengthOf(pointerType === "touch" ? REACH.touch : REACH.mouse);
  }

  /** @type {(event: PointerEvent, track: string) => Grip} */
  #gripAt(event, track) {
    const { timeline: { segments, selected }, axis } = this.#editor;
    const [time, reach] = [axis.timeAt(event), this.#reach(event)];
    const near = segments.filter((each) => each.track === track && each.start - reach <= time && time <= each.end + reach);
    const segment = near.filter(({ start, end }) => start <= time && time <= end).pop()
      ?? near.find((each) => each === selected) ?? near[0];
    if (!segment) return { x: event.clientX, time, track };
    const inward = Math.min(reach, (segment.end - segment.start) / 3);
    const edge = time < segment.start + inward ? "start" : time > segment.end - inward ? "end" : undefined;
    return { x: event.clientX, time, track, segment, edge };
  }

  /** @type {(event: PointerEvent, track: string) => void} */
  #press(event, track) {
    if (event.button !== 0 || !event.isPrimary) return;
    /** @type {HTMLElement} */ (event.target).setPointerCapture(event.pointerId);
    this.#grip = this.#gripAt(event, track);
    this.#editor.timeline.select(this.#grip.segment);
    this.#editor.focus();
  }

  /** @type {(event: PointerEvent, track: string) => void} */
  #move(event, track) {
    if (this.#editor.isLocked) return;
    const grip = this.#grip ?? this.#gripAt(event, track);
    /** @type {HTMLElement} */ (event.target).style.cursor = grip.edge ? "col-resize" : grip.segment ? "grab" : "";
    if (!this.#grip) return;
    this.#dragged = this.#regionAt(event, grip);
    this.#editor.redraw();
  }

  /** @type {(event: PointerEvent, grip: Grip) => Region | null} null while it is only a click */
  #regionAt(event, { x, time, track, segment, edge }) {
    const { timeline, axis } = this.#editor;
    const over = document.elementFromPoint(event.clientX, event.clientY);
    const target = (this.element.contains(over) && over?.getAttribute("data-track")) || track;
    // A segment that goes to another lane keeps its times.
    if (segment && !edge && target !== track) return { ...segment, track: target };
    if (!this.#dragged && Math.abs(event.clientX - x) < SLIP) return null;
    const others = timeline.segments.filter((each) => each !== segment);
    const edges = axis.snaps && !event.altKey ? edgesOf(axis.pauses, others) : [];
    const snap = (/** @type {number} */ at) => snapped(at, edges, this.#reach(event));
    const now = axis.timeAt(event);
    if (segment && !edge) {
      const length = segment.end - segment.start;
      const start = Math.max(Math.min(snap(segment.start + now - time), timeline.duration - length), 0);
      return { start, end: start + length, track };
    }
    const ends = [segment ? segment[edge === "start" ? "end" : "start"] : snap(time), snap(now)];
    return { start: Math.min(...ends), end: Math.max(...ends), track };
  }

  #release() {
    const { timeline, axis } = this.#editor;
    if (!this.#grip) return;
    const { time, track, segment } = this.#grip;
    if (this.#dragged && segment) timeline.change(this.#dragged);
    else if (this.#dragged) {
      if (timeline.add([this.#dragged], track)) this.#editor.focusWords();
    } else {
      if (!segment) timeline.chooseTrack(track);
      axis.seek(time);
    }
  }
}
