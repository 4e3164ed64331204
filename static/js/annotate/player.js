import { byId } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { RecordingLoader } from "./recording-loader.js";
import { Waveform } from "./waveform.js";

const SPEEDS = [0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2];
const SKIP_SECONDS = 2;
const AUTOPLAY_KEY = "quorum.play-at-once";

/** The audio player. The playback speed carries over from task to task. */
export class Player {
  #recordings;
  #audio = byId("audio");
  #waveform = new Waveform(byId("waveform"));
  #play = byId("play");
  #loop = byId("loop");
  #time = byId("time");
  #speed = byId("speed");
  #autoplay = byId("play-at-once");
  #problem = byId("player-problem");
  #rate = 1;
  #region = null;
  #task = null;
  #objectURL = null;
  #frame = 0;

  constructor(api) {
    this.#recordings = new RecordingLoader(api);
    this.#audio.preservesPitch = true;
    for (const event of ["play", "pause", "ended"]) this.#audio.addEventListener(event, () => this.#changed());
    for (const event of ["timeupdate", "seeked", "loadedmetadata"]) {
      this.#audio.addEventListener(event, () => this.#show());
    }
    this.#audio.addEventListener("error", () => {
      if (this.#objectURL) this.#fail("This browser cannot play the recording; Firefox, Chromium and Safari can.");
    });
    this.#waveform.addEventListener("seek", (event) => this.seek(event.detail));
    this.#waveform.addEventListener("mark", (event) => this.#selectRegion(event.detail));
    this.#play.addEventListener("click", () => this.toggle());
    this.#loop.addEventListener("click", () => this.toggleLoop());
    byId("back").addEventListener("click", () => this.skip(-1));
    byId("forward").addEventListener("click", () => this.skip(1));
    byId("slower").addEventListener("click", () => this.changeSpeed(-1));
    byId("faster").addEventListener("click", () => this.changeSpeed(1));
    byId("player-retry").addEventListener("click", () => this.load(this.#task));
    this.#autoplay.checked = localStorage.getItem(AUTOPLAY_KEY) !== "no";
    this.#autoplay.addEventListener("change", () => {
      localStorage.setItem(AUTOPLAY_KEY, this.#autoplay.checked ? "yes" : "no");
    });
  }

  /**
   * Downloads the whole recording, so that playing and seeking work offline, and starts it if autoplay is on.
   *
   * @param {{audio: string, peaks: string, chunk: {duration: number}}} task
   */
  async load(task) {
    this.unload();
    this.#task = task;
    this.#waveform.show(null, task.chunk.duration ?? 0);
    this.#show();
    const isCurrent = () => this.#task === task;
    try {
      const [recording, peaks] = await this.#recordings.take(task);
      if (!isCurrent()) return;
      this.#objectURL = URL.createObjectURL(recording);
      this.#audio.src = this.#objectURL;
      this.#audio.playbackRate = this.#rate;
      this.#waveform.show(peaks, task.chunk.duration ?? this.#length);
      this.#play.disabled = false;
      if (this.#autoplay.checked) await this.#audio.play();
    } catch (error) {
      if (!isCurrent() || error.name === "AbortError") return;
      // Browsers may block autoplay until the first click or key press.
      if (error.name === "NotAllowedError") byId("play-hint").hidden = false;
      else this.#fail(`The recording did not load. ${error.message}`);
    }
  }

  /** Starts downloading the next task's recording, if there is one. */
  prefetch(task) {
    this.#recordings.prefetch(task);
  }

  unload() {
    this.#task = null;
    this.#region = null;
    this.#problem.hidden = true;
    byId("play-hint").hidden = true;
    this.#play.disabled = true;
    this.#audio.pause();
    this.#audio.removeAttribute("src");
    if (this.#objectURL) URL.revokeObjectURL(this.#objectURL);
    this.#objectURL = null;
  }

  get isLoaded() {
    return this.#objectURL !== null;
  }

  get isPlaying() {
    return !this.#audio.paused && !this.#audio.ended;
  }

  async toggle() {
    if (!this.isLoaded) return;
    if (this.isPlaying) return this.#audio.pause();
    await this.#audio.play().catch((error) => {
      if (error.name !== "AbortError") this.#fail(`The recording does not play. ${error.message}`);
    });
  }

  seek(seconds) {
    if (!this.isLoaded) return;
    if (this.#region && (seconds < this.#region[0] || seconds > this.#region[1])) this.#selectRegion(null);
    this.#audio.currentTime = Math.min(Math.max(seconds, 0), this.#length);
    this.#show();
  }

  skip(direction) {
    this.seek(this.#audio.currentTime + direction * SKIP_SECONDS);
  }

  changeSpeed(direction) {
    const index = SPEEDS.indexOf(this.#rate) + direction;
    this.#rate = SPEEDS[Math.min(Math.max(index, 0), SPEEDS.length - 1)];
    this.#audio.playbackRate = this.#rate;
    this.#speed.textContent = `${this.#rate}×`;
  }

  /** Turns looping on or off. The loop covers the selected region, or else the whole recording. */
  toggleLoop() {
    const loops = this.#loop.getAttribute("aria-pressed") !== "true";
    this.#loop.setAttribute("aria-pressed", String(loops));
    if (!loops) this.#selectRegion(null);
  }

  get #loops() {
    return this.#loop.getAttribute("aria-pressed") === "true";
  }

  get #length() {
    return Number.isFinite(this.#audio.duration) ? this.#audio.duration : (this.#task?.chunk.duration ?? 0);
  }

  #selectRegion(region) {
    this.#region = region;
    this.#waveform.region = region;
    if (region) this.#loop.setAttribute("aria-pressed", "true");
  }

  /** Updates the controls when playback starts or stops, and restarts a loop that reached the end. */
  #changed() {
    if (this.#audio.ended && this.#loops) {
      this.#audio.currentTime = this.#region?.[0] ?? 0;
      this.#audio.play().catch(() => {});
    }
    this.#play.setAttribute("aria-label", this.isPlaying ? "Pause" : "Play");
    this.#play.classList.toggle("playing", this.isPlaying);
    cancelAnimationFrame(this.#frame);
    if (this.isPlaying) {
      byId("play-hint").hidden = true;
      this.#trackPlayhead();
    }
    this.#show();
  }

  /** Moves the playhead on every animation frame, and jumps back at the end of the selected region. */
  #trackPlayhead() {
    this.#frame = requestAnimationFrame(() => {
      if (this.#region && this.#audio.currentTime >= this.#region[1]) this.#audio.currentTime = this.#region[0];
      this.#show();
      if (this.isPlaying) this.#trackPlayhead();
    });
  }

  #show() {
    this.#waveform.position = this.#audio.currentTime;
    this.#time.textContent = `${formatSeconds(this.#audio.currentTime)} / ${formatSeconds(this.#length)}`;
  }

  #fail(message) {
    byId("player-problem-text").textContent = message;
    this.#problem.hidden = false;
  }
}
