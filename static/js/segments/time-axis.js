import { element } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { onPreferencesChange } from "../keys/preferences.js";
import { settings } from "../player/settings.js";
import { Tape } from "../player/tape.js";
import { Track } from "../player/track.js";

/** @typedef {import("./segments.js").Stretch} Stretch */

/** A recording opens zoomed in if a pixel would be longer than this. */
const MAX_FIRST_PIXEL = 60;
const TICKS = [10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 30_000, 60_000, 120_000, 300_000, 600_000, 1_800_000];
const MIN_TICK_PIXELS = 72;

/**
 * The sound above the lanes, with the view and the playhead that they share. It follows the page's player.
 *
 * Event: `view`, when the lanes must be drawn again.
 */
export class TimeAxis extends EventTarget {
  sound = element("div", { class: "segment-tape" });
  ruler = element("div", { class: "segment-ruler number", "aria-hidden": "true" });
  overlay;
  scrollbar = element("input", { class: "segment-scroll", type: "range", "aria-label": t("segments.scroll") });
  snaps = true;
  #line = element("div", { class: "segment-playhead" });
  #pending = element("div", { class: "segment-pending" });
  #player;
  #tape = new Tape(this.sound, { compact: true });
  /** @type {any} */
  #peaks = null;
  #duration = 0;
  #playhead = 0;
  /** @type {number | null} */
  #anchor = null;

  /** @param {any} player a preview has none */
  constructor(player) {
    super();
    this.#player = player;
    this.overlay = element("div", { class: "segment-overlay" }, this.#pending, this.#line);
    const { scrubber } = this.#tape;
    scrubber.addEventListener("view", () => this.#showView());
    scrubber.addEventListener("seek", (/** @type {any} */ { detail }) => this.seek(1000 * detail));
    this.scrollbar.addEventListener("input", () => this.#scrollTo(this.scrollbar.valueAsNumber));
    new ResizeObserver(() => this.#showView()).observe(this.ruler);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#showView());
    this.sound.hidden = !player;
    if (!player) return;
    this.#tape.showsSpectrogram = settings.spectrogram;
    onPreferencesChange(() => (this.#tape.showsSpectrogram = settings.spectrogram));
    player.addEventListener("change", () => this.#follow());
    player.addEventListener("zoom", (/** @type {CustomEvent} */ { detail }) => this.zoom(detail));
  }

  /** @param {number} duration of a new task */
  open(duration) {
    [this.#duration, this.#playhead, this.#peaks, this.#anchor] = [duration, 0, null, null];
    this.#tape.show(null, duration / 1000);
    this.#tape.scrubber.view = { from: 0, to: (innerWidth * MAX_FIRST_PIXEL) / 1000 };
    this.#follow();
  }

  get view() {
    const { from, to } = this.#tape.scrubber.view;
    return { start: 1000 * from, end: 1000 * to };
  }

  get playhead() {
    return this.#playhead;
  }

  /** Where a segment has been begun, or null. */
  get anchor() {
    return this.#anchor;
  }

  set anchor(time) {
    this.#anchor = time;
    this.#showPlayhead();
  }

  /** @returns {number[][] | undefined} the start and end of each, once the waveform has arrived */
  get pauses() {
    return this.#peaks?.pauses;
  }

  get isPlaying() {
    return Boolean(this.#player?.isPlaying);
  }

  /** Whether nothing plays, and no segment is paused halfway. */
  get isIdle() {
    return !this.isPlaying && !this.loops && !this.#player?.transport.playsExcerpt;
  }

  get loops() {
    return Boolean(this.#player?.transport.region);
  }

  /** @param {{clientX: number}} pointer */
  timeAt({ clientX }) {
    const [{ left, width }, { start, end }] = [this.ruler.getBoundingClientRect(), this.view];
    return this.#inside(start + ((clientX - left) / width) * (end - start));
  }

  /** @param {number} pixels */
  lengthOf(pixels) {
    return (pixels * (this.view.end - this.view.start)) / this.ruler.clientWidth;
  }

  /** @param {number} time */
  seek(time) {
    this.#playhead = this.#inside(time);
    const seconds = this.#playhead / 1000;
    // Moving ends the sound of one segment, where the whole recording would play on.
    if (this.#player?.transport.playsExcerpt) this.#player?.transport.pause();
    this.#player?.transport.seek(seconds);
    this.#showPlayhead();
  }

  /** @param {Stretch} stretch */
  play({ start, end }) {
    this.#player?.playSpan(start / 1000, end / 1000);
  }

  /** @param {Stretch} stretch is shown, and played unless the person has turned autoplay off */
  visit(stretch) {
    const { start, end } = this.view;
    if (stretch.start < start || stretch.end > end) this.#scrollTo(stretch.start - 0.2 * (end - start));
    if (!this.#player?.isLoaded) this.#player?.cue(stretch.start / 1000, stretch.end / 1000);
    else if (settings.autoplay || this.loops) this.play(stretch);
    else this.seek(stretch.start);
  }

  /** @param {Stretch} [stretch] without one, looping ends */
  loop(stretch) {
    this.#player?.transport.setLoop(Boolean(stretch), stretch ? [stretch.start / 1000, stretch.end / 1000] : null);
  }

  /** @param {Stretch} [stretch] is tinted in the waveform */
  highlight(stretch) {
    this.#tape.scrubber.waveform.mark({ region: stretch && [stretch.start / 1000, stretch.end / 1000] });
  }

  /** @param {number} factor */
  zoom(factor) {
    this.#tape.scrubber.zoom(factor);
  }

  /** @param {HTMLElement} target */
  followWheelOver(target) {
    this.#tape.scrubber.followWheelOver(target);
  }

  /** @param {number} time */
  #inside(time) {
    return Math.min(Math.max(Math.round(time), 0), this.#duration);
  }

  /** @param {number} time */
  #scrollTo(time) {
    this.#tape.scrubber.view = { from: time / 1000, to: (time + this.view.end - this.view.start) / 1000 };
  }

  #follow() {
    const { recording, transport } = this.#player ?? {};
    const peaks = recording?.peaks ?? null;
    if (peaks !== this.#peaks) {
      this.#peaks = peaks;
      this.#tape.track = peaks && new Track([recording]);
    }
    this.#playhead = this.#inside(1000 * (transport?.position ?? 0));
    this.#showPlayhead();
  }

  /** @param {number} time */
  #place(time) {
    const { start, end } = this.view;
    return (100 * (time - start)) / (end - start);
  }

  #showPlayhead() {
    this.#tape.position = this.#playhead / 1000;
    const [now, anchor] = [this.#playhead, this.#anchor ?? 0].map((time) => this.#place(time));
    this.#line.style.left = `${now}%`;
    this.#pending.hidden = this.#anchor === null;
    Object.assign(this.#pending.style, { left: `${Math.min(now, anchor)}%`, width: `${Math.abs(now - anchor)}%` });
  }

  #showView() {
    const { start, end } = this.view;
    const hidden = Math.round(this.#duration - (end - start));
    Object.assign(this.scrollbar, { max: hidden, step: "any", value: start, disabled: hidden <= 0 });
    this.scrollbar.ariaValueText = formatSeconds(start / 1000);
    const room = this.lengthOf(MIN_TICK_PIXELS);
    const step = TICKS.find((length) => length >= room) ?? room;
    const ticks = [];
    for (let time = Math.ceil(start / step) * step; time < end - room; time += step) {
      const text = formatSeconds(time / 1000, step < 1000 ? 2 : 0);
      ticks.push(element("span", { style: { left: `${this.#place(time)}%` } }, text));
    }
    this.ruler.replaceChildren(...ticks);
    this.#showPlayhead();
    this.dispatchEvent(new Event("view"));
  }
}
