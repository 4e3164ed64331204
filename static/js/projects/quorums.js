// The two quorums that the pages offer by name, and the switch between them.

import { busyButton } from "../ui/row-action.js";

/** One answer settles a task. */
export const ALONE = "1/1";
/** Two matching answers of at most three settle a task. */
export const TEAM = "2/3";

/**
 * A button that changes the project's quorum and reloads the page. Tasks that are settled stay so.
 *
 * @param {import("../api.js").API} api
 * @param {{id: number}} project
 * @param {string} policy
 * @param {string} text
 * @returns {HTMLElement}
 */
export function quorumButton(api, project, policy, text) {
  return busyButton("button", text, async () => {
    await api.patch(`/projects/${project.id}`, { policy }, "*");
    location.reload();
  });
}
