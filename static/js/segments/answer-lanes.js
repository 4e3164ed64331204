import { proposalKey } from "../answers/votes/tally.js";
import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { differences, withMatchedSpeakers } from "./comparison.js";
import { drawLane } from "./lane.js";
import { byTime, regionName, tracksOf } from "./segments.js";

/**
 * @typedef {import("./segments.js").Segment} Segment
 * @typedef {{name: string, segments: Segment[], annotator?: string, isSetAside?: boolean}} Version what has a quorum, or
 *   one person's answer
 */

/** Shorter differences are shaded, but the key does not stop at them. */
const MIN_DIFFERENCE = 200;

/** For an expert, a lane for each version. It is shaded where it differs from their segments, or else from the first. */
export class AnswerLanes {
  element = element("div", { class: "segment-lanes answer-lanes" });
  #editor;
  /** @type {Version[]} */
  #versions = [];
  /** @type {{segments: Segment[], differing: import("./segments.js").Region[]}[]} */
  #compared = [];
  /** @type {string | null} */
  #comparedWith = null;
  /** Where the difference starts that was visited last. */
  #visited = -1;
  #showsWho = false;

  /** @param {import("./segment-answer.js").SegmentAnswer} editor */
  constructor(editor) {
    this.#editor = editor;
    editor.axis.followWheelOver(this.element);
  }

  get count() {
    return this.#versions.length;
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    this.#showsWho = showsWho;
    this.show(this.#versions);
  }

  /** @param {Version[]} versions */
  show(versions) {
    [this.#versions, this.#comparedWith, this.#visited] = [versions, null, -1];
    const { axis } = this.#editor;
    const seek = (/** @type {MouseEvent} */ event) => axis.seek(axis.timeAt(event));
    this.element.replaceChildren(...versions.map((_, index) => {
      const name = this.#nameOf(index);
      const title = t("segments.start-from", { name });
      const button = { class: "lane-name", type: "button", title, "aria-label": title, on: { click: () => this.take(index) } };
      const canvas = element("canvas", { role: "img", "aria-label": name, on: { click: seek } });
      return element("div", { class: "lane" }, element("button", button, element("bdi", {}, name), proposalKey(index)), canvas);
    }));
    this.#editor.redraw();
  }

  /** @param {number} index of the version that replaces the reviewer's segments */
  take(index) {
    this.#editor.timeline.replaceAll(this.#versions[index].segments);
    this.#editor.announce(t("segments.taken", { name: this.#nameOf(index) }));
    this.#editor.focus();
  }

  /**
   * Goes to the next or previous difference, and returns whether there is one.
   *
   * @param {1 | -1} step
   */
  visitDifference(step) {
    const all = this.#compare().flatMap(({ differing }) => differing)
      .filter(({ start, end }) => end - start >= MIN_DIFFERENCE).sort(byTime);
    const next = (step > 0 ? all : all.reverse()).find(({ start }) => Math.sign(start - this.#visited) === step);
    if (next) {
      this.#visited = next.start;
      this.#editor.axis.visit(next);
    }
    this.#editor.announce(next ? t("segments.difference", { name: regionName(next) }) : t("segments.no-difference"));
    return next !== undefined;
  }

  /** @param {number} index */
  #nameOf(index) {
    const { name, annotator, isSetAside } = this.#versions[index];
    return [(this.#showsWho && annotator) || name, isSetAside && t("review.set-aside")].filter(Boolean).join(" · ");
  }

  /** @param {import("./lane.js").Colors} colors */
  draw(colors) {
    const { timeline, axis: { view } } = this.#editor;
    const compared = this.#compare();
    const used = tracksOf([timeline, ...compared].flatMap(({ segments }) => segments));
    const tracks = [...new Set([...timeline.tracks, ...used])];
    const rows = tracks.filter((track) => used.includes(track));
    this.element.style.setProperty("--rows", rows.length);
    this.element.classList.toggle("without-keys", Boolean(timeline.selected));
    compared.forEach(({ segments, differing }, index) => {
      const canvas = this.element.children[index].lastChild;
      const shades = differing.map(({ start, end, track }) =>
        ({ start, end, row: rows.indexOf(track), color: colors.ink, opacity: 0.3 }));
      const boxes = segments.map(({ start, end, track, answers }) => ({
        start, end, row: rows.indexOf(track), color: colors.track(tracks.indexOf(track)), border: 1,
        text: answers[timeline.writtenQuestion] || track,
      }));
      canvas.ariaLabel = t("segments.differences", { name: this.#nameOf(index), number: differing.length });
      drawLane(canvas, [...shades, ...boxes], { view, colors, rows: rows.length });
    });
  }

  #compare() {
    const { timeline, value } = this.#editor;
    if (value === this.#comparedWith) return this.#compared;
    this.#comparedWith = value;
    const reference = timeline.isAnswered ? timeline.segments : (this.#versions[0]?.segments ?? []);
    let known = reference;
    this.#compared = this.#versions.map((version) => {
      const segments = timeline.hasSpeakers ? withMatchedSpeakers(version.segments, known) : version.segments;
      // A speaker whom the reference lacks is still matched between the answers.
      const tracks = new Set(tracksOf(known));
      known = [...known, ...segments.filter(({ track }) => !tracks.has(track))].sort(byTime);
      return { segments, differing: differences(segments, reference) };
    });
    return this.#compared;
  }
}
