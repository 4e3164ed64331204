import { element, toolButton } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { keyHint } from "../keys/keys.js";
import { icon } from "./icons.js";

/**
 * A stretch of a recording in which a model's words do not fit the speech.
 *
 * @typedef {{kind: "repeats" | "too_many_words" | "missing_words", start: number, end: number}} Place
 */

/**
 * Returns the time of a place and what may be wrong there, such as "0:12–0:20 Speech here has no words."
 *
 * @param {Place} place
 */
export function placeWording({ kind, start, end }) {
  const time = [Math.floor(start), Math.ceil(end)].map((seconds) => formatSeconds(seconds, 0)).join("–");
  return [element("bdi", { class: "number nowrap", dir: "ltr" }, time), " ", t(`place.${kind.replaceAll("_", "-")}`)];
}

/** Lists a task's places to check, each as a button that plays it. */
export class PlaceList {
  element = element("ul", { class: "places", "aria-label": t("place.list"), hidden: true });
  /** @type {Place[]} */
  places = [];
  #onPlay;
  #next = 0;

  /** @param {(place: Place) => void} onPlay */
  constructor(onPlay) {
    this.#onPlay = onPlay;
  }

  /** @param {Place[]} places */
  show(places) {
    this.places = places;
    this.#next = 0;
    this.element.hidden = places.length === 0;
    this.element.replaceChildren(...places.map((place, index) => {
      const content = [icon("play"), element("span", {}, placeWording(place)), index === 0 && keyHint("play-place")];
      return element("li", {}, toolButton("button quiet small", content, () => this.#play(index)));
    }));
  }

  /** Plays the place after the one that was played last, or else the first. */
  playNext() {
    this.#play(this.#next);
  }

  /** @param {number} index */
  #play(index) {
    this.#next = (index + 1) % this.places.length;
    this.#onPlay(this.places[index]);
  }
}
