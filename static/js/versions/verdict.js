// Shows the results of data quality checks. A report checks a whole dataset version. A gate checks an export before it
// is written, and stops it on a failure unless the user gives a reason to go on.

import { element } from "../dom.js";
import { t, translateServerMessage } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";

/** @param {"pass" | "warn" | "fail" | "skipped" | "unmeasured" | "outdated"} name */
export function checkVerdict(name) {
  return verdict(["pass", "warn", "fail"].includes(name) ? name : "skipped", t(`check-verdict.${name}`));
}

/** The verdict of an export's gate. It never shows a pass if the version has a flaw that the gate did not cover. */
export function gateVerdict(gate, versionVerdict) {
  if (!gate || gate.verdict === "not checked") return checkVerdict("unmeasured");
  if (gate.verdict === "fail") return verdict("fail", t(gate.reason ? "gate.accepted" : "gate.stopped"));
  if (gate.verdict === "pass" && versionVerdict === "fail") return verdict("warn", t("gate.version-flawed"));
  return gate.verdict === "pass" ? verdict("pass", t("gate.passed")) : checkVerdict(gate.verdict);
}

/** The verdict of a version's report, or "fail" if the gate of one of its exports saw a check fail. */
export function verdictOfVersion(jobs) {
  if (jobs.some((job) => job.gate?.checks.some((check) => check.verdict === "fail"))) return "fail";
  return jobs.find((job) => job.kind === "measure" && job.verdict)?.verdict ?? "unmeasured";
}

/** Lists a gate's failures or, if it has none, what it warns of or skipped. Returns null if it has neither. */
export function gateFindings({ failures, checks }) {
  const finding = (id, summary, examples = []) =>
    element(
      "li",
      {},
      element("p", { lang: "en", dir: "auto" }, element("code", {}, id), `: ${summary}.`),
      examples.length > 0 && element("p", { class: "muted" }, t("gate.examples", { examples: examples.join(", ") })),
    );
  const isNotable = (check) => check.verdict === "warn" || check.verdict === "skipped";
  const items =
    failures.length > 0
      ? failures.map((failure) => finding(failure.check, failure.summary, failure.examples))
      : checks.filter(isNotable).map((check) => finding(check.id, check.summary));
  return items.length > 0 ? element("ul", { class: "findings" }, items) : null;
}

export function isActive(job) {
  return job.state === "queued" || job.state === "running";
}

/** How a job stands that has no verdict. */
export function jobState({ state }) {
  const text = t(`job-state.${state}`);
  return state === "failed" ? verdict("fail", text) : element("span", { class: "muted" }, text);
}

export function failureMessage(text) {
  return element("p", { class: "error", role: "alert" }, translateServerMessage(text ?? t("jobs.failed")));
}
