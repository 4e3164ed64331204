import { element, uniqueID } from "../dom.js";

/** The sound that started last. Starting another pauses it, so that a page never plays two at once. */
let latest = null;

/**
 * An `<audio>` element that plays a downloaded file, which starts at `offset` on a track's time axis.
 *
 * Events: `change` when it starts, stops or moves, which is on every frame while it plays; `ended`; and `error`.
 */
export class Sound extends EventTarget {
  audio;
  #offset = 0;
  #objectURL = null;
  #frame = 0;

  constructor(id) {
    super();
    this.audio = element("audio", { id: uniqueID(id), preload: "auto" });
    this.audio.preservesPitch = true;
    for (const name of ["play", "pause", "seeked", "timeupdate"]) {
      this.audio.addEventListener(name, () => this.#changed());
    }
    for (const name of ["ended", "error"]) {
      this.audio.addEventListener(name, () => this.isLoaded && this.dispatchEvent(new Event(name)));
    }
  }

  load(blob, offset = 0) {
    this.unload();
    this.#offset = offset;
    this.audio.src = this.#objectURL = URL.createObjectURL(blob);
  }

  unload() {
    if (!this.isLoaded) return;
    this.audio.pause();
    this.audio.removeAttribute("src");
    this.audio.load();
    URL.revokeObjectURL(this.#objectURL);
    this.#objectURL = null;
  }

  get isLoaded() {
    return this.#objectURL !== null;
  }

  get isPlaying() {
    return !this.audio.paused && !this.audio.ended;
  }

  get position() {
    return this.#offset + this.audio.currentTime;
  }

  set position(seconds) {
    this.audio.currentTime = seconds - this.#offset;
  }

  /** The speed, at the same pitch. It carries over to the next file. */
  set rate(rate) {
    this.audio.defaultPlaybackRate = this.audio.playbackRate = rate;
  }

  async play() {
    if (latest !== this) latest?.pause();
    latest = this;
    try {
      await this.audio.play();
    } catch (error) {
      // Pausing or unloading interrupts the start.
      if (error.name !== "AbortError") throw error;
    }
  }

  pause() {
    this.audio.pause();
  }

  #changed() {
    cancelAnimationFrame(this.#frame);
    if (this.isPlaying) this.#frame = requestAnimationFrame(() => this.#changed());
    this.dispatchEvent(new Event("change"));
  }
}

export function pauseAllSounds() {
  latest?.pause();
}
