import { byId } from "../dom.js";

/**
 * Sends requests that may also change the project's settings, such as prefilling, and then reloads the settings and the
 * page's data. It does so after a refusal too, which usually means that the page was out of date.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {() => Promise<unknown>} send
 * @param {() => Promise<void>} reload
 */
export async function changeProject({ api, path, project }, send, reload) {
  try {
    await send();
  } finally {
    Object.assign(project, await api.get(path));
    await reload();
  }
  // The button that was pressed is gone, and the headline says what came of it.
  if (document.activeElement === document.body) byId("headline").focus();
}
