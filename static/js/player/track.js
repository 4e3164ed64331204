import { runInWorker } from "./worker-client.js";

/** Waveforms are scaled to their loudest peak, unless it is quieter than this. */
const MIN_FULL_SCALE = 1 / 16;

/** Consecutive recordings on one time axis, in seconds. */
export class Track {
  start;
  end;
  #parts = [];

  /**
   * @param {import("./recording.js").Recording[]} recordings
   * @param {number} [start] the time at which the first one starts
   */
  constructor(recordings, start = 0) {
    this.start = this.end = start;
    for (const recording of recordings) {
      this.#parts.push({ recording, start: this.end });
      this.end += recording.duration;
    }
  }

  /** The amplitude that fills a waveform's height. */
  get fullScale() {
    return Math.max(MIN_FULL_SCALE, ...this.#parts.map(({ recording }) => recording.peaks?.loudest ?? 0));
  }

  /** The resolution of the peaks as `{perSecond, sampleRate}`, or null while none are loaded. */
  get resolution() {
    return this.#parts.find(({ recording }) => recording.peaks)?.recording.peaks ?? null;
  }

  /** The minimum and maximum of each column, alternating, from the peaks. Columns without audio are NaN. */
  outline(from, to, columns) {
    const outline = new Float32Array(2 * columns).fill(NaN);
    const step = (to - from) / columns;
    for (const { recording, start } of this.#partsIn(from, to)) {
      if (!recording.peaks) continue;
      const { data, perSecond } = recording.peaks;
      for (let column = 0; column < columns; column += 1) {
        const time = from - start + column * step;
        const first = Math.max(Math.floor(time * perSecond), 0);
        const end = Math.min(Math.ceil((time + step) * perSecond), data.length / 2);
        if (first >= end) continue;
        let [low, high] = [0, 0];
        for (let index = first; index < end; index += 1) {
          low = Math.min(low, data[2 * index]);
          high = Math.max(high, data[2 * index + 1]);
        }
        outline.set([low / 128, high / 128], 2 * column);
      }
    }
    return outline;
  }

  /** Like `outline`, but from the samples, for views that are finer than the peaks. */
  envelope(from, to, columns) {
    return this.#analyse("envelope", from, to, { columns });
  }

  /** @returns {Promise<ImageData>} */
  spectrogram(from, to, { width, height, maxFrequency }) {
    return this.#analyse("spectrogram", from, to, { width, height, maxFrequency });
  }

  /** @returns {Promise<Blob>} a sound file that plays across the cuts without a gap */
  excerpt(from, to) {
    return this.#analyse("excerpt", from, to);
  }

  async #analyse(operation, from, to, options = {}) {
    const parts = this.#partsIn(from, to);
    const recordings = await Promise.all(
      parts.map(async ({ recording }) => ({ url: recording.url, blob: await recording.loadAudio() })),
    );
    return runInWorker(operation, { recordings, from: from - parts[0].start, to: to - parts[0].start, ...options });
  }

  #partsIn(from, to) {
    return this.#parts.filter(({ recording, start }) => start < to && start + recording.duration > from);
  }
}
