// Where the inbox's items come from. No request here returns an answer, or counts one as seen.

import { gistOf } from "../../fields/values.js";
import { t } from "../../i18n/messages.js";
import { excerpt } from "../../ui/said.js";

const PAGE_SIZE = 100;

/**
 * An item of `GET /projects/:project/inbox`. One that the address names has only `kind` and `id`.
 *
 * @typedef {object} Item
 * @property {string} kind "flag", "contested", "group" or "spot_check"
 * @property {number} id the flag's, the group's, or else the task's
 * @property {number} [task] the task's id; a group has that of its first task
 * @property {number} [number] the task's
 * @property {any} [chunk] the task's
 * @property {string} [filename]
 * @property {string} [reason] a flag's
 * @property {number} [tasks] a group's size
 */

/**
 * @typedef {object} Filter
 * @property {string} [kind]
 * @property {boolean} [isFinished] lists resolved flags or settled groups instead
 * @property {string} [question] narrows the contested tasks
 * @property {string} [annotator] likewise
 */

/** @typedef {{items: Item[], counts: Record<string, number>, next: string | null}} ItemPage */

/**
 * @param {import("../../frame/project-page.js").ProjectPage} page
 * @param {Filter} filter
 * @param {string | null} after the `next` of the page before
 * @returns {Promise<ItemPage>}
 */
export async function fetchItems({ api, path }, { kind, isFinished, question, annotator }, after) {
  /** @type {(list: string, query: object) => Promise<any>} */
  const get = (list, query) => {
    const given = Object.entries({ limit: PAGE_SIZE, ...query }).filter(([, value]) => value);
    return api.get(`${path}/${list}?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}`);
  };
  if (kind !== "flag" || !isFinished) return get("inbox", { kind, settled: isFinished, question, annotator, after });
  const [{ counts }, { flags, next }] = await Promise.all([
    get("inbox", { kind, limit: 1 }),
    get("flags", { state: "resolved", before: after }),
  ]);
  /** @type {Item[]} */
  const items = flags.map(flagItem);
  const { numbers } = items.length > 0 && (await api.get(`${path}/task-numbers?tasks=${items.map(({ task }) => task)}`));
  return { items: items.map((item) => ({ ...item, number: numbers[String(item.task)] })), counts, next };
}

/** @type {(flag: any) => Item} */
export function flagItem({ id, reason, task }) {
  return { kind: "flag", id, reason, task: task.id, chunk: task.chunk };
}

/** @type {(project: any, item: Item) => string} the start of its task's text, or its recording's name */
export function itemTitle({ form }, { chunk, filename }) {
  return excerpt(gistOf(form, chunk) || (chunk.a ?? "")) || filename || t("inbox.untitled");
}
