// What a model's runs add up to. Runs are always listed newest first.

import { isActive } from "../versions/verdict.js";
import { withoutVersion } from "./model-names.js";

/**
 * @typedef {object} Standing
 * @property {"none" | "untried" | "queued" | "running" | "waiting" | "failed" | "cancelled" | "partial" | "automatic" |
 *   "complete"} name `partial`: some tasks were left out; `automatic`: only new tasks have been sent
 * @property {object} [run] the run that this is about
 */

/** @returns {Standing} */
export function standingOf(model, runs) {
  if (model === null) return { name: "none" };
  // Runs take turns, so a queued one can be newer than the one that is running.
  const active = runs.find(({ state }) => state === "running") ?? runs.findLast(isActive);
  if (active) return { name: active.problem ? "waiting" : active.state, run: active };
  const own = runs.filter((run) => run.model === null || isBy(model, run));
  const [run] = own;
  if (!run) return { name: "untried" };
  if (run.state !== "done") return { name: run.state, run };
  const decisive = own.find((each) => each.state !== "done" || !(each.automatic || reachedItsMax(each)));
  if (decisive?.state === "done") return { name: "complete", run };
  return { name: own.every((each) => each.automatic && each.state === "done") ? "automatic" : "partial", run };
}

/** @param {Standing} standing whose run is unfinished if it is active, or waits to be continued */
export function isUnfinished({ run }) {
  return run !== undefined && run.state !== "done";
}

/** The number of a run's tasks that have an outcome. */
export function finishedTasks({ predicted, empty, failed }) {
  return predicted + empty + failed;
}

/** The request for a run that goes on where this one stopped, so that a trial stays a trial. */
export function continuation(run) {
  return run.max_tasks === null ? {} : { max_tasks: Math.max(1, run.max_tasks - finishedTasks(run)) };
}

function reachedItsMax(run) {
  return run.max_tasks !== null && run.tasks >= run.max_tasks;
}

/** Without a version in the settings, the model's server may have named one. New instructions add a number. */
function isBy({ name, version }, run) {
  const model = withoutVersion(run.model);
  return version === null ? model === name || model.startsWith(`${name}@`) : model === `${name}@${version}`;
}
