import { t } from "../i18n/messages.js";
import { bindKey } from "../keys/keys.js";
import { onPreferencesChange } from "../keys/preferences.js";
import { Controls, SPEEDS } from "./controls.js";
import { PlaceList } from "./places.js";
import { RecordingLoader } from "./recording-loader.js";
import { Recording } from "./recording.js";
import { changeSetting, settings } from "./settings.js";
import { Tape } from "./tape.js";
import { Track } from "./track.js";
import { Transport } from "./transport.js";

const SKIP_SECONDS = 2;
/** How much of each neighbour plays with the chunk. */
const CONTEXT_SECONDS = 3;
/** An excerpt is held uncompressed, so its length is limited. */
const MAX_EXCERPT_SECONDS = 120;
const REPEATING_ACTIONS = new Set(["back", "forward", "slower", "faster", "zoom-in", "zoom-out"]);

/**
 * The audio player. The speed and looping carry over from task to task.
 *
 * Events, for other views of its recording: `change`, and `zoom` (`detail` is the factor).
 */
export class Player extends EventTarget {
  #api;
  #options;
  #recordings;
  #transport = new Transport();
  #tape;
  #controls;
  #places = new PlaceList(({ start, end }) => this.playSpan(start, end));
  #task = null;
  #recording = null;
  #track = null;
  #hasNeighbours = false;
  /** Whether the last excerpt was a span of the chunk itself. */
  #playsSpan = false;
  #cued = null;
  #rate = 1;

  /**
   * @param {{tape: HTMLElement, controls: HTMLElement}} containers for the waveform and for the buttons
   * @param {object} [options] `context` shows and plays the neighbouring chunks; `compact` is for a side panel; `keys`
   *   binds the shortcuts, `within` a dialog if given; `autoplay` starts each recording, unless the user has turned that off
   */
  constructor(api, { tape, controls }, { context = false, compact = false, keys = true, autoplay = !compact, within } = {}) {
    super();
    this.#api = api;
    this.#options = { context, compact, keys, autoplay };
    this.#recordings = new RecordingLoader(api);
    this.#tape = new Tape(tape, { compact, onPlayNeighbour: (side, time) => this.#playNeighbour(side, time) });
    this.#tape.showsSpectrogram = settings.spectrogram;
    const actions = this.#actions();
    this.#controls = new Controls(controls, { ...actions, speed: (rate) => this.#setRate(rate) }, this.#options);
    controls.append(this.#places.element, ...this.#transport.elements);
    this.#transport.addEventListener("change", () => this.#show());
    this.#transport.addEventListener("error", () => this.#controls.notice.show("bad", t("player.unsupported")));
    this.#tape.scrubber.addEventListener("seek", (event) => this.#transport.seek(event.detail));
    this.#tape.scrubber.addEventListener("select", (event) => this.#transport.setLoop(true, event.detail));
    if (keys) this.#bindKeys(actions, within);
    onPreferencesChange(() => {
      this.#tape.showsSpectrogram = settings.spectrogram;
      this.#show();
    });
    this.#show();
  }

  /**
   * Downloads the whole recording, so that playing and seeking work offline, and starts it if autoplay is on.
   *
   * @param {{id: number, audio: string, peaks: string, chunk: {duration: number},
   *   places?: import("./places.js").Place[]}} task
   */
  async load(task) {
    this.unload();
    if (!task?.audio) return;
    const recording = this.#recordings.take(task);
    const track = new Track([recording]);
    [this.#task, this.#recording, this.#track] = [task, recording, track];
    this.#tape.show(track, recording.duration);
    this.#places.show(task.places ?? []);
    this.#show();
    try {
      const [blob] = await Promise.all([recording.loadAudio(), recording.loadPeaks()]);
      if (this.#track !== track) return;
      this.#tape.track = track;
      this.#transport.load(blob, recording.duration);
    } catch (error) {
      if (this.#track !== track) return;
      const retry = { label: t("common.try-again"), onClick: () => this.load(task) };
      return this.#controls.notice.show("bad", t("player.not-loaded", { reason: error.message }), [retry]);
    }
    // The task can be done without its neighbours, so it is no error if they are out of reach.
    if (this.#options.context) this.#loadNeighbours().catch(() => {});
    if (this.#cued) this.#transport.seek(this.#cued[0]);
    if (!this.#options.autoplay || !settings.autoplay) return;
    if (this.#cued) this.playSpan(...this.#cued);
    else await this.#reportFailure(this.#transport.play());
  }

  /** Makes the recording that is loading start with this span. */
  cue(from, to) {
    this.#cued = [from, to];
  }

  /** Downloads and holds the recordings of up to ten tasks, in this order. */
  prefetch(tasks) {
    this.#recordings.prefetch([tasks].flat());
  }

  unload() {
    this.#task = this.#recording = this.#track = this.#cued = null;
    this.#hasNeighbours = false;
    this.#controls.notice.clear();
    this.#tape.show(null, 0);
    this.#places.show([]);
    this.#transport.unload();
  }

  get isLoaded() {
    return this.#transport.isLoaded;
  }

  get isPlaying() {
    return this.#transport.isPlaying;
  }

  async toggle() {
    if (this.isPlaying) this.#transport.pause();
    else await this.#reportFailure(this.#transport.play());
  }

  get transport() {
    return this.#transport;
  }

  /** @returns {Recording | null} */
  get recording() {
    return this.#recording;
  }

  /** Plays a span of the chunk: again and again if a region is looping, and otherwise once, exact to the sample. */
  playSpan(from, to) {
    if (!this.isLoaded) return;
    const loops = this.#transport.region !== null;
    this.#transport.seek(from);
    if (loops) this.#transport.setLoop(true, [from, to]);
    if (loops || to - from > MAX_EXCERPT_SECONDS) this.#reportFailure(this.#transport.play());
    else this.#playExcerpt(from, to, true);
  }

  /** Plays a short span once. The chunk keeps its position and its loop. */
  playAside(from, to) {
    if (this.isLoaded) this.#playExcerpt(from, Math.min(to, from + MAX_EXCERPT_SECONDS), true);
  }

  #zoom(factor) {
    this.#tape.scrubber.zoom(factor);
    this.dispatchEvent(new CustomEvent("zoom", { detail: factor }));
  }

  #actions() {
    const transport = this.#transport;
    const changeSpeed = (step) => this.#setRate(SPEEDS[SPEEDS.indexOf(this.#rate) + step] ?? this.#rate);
    return {
      play: () => this.toggle(),
      back: () => transport.seek(transport.position - SKIP_SECONDS),
      forward: () => transport.seek(transport.position + SKIP_SECONDS),
      slower: () => changeSpeed(-1),
      faster: () => changeSpeed(1),
      loop: () => transport.setLoop(!transport.loops),
      ...(this.#options.context && { context: () => this.#playWithContext() }),
      "zoom-in": () => this.#zoom(2),
      "zoom-out": () => this.#zoom(0.5),
      spectrogram: () => changeSetting("spectrogram", !settings.spectrogram),
    };
  }

  #bindKeys(actions, within) {
    const when = () => this.#task !== null;
    const scope = { within, when, isListed: when };
    for (const [action, handler] of Object.entries(actions)) {
      bindKey(action, handler, { ...scope, repeats: REPEATING_ACTIONS.has(action) });
    }
    const onRelease = () => this.#transport.pause();
    bindKey("play-while-held", () => this.#reportFailure(this.#transport.play()), { ...scope, onRelease });
    const hasPlaces = () => this.#places.places.length > 0;
    bindKey("play-place", () => this.#places.playNext(), { within, when: hasPlaces, isListed: hasPlaces });
  }

  async #loadNeighbours() {
    const [track, recording] = [this.#track, this.#recording];
    const context = await this.#api.get(`/tasks/${this.#task.id}/context`);
    const [before, after] = [context.before, context.after].map((chunk) => chunk && new Recording(this.#api, chunk));
    await Promise.all([before?.loadPeaks(), after?.loadPeaks()]);
    if (this.#track !== track) return;
    this.#track = this.#tape.track = new Track([before, recording, after].filter(Boolean), -(before?.duration ?? 0));
    this.#hasNeighbours = Boolean(before || after);
    this.#show();
  }

  #playWithContext() {
    if (this.#transport.playsExcerpt) return this.#transport.stopExcerpt();
    if (!this.isLoaded) return;
    const { duration } = this.#recording;
    const [from, to] = [-CONTEXT_SECONDS, duration + CONTEXT_SECONDS];
    // Of a very long chunk, the end that is nearer to the playhead plays.
    if (this.#transport.position < duration / 2) this.#playExcerpt(from, Math.min(to, from + MAX_EXCERPT_SECONDS));
    else this.#playExcerpt(to - from > MAX_EXCERPT_SECONDS ? duration - CONTEXT_SECONDS : from, to);
  }

  #playNeighbour(side, time) {
    if (this.#transport.playsExcerpt && this.isPlaying) return this.#transport.stopExcerpt();
    const { duration } = this.#recording;
    if (side === "after") this.#playExcerpt(duration, duration + MAX_EXCERPT_SECONDS);
    else this.#playExcerpt(Math.max(Math.min(time ?? 0, -CONTEXT_SECONDS), -MAX_EXCERPT_SECONDS), 0);
  }

  #playExcerpt(from, to, isSpan = false) {
    this.#playsSpan = isSpan;
    const track = this.#track;
    this.#reportFailure(this.#transport.playExcerpt(track, Math.max(from, track.start), Math.min(to, track.end)));
  }

  async #reportFailure(playing) {
    try {
      await playing;
    } catch (error) {
      if (error.name === "NotAllowedError") this.#controls.explainBlockedAutoplay();
      else this.#controls.notice.show("bad", t("player.not-playing", { reason: error.message }));
    }
  }

  #setRate(rate) {
    this.#rate = this.#transport.rate = rate;
    this.#show();
  }

  #show() {
    const duration = this.#recording?.duration ?? 0;
    this.#tape.scrubber.waveform.mark({ region: this.#transport.region, places: this.#places.places });
    this.#tape.position = this.#transport.position;
    const state = { duration, rate: this.#rate, hasNeighbours: this.#hasNeighbours, playsSpan: this.#playsSpan };
    this.#controls.show(this.#transport, state);
    this.dispatchEvent(new Event("change"));
  }
}
