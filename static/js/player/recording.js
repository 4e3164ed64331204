import { runInWorker } from "./worker-client.js";

/** A chunk's audio and waveform. Each is downloaded once, when it is first needed, and again after a failure. */
export class Recording {
  url;
  /** In seconds. */
  duration;
  /** `{data, loudest, sampleRate, perSecond, pauses}`, or null until `loadPeaks` has finished. */
  peaks = null;
  /** The size of the downloaded audio in bytes. */
  size = 0;
  #api;
  #peaksURL;
  #downloads = new Map();

  /** @param {{audio: string, peaks: string, duration: number}} chunk */
  constructor(api, { audio, peaks, duration }) {
    this.#api = api;
    this.url = audio;
    this.#peaksURL = peaks;
    this.duration = duration;
  }

  async loadAudio() {
    const blob = await this.#download(this.url);
    this.size = blob.size;
    return blob;
  }

  async loadPeaks() {
    this.peaks ??= await runInWorker("peaks", { blob: await this.#download(this.#peaksURL) });
  }

  #download(url) {
    if (!this.#downloads.has(url)) {
      const download = this.#api.file(url).then((response) => response.blob());
      download.catch(() => this.#downloads.delete(url));
      this.#downloads.set(url, download);
    }
    return this.#downloads.get(url);
  }
}
