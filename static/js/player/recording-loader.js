import { Recording } from "./recording.js";

const MAX_PREFETCHED = 10;
const MAX_PREFETCHED_BYTES = 200_000_000;
/** Going back to a recent answer needs its recording again, also offline. */
const MAX_RECENT = 10;
const MAX_RECENT_BYTES = 50_000_000;

/** Holds the recordings of the next tasks and of the last ones, so that they play at once and offline. */
export class RecordingLoader {
  #api;
  #upcoming = [];
  #recent = [];

  constructor(api) {
    this.#api = api;
  }

  /** Downloads the tasks' recordings in order, and drops those of earlier calls that are no longer among them. */
  async prefetch(tasks) {
    const upcoming = tasks.filter((task) => task?.audio).slice(0, MAX_PREFETCHED).map((task) => this.#find(task));
    // The task about to be loaded has often just left the list, so its recording must outlive this call.
    const [previous] = this.#upcoming;
    if (previous && !upcoming.includes(previous) && !this.#recent.includes(previous)) this.#remember(previous);
    this.#upcoming = upcoming;
    for (const recording of upcoming) {
      if (this.#upcoming !== upcoming || totalSize(upcoming) > MAX_PREFETCHED_BYTES) return;
      // The player tries again when the task is shown, and reports the error then.
      await Promise.allSettled([recording.loadAudio(), recording.loadPeaks()]);
    }
  }

  /** @param {{audio: string, peaks: string, chunk: {duration: number}}} task */
  take(task) {
    const recording = this.#find(task);
    this.#remember(recording);
    return recording;
  }

  #find({ audio, peaks, chunk }) {
    const held = [...this.#upcoming, ...this.#recent].find((recording) => recording.url === audio);
    return held ?? new Recording(this.#api, { audio, peaks, duration: chunk.duration ?? 0 });
  }

  #remember(recording) {
    const older = this.#recent.filter((other) => other !== recording).slice(0, MAX_RECENT);
    while (totalSize(older) > MAX_RECENT_BYTES) older.pop();
    this.#recent = [recording, ...older];
  }
}

function totalSize(recordings) {
  return recordings.reduce((sum, recording) => sum + recording.size, 0);
}
