import { settings } from "./settings.js";
import { Sound } from "./sound.js";

/**
 * Plays a chunk, or an excerpt that reaches into its neighbours. Times are seconds from the chunk's start.
 *
 * Events: `change`, and `error` if the browser cannot play the file.
 */
export class Transport extends EventTarget {
  /** The `[start, end]` to repeat, or null. */
  region = null;
  loops = false;
  #chunk = new Sound("audio");
  #excerpt = new Sound("excerpt");
  #duration = 0;
  #stepsBack = false;
  #awaitedExcerpt = null;

  constructor() {
    super();
    for (const sound of [this.#chunk, this.#excerpt]) {
      sound.addEventListener("change", () => this.#changed());
      sound.addEventListener("error", () => this.dispatchEvent(new Event("error")));
    }
    this.#chunk.addEventListener("ended", () => this.loops && this.#repeat());
    this.#excerpt.addEventListener("ended", () => this.stopExcerpt());
  }

  get elements() {
    return [this.#chunk.audio, this.#excerpt.audio];
  }

  load(blob, duration) {
    this.#duration = duration;
    this.#chunk.load(blob);
    this.#changed();
  }

  unload() {
    this.region = null;
    this.#stepsBack = false;
    this.#chunk.unload();
    this.stopExcerpt();
  }

  get isLoaded() {
    return this.#chunk.isLoaded;
  }

  get isPlaying() {
    return this.#current.isPlaying;
  }

  get playsExcerpt() {
    return this.#excerpt.isLoaded;
  }

  get position() {
    return this.#current.position;
  }

  set rate(rate) {
    this.#chunk.rate = this.#excerpt.rate = rate;
  }

  /** After a pause, repeats the last moment, so that the word that was interrupted is heard whole. */
  async play() {
    if (!this.isLoaded || this.isPlaying) return;
    const earliest = this.playsExcerpt ? -Infinity : (this.region?.[0] ?? 0);
    if (this.#stepsBack) this.#current.position = Math.max(this.position - settings.stepBack, earliest);
    this.#stepsBack = false;
    await this.#current.play();
  }

  pause() {
    this.#awaitedExcerpt = null;
    if (!this.isPlaying) return;
    this.#stepsBack = true;
    this.#current.pause();
  }

  seek(seconds) {
    if (!this.isLoaded) return;
    const { isPlaying } = this;
    this.#stepsBack = false;
    if (this.region && (seconds < this.region[0] || seconds > this.region[1])) this.region = null;
    this.#chunk.position = Math.min(Math.max(seconds, 0), this.#duration);
    this.stopExcerpt();
    if (isPlaying && seconds < this.#duration) this.#chunk.play().catch(() => {});
  }

  /** Plays a span of the track once. The chunk keeps its own position. */
  async playExcerpt(track, from, to) {
    this.pause();
    const excerpt = (this.#awaitedExcerpt = track.excerpt(from, to));
    const blob = await excerpt;
    if (this.#awaitedExcerpt !== excerpt) return;
    this.#stepsBack = false;
    this.#excerpt.load(blob, from);
    await this.#excerpt.play();
  }

  stopExcerpt() {
    this.#awaitedExcerpt = null;
    this.#excerpt.unload();
    this.#changed();
  }

  setLoop(loops, region = null) {
    this.loops = loops;
    this.region = region;
    this.#changed();
  }

  get #current() {
    return this.playsExcerpt ? this.#excerpt : this.#chunk;
  }

  #repeat() {
    this.#chunk.position = this.region?.[0] ?? 0;
    this.#chunk.play().catch(() => {});
  }

  #changed() {
    if (this.region && this.#chunk.isPlaying && this.position >= this.region[1]) this.#repeat();
    this.dispatchEvent(new Event("change"));
  }
}
