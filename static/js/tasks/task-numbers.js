// Pages call a task by its number in the project. Addresses and the API use its ID.

import { API } from "../api.js";
import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";

const MAX_BATCH = 200;

const api = new API();
/** @type {{ids: number[], loading: Promise<Record<string, number>>} | null} the request that is about to be sent */
let batch = null;

/**
 * A link to a task. If only its ID is known, its number follows, in one request for all links that are made together.
 *
 * @param {{id: number}} project
 * @param {{id: number, number?: number}} task
 * @returns {HTMLElement}
 */
export function numberedLink(project, { id, number }) {
  const link = element("a", { class: "nowrap", href: pageURL(project, "tasks", { task: id }) }, t("tasks.column.id"));
  const show = (/** @type {number | undefined} */ known) => known && (link.textContent = taskName({ number: known }));
  if (number) show(number);
  else loadNumber(project, id).then(show);
  return link;
}

/** @param {{number: number}} task */
export function taskName({ number }) {
  return t("tasks.task", { task: String(number) });
}

/** @type {(project: {id: number}, id: number) => Promise<number | undefined>} */
async function loadNumber(project, id) {
  if (batch === null || batch.ids.length === MAX_BATCH) {
    /** @type {number[]} */
    const ids = [];
    const send = async () => {
      batch = null;
      return (await api.get(`/projects/${project.id}/task-numbers?tasks=${ids.join(",")}`)).numbers;
    };
    // A link works without its number.
    batch = { ids, loading: Promise.resolve().then(send).catch(() => ({})) };
  }
  batch.ids.push(id);
  return (await batch.loading)[id];
}
