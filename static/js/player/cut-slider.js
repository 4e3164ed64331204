import { actionButton, element, flexRow, tightStack } from "../dom.js";
import { formatDecimal } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Scrubber } from "./scrubber.js";
import { Track } from "./track.js";
import { Transport } from "./transport.js";

/** The server's limit, and a little more for rounding. */
const MIN_CHUNK_SECONDS = 0.101;
const INITIAL_VIEW_SECONDS = 6;
const PREVIEW_SECONDS = 2;

/** Two adjacent recordings with a cut that can be dragged, and buttons to hear both sides of it. */
export class CutSlider {
  element;
  #scrubber = new Scrubber({ id: "cut-waveform", label: t("cut.position"), step: 0.1 });
  #transport = new Transport();
  #readout = element("output", { class: "number" });
  #onChange;
  #onError;
  #track = null;
  #original = 0;
  #cut = 0;

  /** @param {{onChange: () => void, onError: (error: Error) => void}} listeners */
  constructor({ onChange, onError }) {
    this.#onChange = onChange;
    this.#onError = onError;
    const button = (label, click, style = "") => actionButton(`button ${style}`, label, click);
    this.element = tightStack(
      element("div", { class: "tape compact cut-tape" }, element("div", { class: "now" }, this.#scrubber.canvas)),
      flexRow(this.#readout, element("p", { class: "hint push" }, t("cut.hint"))),
      flexRow(
        button(t("cut.play-before"), () => this.#play(this.#cut - PREVIEW_SECONDS, this.#cut)),
        button(t("cut.play-after"), () => this.#play(this.#cut, this.#cut + PREVIEW_SECONDS)),
        element(
          "div",
          { class: "row push" },
          button(t("player.zoom-in"), () => this.#scrubber.zoom(2), "quiet"),
          button(t("player.zoom-out"), () => this.#scrubber.zoom(0.5), "quiet"),
        ),
      ),
      this.#transport.elements,
    );
    this.#scrubber.addEventListener("seek", (event) => this.#moveTo(event.detail));
    this.#scrubber.canvas.addEventListener("pointerdown", () => this.focus());
    this.#transport.addEventListener("change", () => {
      this.#scrubber.waveform.mark({ playhead: this.#transport.playsExcerpt ? this.#transport.position : null });
    });
  }

  /** Shows two recordings, whose peaks must be loaded, zoomed in on the cut between them. */
  show(before, after) {
    this.#track = new Track([before, after]);
    this.#original = before.duration;
    this.#scrubber.show(this.#track, this.#track.end);
    this.#moveTo(this.#original);
    this.#scrubber.zoom(this.#track.end / INITIAL_VIEW_SECONDS);
  }

  /** How far the cut has been moved, in seconds. Earlier is negative. */
  get shift() {
    return this.#cut - this.#original;
  }

  /** The durations of the two chunks with the cut where it is now. */
  get durations() {
    return [this.#cut, this.#track.end - this.#cut];
  }

  focus() {
    this.#scrubber.canvas.focus();
  }

  stop() {
    this.#transport.unload();
  }

  #moveTo(seconds) {
    const clamped = Math.min(Math.max(seconds, MIN_CHUNK_SECONDS), this.#track.end - MIN_CHUNK_SECONDS);
    // Steps of 10 ms let the cut return exactly to where it was. Rounding towards it keeps the limits.
    const round = clamped === seconds ? Math.round : Math.trunc;
    this.#cut = this.#original + (seconds === this.#original ? 0 : round((clamped - this.#original) * 100) / 100);
    const description = describe(this.shift);
    this.#readout.textContent = description;
    this.#scrubber.setValue(this.#cut, description);
    const region = [this.#cut, this.#original].sort((a, b) => a - b);
    this.#scrubber.waveform.mark({ cut: this.#cut, tintedUntil: this.#cut, region });
    this.stop();
    this.#onChange();
  }

  #play(from, to) {
    this.#transport.playExcerpt(this.#track, Math.max(from, 0), Math.min(to, this.#track.end)).catch(this.#onError);
  }
}

function describe(shift) {
  if (shift === 0) return t("cut.unmoved");
  const seconds = formatDecimal(Math.abs(shift), 2);
  return shift < 0 ? t("cut.earlier", { seconds }) : t("cut.later", { seconds });
}
