// What all parts of the Export page show, loaded together so that they agree.

import { nullOn } from "../api.js";

/**
 * @typedef {import("../frame/project-page.js").ProjectPage} ProjectPage
 * @typedef {Record<string, any>} Version as the API has it
 * @typedef {Record<string, any>} Job as the API has it
 *
 * @typedef {object} State
 * @property {number} requestedAt by `performance.now()`; what happened later may be missing
 * @property {Version[]} versions oldest first
 * @property {Version[]} snapshots the versions that trainings froze
 * @property {Job[]} jobs the latest job and the latest successful job of each report and export, newest first
 * @property {{version: string, name: string, bytes: number | null}[]} stored the exports whose files the server keeps
 * @property {any} options the project's export options
 * @property {{open: number, contested: number, settled: number}} tasks
 */

const RESOURCES = ["versions?include=snapshots", "version-jobs", "export-options", "counts"];

/** @type {Map<number, number | null>} the rows that each finished job has written, or null if its files are gone */
const writtenRows = new Map();

/** @type {(page: ProjectPage) => Promise<State>} */
export async function loadState({ api, path }) {
  const requestedAt = performance.now();
  const [frozen, { jobs }, options, { tasks }] = await Promise.all(RESOURCES.map((each) => api.get(`${path}/${each}`)));
  // After the jobs, so that each finished export has its size.
  const { exports: stored } = await api.get(`${path}/exports`);
  /** @type {Version[]} */
  const all = frozen.versions;
  const [versions, snapshots] = [all.filter((each) => !each.is_snapshot), all.filter((each) => each.is_snapshot)];
  return { requestedAt, versions, snapshots, jobs, stored, options, tasks };
}

/** @type {(state: State, version: string) => Job[]} */
export function jobsOf({ jobs }, version) {
  return jobs.filter((job) => job.version === version);
}

/** @type {(state: State, job: Job) => number | null | undefined} null until it is measured, undefined if its files are gone */
export function bytesOf({ stored }, job) {
  return stored.find(({ version, name }) => version === job.version && name === job.export_name)?.bytes;
}

/** @type {(state: State, job: Job) => boolean} an erasure deletes an export's files, but not the record of its job */
export function hasFiles(state, job) {
  return bytesOf(state, job) !== undefined;
}

/**
 * The rows of a finished export. Its format or options may have left out some of the version's.
 *
 * @type {(page: ProjectPage, state: State, job: Job | undefined) => Promise<number | null>}
 */
export async function rowsWritten({ api, path }, state, job) {
  if (job?.state !== "done" || !hasFiles(state, job)) return null;
  const manifest = `${path}/versions/${job.version}/exports/${job.export_name}`;
  const load = () => api.get(manifest).then((/** @type {any} */ { rows }) => rows, nullOn(404));
  if (!writtenRows.has(job.id)) writtenRows.set(job.id, await load());
  return writtenRows.get(job.id) ?? null;
}

/** @type {(page: ProjectPage) => boolean} whether the user may freeze, check and export */
export function mayExport({ may, project }) {
  return may("curate") && !project.archived_at;
}
