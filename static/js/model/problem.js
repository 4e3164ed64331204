// Says what is the matter with a model.

import { element } from "../dom.js";
import { formatDate } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { noticeBox } from "../ui/notice.js";

/** What happened and what to do. */
export function explainProblem({ code, message }) {
  const key = `model.problem.${code.replaceAll("_", "-")}`;
  return hasMessage(key) ? t(key) : message;
}

/** The HTTP status and the server's own words, or null if there are none. */
export function problemEvidence({ status, detail }) {
  const parts = [status !== null && `HTTP ${status}`, detail].filter(Boolean);
  return parts.length > 0 ? element("bdi", { class: "evidence" }, parts.join(": ")) : null;
}

/** Why a run has stopped, or why it is waiting and until when. */
export function problemNotice({ state, problem, retry_at: retryAt }) {
  const evidence = problemEvidence(problem);
  const retry = retryAt && t("model.retry-at", { time: formatDate(retryAt, { timeStyle: "medium" }) });
  return noticeBox(state === "failed" ? "bad" : "warn", null, [
    element("p", {}, element("b", {}, explainProblem(problem))),
    evidence && element("p", {}, evidence),
    // Each attempt changes the time, which is not worth an announcement.
    retry && element("p", { "aria-live": "off" }, retry),
  ]);
}
