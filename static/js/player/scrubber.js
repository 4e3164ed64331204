import { element, uniqueID } from "../dom.js";
import { Waveform } from "./waveform.js";

const MIN_VIEW_SECONDS = 0.1;
const MIN_REGION_SECONDS = 0.1;
const WHEEL_PIXELS_PER_DOUBLING = 200;

/**
 * A waveform that is a slider and can be zoomed.
 *
 * Click or drag to set the time; Shift-drag to select a region. The arrow keys work as on any slider, in smaller steps
 * with Shift. Ctrl and the wheel zoom, and the horizontal wheel scrolls.
 *
 * Events: `seek` (`detail` is the time in seconds), `select` (`detail` is `[start, end]`) and `view`.
 */
export class Scrubber extends EventTarget {
  canvas;
  waveform;
  #step;
  #track = null;
  #extent = [0, 0];
  #view = { from: 0, to: 0 };
  #value = 0;
  #drag = null;

  /** @param {{id: string, label: string, step: number}} options `step`: the seconds that an arrow key moves */
  constructor({ id, label, step }) {
    super();
    this.#step = step;
    const slider = { role: "slider", "aria-label": label, "aria-valuemin": 0, "aria-valuemax": 0, "aria-valuenow": 0 };
    this.canvas = element("canvas", { id: uniqueID(id), class: "wave", tabindex: 0, ...slider });
    this.waveform = new Waveform(this.canvas);
    this.canvas.addEventListener("pointerdown", (event) => this.#press(event));
    this.canvas.addEventListener("pointermove", (event) => this.#move(event));
    this.canvas.addEventListener("lostpointercapture", () => (this.#drag = null));
    this.canvas.addEventListener("keydown", (event) => this.#key(event));
    this.followWheelOver(this.canvas);
  }

  /** Shows the track from 0 to `end`, zoomed out. */
  show(track, end) {
    this.#track = track;
    this.#extent = [0, end];
    this.canvas.setAttribute("aria-valuemax", end.toFixed(2));
    this.#setView(0, end);
  }

  /** Replaces the track with one that has the same time axis, and keeps the zoom. */
  set track(track) {
    this.#track = track;
    this.waveform.show(track, this.#view);
  }

  /** Sets the slider's value, and turns the page of a zoomed view if the value has left it. */
  setValue(seconds, description) {
    const hasMoved = seconds !== this.#value;
    this.#value = seconds;
    this.canvas.setAttribute("aria-valuenow", seconds.toFixed(2));
    this.canvas.setAttribute("aria-valuetext", description);
    const { from, to } = this.#view;
    if (hasMoved && (seconds < from || seconds > to)) this.#setView(seconds - 0.1 * (to - from), to - from);
  }

  /** Magnifies by `factor`, around `anchor` if there is one, and otherwise with the value in the middle. */
  zoom(factor, anchor = null) {
    const { from, to } = this.#view;
    if (to === from) return;
    const length = Math.min(Math.max((to - from) / factor, MIN_VIEW_SECONDS), this.#extent[1]);
    const share = anchor === null ? 0.5 : (anchor - from) / (to - from);
    this.#setView((anchor ?? this.#value) - share * length, length);
  }

  /** The seconds that are shown. */
  get view() {
    return this.#view;
  }

  set view({ from, to }) {
    this.#setView(from, Math.min(to - from, this.#extent[1]));
  }

  /** Lets the wheel zoom and scroll over an element that has the same time axis. */
  followWheelOver(target) {
    target.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
  }

  get #isZoomed() {
    return this.#view.to - this.#view.from < this.#extent[1] - 1e-6;
  }

  #setView(start, length) {
    const from = Math.max(Math.min(start, this.#extent[1] - length), 0);
    this.#view = { from, to: from + length };
    this.canvas.dataset.view = `${from.toFixed(2)}-${(from + length).toFixed(2)}`;
    this.waveform.mark({ extent: this.#isZoomed ? this.#extent : null });
    this.waveform.show(this.#track, this.#view);
    this.#emit("view");
  }

  #emit(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  #press(event) {
    if (event.button !== 0 || this.#extent[1] === 0) return;
    // The focus stays where the user is typing.
    event.preventDefault();
    this.canvas.setPointerCapture(event.pointerId);
    this.#drag = { from: this.waveform.timeAt(event), isSelecting: event.shiftKey };
    this.#emit("seek", this.#drag.from);
  }

  #move(event) {
    if (!this.#drag) return;
    const time = this.waveform.timeAt(event);
    if (!this.#drag.isSelecting) return this.#emit("seek", time);
    const region = [Math.min(this.#drag.from, time), Math.max(this.#drag.from, time)];
    if (region[1] - region[0] >= MIN_REGION_SECONDS) this.#emit("select", region);
  }

  #key(event) {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const step = event.shiftKey ? this.#step / 10 : this.#step;
    const steps = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -10, PageUp: 10 };
    const count = { ...steps, Home: -Infinity, End: Infinity }[event.key];
    const factor = { "+": 2, "=": 2, "-": 0.5 }[event.key];
    if (!count && !factor) return;
    event.preventDefault();
    if (factor) this.zoom(factor);
    else this.#emit("seek", Math.min(Math.max(this.#value + count * step, 0), this.#extent[1]));
  }

  #wheel(event) {
    const { from, to } = this.#view;
    const sideways = (event.deltaX || (event.shiftKey ? event.deltaY : 0)) / this.canvas.clientWidth;
    if (event.ctrlKey) this.zoom(2 ** (-event.deltaY / WHEEL_PIXELS_PER_DOUBLING), this.waveform.timeAt(event));
    else if (sideways && this.#isZoomed) this.#setView(from + sideways * (to - from), to - from);
    else return;
    event.preventDefault();
  }
}
