// Acts on any number of tasks with one request, and reports the result in a toast with Undo.

import { t } from "../i18n/messages.js";
import { showToast } from "../ui/toast.js";

const POLL_INTERVAL_MS = 1_000;

/**
 * @typedef {object} ActionRequest
 * @property {"discard" | "label" | "more_votes" | "serve_again" | "replace_spelling" | "reopen"} action
 * @property {number[]} [tasks]
 * @property {object} [filter] instead of `tasks`
 * @property {string} [label]
 * @property {{find: string, replacement: string, match_case: boolean}} [spelling]
 * @property {number} [votes]
 * @property {string} [note]
 */

/**
 * @typedef {object} TaskAction an item of `GET /projects/:project/task-actions`
 * @property {number} id
 * @property {ActionRequest["action"]} action
 * @property {"applying" | "applied" | "undoing" | "undone"} state
 * @property {string} expert
 * @property {string} created_at
 * @property {number} changed
 * @property {number} awaiting_expert
 * @property {number} second_look
 * @property {number} pending
 * @property {number} undone
 * @property {{reason: string, count: number, tasks: number[]}[]} unchanged
 */

/** @typedef {{api: any, path: string, refreshCounts: () => Promise<void>}} Page */

/** The action that the toast is about. One that was followed before stops writing to it. */
let followed = {};

/**
 * Sends an action. A large one goes on after this has returned, and the toast shows its progress.
 *
 * @param {Page} page
 * @param {ActionRequest} request
 * @param {(action: TaskAction) => void} onChange is called when the action has finished, and when its undo has
 * @returns {Promise<TaskAction>} rejects if the server refuses the request
 */
export async function actOnTasks(page, request, onChange) {
  const action = await page.api.post(`${page.path}/task-actions`, request);
  follow(page, action, onChange);
  return action;
}

/**
 * @param {Page} page
 * @param {TaskAction} action
 * @param {(action: TaskAction) => void} onChange
 */
export async function undoAction(page, { id }, onChange) {
  follow(page, await page.api.delete(`${page.path}/task-actions/${id}`), onChange);
}

/**
 * What an action has done, as sentences.
 *
 * @param {TaskAction} action
 * @returns {string[]}
 */
export function describeResult({ action, state, changed, awaiting_expert: awaiting, second_look: own, ...counts }) {
  if (state === "applying") return [t("tasks.action.applying", { count: counts.pending })];
  if (state === "undoing") return [t("tasks.action.undoing", { count: changed })];
  if (state === "undone") return [t("tasks.action.undone", { count: counts.undone })];
  if (changed === 0 && counts.unchanged.length === 0) return [t("tasks.action.nothing")];
  const parts = { [`done.${dashed(action)}`]: changed - awaiting - own, awaiting, "second-look": own };
  return Object.entries(parts).flatMap(([key, count]) => (count > 0 ? t(`tasks.action.${key}`, { count }) : []));
}

/** @param {{reason: string, count: number}} unchanged */
export function describeUnchanged({ reason, count }) {
  return t("tasks.action.unchanged", { count, reason: t(`tasks.action.reason.${dashed(reason)}`) });
}

/** @param {TaskAction} action */
export function canUndo({ state, changed, unchanged }) {
  if (state === "undone") return unchanged.some(({ reason }) => reason === "changed_since");
  return state === "applying" || (state === "applied" && changed > 0);
}

/**
 * @param {Page} page
 * @param {TaskAction} action
 * @param {(action: TaskAction) => void} onChange
 */
async function follow(page, action, onChange) {
  const token = (followed = {});
  report(page, action, onChange);
  while (action.state === "applying" || action.state === "undoing") {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    try {
      action = await page.api.get(`${page.path}/task-actions/${action.id}`);
    } catch (/** @type {any} */ error) {
      if (!error.isTemporary) return showToast(error.message);
    }
    if (followed !== token) return;
    report(page, action, onChange);
  }
  onChange(action);
  page.refreshCounts();
}

/**
 * @param {Page} page
 * @param {TaskAction} action
 * @param {(action: TaskAction) => void} onChange
 */
function report(page, action, onChange) {
  const isReported = (/** @type {{reason: string}} */ { reason }) =>
    action.state === "applied" || (action.state === "undone" && reason === "changed_since");
  const text = [...describeResult(action), ...action.unchanged.filter(isReported).map(describeUnchanged)].join(" ");
  showToast(text, { undo: canUndo(action) ? () => undoAction(page, action, onChange) : undefined });
}

/** @param {string} name */
function dashed(name) {
  return name.replaceAll("_", "-");
}
