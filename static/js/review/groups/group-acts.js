// Sends a reviewer's actions on a group, says what they did, and undoes them.

import { answerText } from "../../answers/shapes.js";
import { t } from "../../i18n/messages.js";

/** @typedef {import("../../frame/project-page.js").ProjectPage} Page */

/**
 * Sends actions one after another, as a single step: if one is refused, those before it are undone. The first names the
 * revision on display, so the server refuses it if somebody else has changed the group since.
 *
 * @param {Page} page
 * @param {{id: number, revision: number}} group
 * @param {object[]} requests
 * @returns {Promise<{group: any, outcome: import("../inbox.js").Outcome}>}
 */
export async function applyActs(page, group, requests) {
  /** @type {any[]} the latest first */
  const acts = [];
  const undo = async () => {
    while (acts.length > 0) await undoAct(page, acts[0]).then(() => acts.shift());
    return t("groups.undone", { group: String(group.id) });
  };
  try {
    for (const request of requests) {
      const result = await page.api.post(`${page.path}/groups/${group.id}/acts`, { revision: group.revision, ...request });
      acts.unshift(result.act);
      group = result.group;
    }
  } catch (error) {
    // The refusal is what matters. An action that could not be undone is in the history.
    await undo().catch(() => {});
    throw error;
  }
  return { group, outcome: { text: describeAct(page.project, acts[0]), undo } };
}

/** @type {(project: any, act: any) => string} for an item of `GET /projects/:project/group-acts` */
export function describeAct(project, { action, group, tasks, label }) {
  const values = { group: String(group), count: tasks };
  // The label is hidden until a second reviewer agrees, and empty once its data is erased.
  if (action !== "settle" || !label) return t(`groups.did.${action}`, values);
  return t("groups.did.settle-as", { ...values, label: answerText(project, label) });
}

/** @type {(page: Page, act: {id: number}) => Promise<unknown>} */
export function undoAct({ api, path }, { id }) {
  return api.delete(`${path}/group-acts/${id}`);
}
