// What the page knows, and which step it leads with. The types are those of the API.

import { isActive } from "../versions/verdict.js";

/**
 * @typedef {import("../frame/project-page.js").ProjectPage} Page
 * @typedef {{task: number, truth: string, before: string, after: string}} Example
 * @typedef {{term: string, count: number, before: number, after: number, heard_as: string | null}} Term
 * @typedef {{source: number, filename: string, stated: string, detected: string}} Mismatch
 * @typedef {{state: string, stage: string | null, progress: number, failure: string | null, gate: any, version: string,
 *   created_at: string, kind: "caption" | "train", place: number | null, waits_for_worker: boolean}} Job
 * @typedef {{outcome: "better" | "worse" | "unclear", words: number, errors_before: number,
 *   errors_after: number}} ErrorCounts
 * @typedef {ErrorCounts & {leaning?: "better" | "worse", only_these_recordings: boolean, base_had_glossary: boolean,
 *   leaked_clips: number, fixed_words: number, spoiled_words: number, terms: Term[], improved: Example[],
 *   worsened: Example[], runaways_before: number, runaways_after: number, without_runaways?: ErrorCounts,
 *   runaways: (Example & {model: "base" | "trained" | "both"})[]}} Result
 * @typedef {{id: number, job: Job, base_model: string, train_seconds: number, test_seconds: number,
 *   estimated_seconds: number, remaining_seconds: number | null, waiting_seconds: number | null, model: string | null,
 *   megabytes: number | null, removed: "deleted" | "erased" | null, long_clips: number,
 *   result: Result | null}} Training
 * @typedef {{obstacle: string | null, install_command: string | null, base_model: string, clips: number,
 *   seconds: number, min_clips: number, estimated_seconds: number}} Plan
 * @typedef {{id: number, job: Job, filename: string, name: string, model: string, language: string | null,
 *   detected_language: string | null, cues: number | null, group: string | null, licence: string | null,
 *   consent: string | null, warnings: string[], places: import("../player/places.js").Place[], track: number | null,
 *   tracks: Track[], keeps_recording: boolean, source: number | null,
 *   tasks: {all: number, settled: number} | null, all_chunks: boolean, lacks_corrections: boolean,
 *   cutFailure?: string}} CaptionFile the page adds `cutFailure` if the file's source has failed
 * @typedef {{index: number, title: string | null, language: string | null, speech_seconds: number}} Track
 * @typedef {"suggestions" | "training" | "captions"} StepName
 */

/**
 * @typedef {object} State
 * @property {{name: string, url: string} | null} model the one that writes suggestions
 * @property {{name: string, run?: any}} standing of its runs
 * @property {number} predictions
 * @property {{language: string, recordings: number}[]} detected the languages of recordings that state none
 * @property {Mismatch[]} mismatches
 * @property {{models: import("../model/local-models.js").LocalModel[], install_command: string | null}} local
 * @property {{open: number, settled: number}} tasks
 * @property {{duration: number, recordings_without_language: number}} recordings
 * @property {Plan | null} plan null until it has loaded
 * @property {Training[]} trainings newest first
 * @property {CaptionFile[]} captions oldest first
 */

/**
 * Reloads the page's data after an action, and leads with a step: by default, the one that is due.
 *
 * @typedef {(step?: StepName) => Promise<void>} Refresh
 */

/** With less corrected speech, the page advises to correct more before training. */
export const ADVISED_SECONDS = 20 * 60;

/**
 * @param {State} state
 * @returns {StepName}
 */
export function dueStep({ model, standing, tasks, plan, trainings: [latest], captions }) {
  if (latest && isActive(latest.job)) return "training";
  // Both are jobs, so their IDs tell which came last. Another model's captions must not hide a training's result.
  const isLater = (/** @type {CaptionFile} */ file) =>
    (latest?.model ? file.model === latest.model : file.id > (latest?.id ?? 0));
  if (captions.some((file) => isActive(file.job) || isLater(file))) return "captions";
  if (latest) return latest.model === model?.name ? "captions" : "training";
  if (standing.name === "failed") return "suggestions";
  const hasEnough = plan?.obstacle === null && plan.seconds >= ADVISED_SECONDS;
  return hasEnough || (tasks.open === 0 && tasks.settled > 0) ? "training" : "suggestions";
}

/** @param {CaptionFile} file */
export function hasCaptions({ job, cues, tasks }) {
  return job.state === "done" && (cues !== 0 || Boolean(tasks?.settled));
}

/**
 * Whether the file's recording is on its way to becoming tasks.
 *
 * @param {CaptionFile} file
 */
export function isBeingCut({ source, tasks, cutFailure }) {
  return source !== null && tasks === null && !cutFailure;
}

/**
 * Returns a file's places to check, or none if it has no words or all of its tasks are corrected.
 *
 * @param {CaptionFile} file
 */
export function openPlaces(file) {
  const { places, tasks } = file;
  return !hasCaptions(file) || (tasks?.all && tasks.settled >= tasks.all) ? [] : places;
}

/** @param {Training[]} trainings */
export function isTraining(trainings) {
  return trainings.some(({ job }) => isActive(job));
}

/**
 * Returns the kind of each run and job that is queued or running.
 *
 * @param {State} state
 * @returns {import("../jobs/waiting.js").Work[]}
 */
export function unfinishedWork({ standing: { run }, trainings, captions }) {
  /** @type {import("../jobs/waiting.js").Work[]} */
  const kinds = [...trainings, ...captions].filter(({ job }) => isActive(job)).map(({ job }) => job.kind);
  if (captions.some(isBeingCut)) kinds.push("chunk");
  return run && isActive(run) ? ["suggestions", ...kinds] : kinds;
}
