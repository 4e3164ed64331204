// Whoever uses a team link waits until a manager approves them.

import { byId, element, renderIfChanged } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton, rowAction } from "../ui/row-action.js";

/**
 * @typedef {import("../api.js").API} API
 * @typedef {{project: number, project_name: string, user: number, name: string, created_at: string}} JoinRequest
 */

const POLL_INTERVAL_MS = 5000;

/** @type {(api: API, path?: string) => Promise<JoinRequest[]>} a project's, or else the user's own */
const load = async (api, path = "") => (await api.get(`${path}/join-requests`)).requests;

/** @type {(api: API, id: number) => Promise<string>} where to go after accepting an invitation to a project */
export async function joinedURL(api, id) {
  return (await load(api)).some(({ project }) => project === id) ? "/" : `/projects/${id}`;
}

/** @type {(api: API, reload: () => unknown) => Promise<void>} */
export async function showOwnJoinRequests(api, reload) {
  const requests = await load(api);
  renderIfChanged(byId("waiting"), requests, () =>
    requests.map(({ project_name: project }) => element("p", { class: "notice" }, t("join.waiting", { project }))));
  if (requests.length > 0) setTimeout(reload, POLL_INTERVAL_MS);
}

/** @type {(page: {api: API, path: string}, reload: () => unknown) => Promise<number>} how many people wait */
export async function showJoinRequests({ api, path }, reload) {
  /** @type {(user: number, approved: boolean) => Promise<unknown>} */
  const decide = (user, approved) => api.post(`${path}/join-requests/${user}`, { approved });
  const entry = (/** @type {JoinRequest} */ { user, name, created_at: time }) => {
    /** @type {(text: string, approved: boolean) => HTMLElement} */
    const button = (text, approved) =>
      rowAction(text, `${text}: ${name}`, () => decide(user, approved).finally(reload));
    const question = element("p", {}, t("join.asks", { name, time: formatDateTime(time) }));
    return element("div", { class: "notice" }, question, button(t("join.approve"), true), button(t("join.decline"), false));
  };
  // Only those who are listed, and nobody who has asked since.
  const approveAll = (/** @type {JoinRequest[]} */ requests) => {
    const approve = async () => {
      for (const { user } of requests) await decide(user, true);
    };
    return element("div", {}, busyButton("button small", t("join.approve-all"), () => approve().finally(reload)));
  };
  const waiting = await load(api, path);
  renderIfChanged(byId("join-requests"), waiting, (requests) => [
    requests.map(entry),
    requests.length > 1 && approveAll(requests),
  ]);
  return waiting.length;
}
