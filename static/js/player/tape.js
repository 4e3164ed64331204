import { element, toolButton } from "../dom.js";
import { formatDecimal } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Scrubber } from "./scrubber.js";
import { Waveform } from "./waveform.js";

/** The chunk's waveform between those of its neighbours, which are drawn to the same scale. */
export class Tape {
  scrubber = new Scrubber({ id: "waveform", label: t("player.position"), step: 0.5 });
  #container;
  #sides = [];
  #track = null;
  #duration = 0;

  /**
   * @param {HTMLElement} container
   * @param {object} options `onPlayNeighbour(side, time)`: `side` is "before" or "after", and `time` is null if a key
   *   was pressed; `compact` leaves the neighbours out
   */
  constructor(container, { compact, onPlayNeighbour }) {
    this.#container = container;
    if (!compact) this.#sides = ["before", "after"].map((name) => neighbour(name, onPlayNeighbour));
    const [before, after] = this.#sides.map((side) => side.button);
    container.classList.add("tape");
    container.classList.toggle("compact", compact);
    const now = element("div", { class: "now" }, this.scrubber.canvas);
    container.replaceChildren(...(compact ? [now] : [before, now, after]));
    new ResizeObserver(() => this.#drawNeighbours()).observe(container);
  }

  /** Shows a chunk, which runs from 0 to `duration` on the track. */
  show(track, duration) {
    this.#track = track;
    this.#duration = duration;
    this.scrubber.waveform.mark({ region: null });
    this.scrubber.show(track, duration);
    this.#drawNeighbours();
  }

  /** Redraws the same chunk, when its peaks or neighbours have arrived. */
  set track(track) {
    this.#track = this.scrubber.track = track;
    this.#drawNeighbours();
  }

  /** Seconds from the start of the chunk: negative in the chunk before it. */
  set position(seconds) {
    const inside = Math.min(Math.max(seconds, 0), this.#duration);
    const values = { position: formatDecimal(inside, 1), duration: formatDecimal(this.#duration, 1) };
    this.scrubber.setValue(inside, t("player.position-value", values));
    this.scrubber.waveform.mark({ playhead: seconds, tintedUntil: seconds });
    for (const { waveform } of this.#sides) waveform.mark({ playhead: seconds === inside ? null : seconds });
  }

  set showsSpectrogram(isOn) {
    this.#container.classList.toggle("with-spectrogram", isOn);
    this.scrubber.waveform.showsSpectrogram = isOn;
  }

  #drawNeighbours() {
    const secondsPerPixel = this.#duration / (this.scrubber.canvas.clientWidth || 1);
    for (const { name, button, waveform } of this.#sides) {
      const length = button.clientWidth * secondsPerPixel;
      const from = name === "before" ? -length : this.#duration;
      const exists = name === "before" ? this.#track?.start < 0 : this.#track?.end > this.#duration + 1e-6;
      button.disabled = !exists;
      waveform.show(exists ? this.#track : null, { from, to: from + length });
    }
  }
}

function neighbour(name, onPlay) {
  const canvas = element("canvas", { class: "wave", "aria-hidden": "true" });
  const waveform = new Waveform(canvas);
  const label = name === "before" ? t("player.play-before") : t("player.play-after");
  const click = (event) => onPlay(name, event.detail > 0 ? waveform.timeAt(event) : null);
  return { name, waveform, button: toolButton(name, canvas, click, { disabled: true, title: label, "aria-label": label }) };
}
