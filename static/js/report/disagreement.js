// The way on from low agreement. It is measured on people's answers, so no decision on a label removes the finding.

import { element, flexRow, stack } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";

/** As many as one request lists. */
const MAX_TASKS = 500;

/**
 * Says which of the tasks with differing answers an expert has decided, and what is left to do.
 *
 * @param {any} page
 * @param {any} version
 */
export async function disagreementAdvice({ api, path, project }, version) {
  // Listing a task counts as seeing its label, so those that were answered after the version are left out.
  const before = new Date(Date.parse(version.created_at) + 1000).toISOString();
  const query = new URLSearchParams({ state: "settled", max_agreement: "99", sort: "agreement", before });
  const { tasks, next } = await api.get(`${path}/task-search?${query}&limit=${MAX_TASKS}`);
  /** @type {(isDecided: boolean) => number[]} */
  const ids = (isDecided) =>
    tasks
      .filter((/** @type {any} */ task) => (task.consensus?.method === "adjudicated") === isDecided)
      .map((/** @type {any} */ task) => task.id);
  const [decided, undecided] = [ids(true), ids(false)];
  const isAllDecided = decided.length > 0 && undecided.length === 0 && next === null;
  /** @type {(page: string, text: string, hash?: string) => HTMLElement | false} */
  const link = (page, text, hash = "") => mayOpen(project, page) && element("a", { href: pageURL(project, page) + hash }, text);
  const more = stack(
    element("p", {}, t("disagreement.stays")),
    next !== null && element("p", { class: "muted" }, t("disagreement.first", { number: MAX_TASKS })),
    decided.length > 0 && element("p", {}, t("disagreement.decided", { count: decided.length })),
    element("p", {}, t(isAllDecided ? "disagreement.all-decided" : "disagreement.decide")),
    flexRow(link("quality", t("report.see.labels.workers")), link("quality", t("disagreement.spot-check"), "#spot-checks")),
  );
  const href = `${pageURL(project, "tasks", { tasks: undecided.join(",") })}#review`;
  const text = t("disagreement.review", { count: undecided.length });
  return { main: undecided.length > 0 && element("a", { class: "button small", href }, text), more };
}
