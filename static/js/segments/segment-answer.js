import { question } from "../answers/option.js";
import { element, uniqueID } from "../dom.js";
import { t } from "../i18n/messages.js";
import { MOVE_ON_KEY } from "../keys/actions.js";
import { isKeyFor } from "../keys/keymap.js";
import { AnswerLanes } from "./answer-lanes.js";
import { editingCommands, movingCommands } from "./commands.js";
import { counterparts } from "./comparison.js";
import { Inspector } from "./inspector.js";
import { Palette } from "./lane.js";
import { describeRegions, newSegment, readRegions, regionName } from "./segments.js";
import { TimeAxis } from "./time-axis.js";
import { Timeline } from "./timeline.js";
import { Toolbar } from "./toolbar.js";
import { TrackLanes } from "./track-lanes.js";
import { TranscriptList } from "./transcript-list.js";

/** A form's preview has no recording. */
const PREVIEW_SECONDS = 10;

/** The input for timed segments: a lane for each speaker or label, under the sound. */
export class SegmentAnswer {
  static shape = "segments";
  static isJSON = true;
  static isTimed = true;

  /** @type {(project: any, answer: string, chunk: any, options: {about?: (position: number) => string}) => string} */
  static describe(project, answer, chunk, { about }) {
    return describeRegions(readRegions(answer), about);
  }

  /** @param {string} answer */
  static regionsIn(answer) {
    return readRegions(answer).map((region) => ({ key: JSON.stringify(region), text: regionName(region) }));
  }

  /** @type {(answer: string, position: number) => string} */
  static labelAt(answer, position) {
    return readRegions(answer)[position]?.track;
  }

  /** @type {(settings: {labels?: string[]}, answer: string, other: string) => number[][]} */
  static counterparts({ labels }, answer, other) {
    return counterparts(readRegions(answer), readRegions(other), !labels?.length);
  }

  element = element("div", { class: "segment-editor" });
  parts;
  missingMessage = t("segments.missing");
  timeline;
  axis;
  answerLanes;
  /** @type {Set<number>} the ids of the segments whose own questions need an answer */
  unfinished = new Set();
  /** @type {(target: Node) => boolean} */
  isInQuestions = () => false;
  /** Puts the cursor into the selected segment's text, if it has one. */
  focusWords = () => this.focus();
  transcript = new TranscriptList(this);
  #root;
  #board;
  #lanes;
  #toolbar;
  #inspector;
  #palette = new Palette();
  #status = element("p", { class: "note muted segment-status", role: "status", id: uniqueID("segment-status") });
  #hint;
  /** @type {number | undefined} */
  #task;
  #frame = 0;

  /**
   * @param {any} project
   * @param {{root: HTMLFieldSetElement, player?: any, showsVotes: boolean, onChange: () => void}} options
   */
  constructor(project, { root, player, showsVotes, onChange }) {
    this.#root = root;
    this.#hint = t(showsVotes ? "segments.expert-hint" : "segments.hint");
    const timeline = (this.timeline = new Timeline(project.labels));
    const axis = (this.axis = new TimeAxis(player));
    this.#lanes = new TrackLanes(this);
    this.answerLanes = new AnswerLanes(this);
    this.#inspector = new Inspector(timeline);
    this.#toolbar = new Toolbar(this, { ...movingCommands(this), ...editingCommands(this) }, showsVotes);
    const named = { role: "application", "aria-label": project.question, "aria-describedby": this.#status.id };
    this.#board = element(
      "div",
      { class: "segment-board", tabindex: 0, ...named },
      axis.sound,
      element("div", {}, axis.ruler, this.#lanes.element, this.answerLanes.element, axis.overlay),
      axis.scrollbar,
    );
    this.#inspector.element.append(this.#status);
    this.element.append(this.#toolbar.element, this.#board, this.#inspector.element, this.#palette.element);
    this.parts = [question(project, "", this.element, descriptions(project.label_descriptions))];
    this.element.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => this.#pressKey(event));
    axis.addEventListener("view", () => this.redraw());
    timeline.addEventListener("select", () => this.announce());
    timeline.addEventListener("refuse", (/** @type {any} */ { detail }) => this.announce(detail));
    timeline.addEventListener("edit", () => {
      if (axis.loops) axis.loop(timeline.selected);
      this.announce();
      onChange();
    });
  }

  get value() {
    return this.timeline.value;
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    this.answerLanes.showsWho = showsWho;
  }

  get isLocked() {
    return this.#root.disabled;
  }

  /** @type {(task: {id: number, chunk: {duration?: number}}, value: string) => void} */
  show({ id, chunk }, value) {
    const isSameTask = id === this.#task;
    this.#task = id;
    this.timeline.duration = Math.floor(1000 * (chunk.duration ?? PREVIEW_SECONDS));
    this.timeline.load(value === "" ? null : readRegions(value).map((region) => newSegment(region)), isSameTask);
    if (!isSameTask) this.axis.open(this.timeline.duration);
    this.announce();
  }

  focus() {
    this.#board.focus({ preventScroll: true });
  }

  /**
   * Where segments have words, a letter is never a command.
   *
   * @param {KeyboardEvent} event
   */
  isTyping({ key, altKey, ctrlKey, metaKey }) {
    return this.timeline.writtenQuestion !== "" && /^(\p{L}|Dead|Process)$/u.test(key) && !(altKey || ctrlKey || metaKey);
  }

  /**
   * While a segment is selected, letters edit it.
   *
   * @param {number} index
   */
  offersProposal(index) {
    return !this.timeline.selected && index >= 0 && index < this.answerLanes.count;
  }

  /** @param {number} index */
  takeProposal(index) {
    if (!this.offersProposal(index)) return false;
    this.answerLanes.take(index);
    return true;
  }

  /** @param {1 | -1} step */
  stepDispute(step) {
    return this.answerLanes.count > 0 && this.answerLanes.visitDifference(step);
  }

  /** @param {string} digit */
  press(digit) {
    if (document.activeElement?.matches("[type=number], select")) return false;
    const { timeline } = this;
    const track = timeline.tracks[Number(digit) - 1];
    if (track) timeline.chooseTrack(track);
    else if (digit === "0" && timeline.segments.length === 0) timeline.replaceAll(timeline.isAnswered ? null : []);
    return true;
  }

  /** Shows the editor's state, with a message or else with what is selected. */
  announce(message = "") {
    const { selected, segments } = this.timeline;
    const place = selected && { number: segments.indexOf(selected) + 1, all: segments.length, name: regionName(selected, 3) };
    const text = message || (place ? t("segments.selected", place) : this.#hint);
    if (this.#status.textContent !== text) this.#status.textContent = text;
    this.#status.classList.toggle("muted", message === "");
    this.#inspector.show();
    this.redraw();
  }

  redraw() {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => {
      const colors = this.#palette.read();
      this.#toolbar.show();
      this.transcript.draw();
      for (const lanes of [this.#lanes, this.answerLanes]) lanes.draw(colors);
    });
  }

  /** @param {KeyboardEvent} event */
  #pressKey(event) {
    const isInField = /** @type {HTMLElement} */ (event.target).matches("[type=number], select");
    // The letter then lands in the text.
    if (event.target === this.#board && this.isTyping(event) && this.timeline.selected) return this.focusWords();
    const leaves = isKeyFor("leave", event);
    if (isInField && (leaves || event.key === MOVE_ON_KEY)) this.focus();
    else if (leaves && (this.timeline.selected || this.axis.anchor !== null)) {
      this.axis.anchor = null;
      this.timeline.select();
    } else return;
    event.preventDefault();
  }
}

/** @param {Record<string, string>} texts by label */
function descriptions(texts) {
  const items = Object.entries(texts).map(([label, text]) => element("li", { dir: "auto" }, element("b", {}, label), " ", text));
  const summary = element("summary", {}, t("segments.descriptions"));
  return items.length > 0 && element("details", { class: "note" }, summary, element("ul", {}, items));
}
