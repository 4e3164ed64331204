/**
 * A task with the addresses from which `Player` loads its recording. A leased task has them already.
 *
 * @type {(api: import("../api.js").API, task: any) => any}
 */
export function playable(api, task) {
  if (task.audio !== undefined && task.peaks !== undefined) return task;
  const url = (/** @type {string} */ file) => (task.chunk.text === null ? api.url(`/tasks/${task.id}/${file}`) : null);
  return { ...task, audio: url("audio"), peaks: url("peaks") };
}
