// Shows the results of data quality checks. A report checks a whole dataset version. A gate checks an export before it
// is written, and stops it on a failure unless the user gives a reason to go on.

import { element } from "../dom.js";

const VERDICTS = {
  pass: { text: "passed", tone: "good" },
  warn: { text: "warnings", tone: "warn" },
  fail: { text: "serious flaw", tone: "bad" },
  skipped: { text: "no check applies" },
};

/** A badge for the verdict of a report or a gate. Any other text is shown as it is. */
export function verdictBadge(verdict) {
  const { text, tone } = VERDICTS[verdict] ?? { text: verdict };
  return tonedBadge(text, tone);
}

/** A badge for an export's gate. It is never green if the version has a flaw that the gate did not cover. */
export function gateBadge(gate, versionVerdict) {
  if (!gate) return verdictBadge("not checked");
  if (gate.verdict === "fail") return tonedBadge(gate.reason ? "flaw accepted" : "stopped", "bad");
  if (gate.verdict === "pass" && versionVerdict === "fail") return tonedBadge("gate passed, version flawed", "warn");
  return verdictBadge(gate.verdict);
}

/** The verdict of a version's report, or "fail" if the gate of one of its exports saw a check fail. */
export function verdictOfVersion(jobs) {
  if (jobs.some((job) => job.gate?.checks.some((check) => check.verdict === "fail"))) return "fail";
  return jobs.find((job) => job.kind === "measure" && job.verdict)?.verdict ?? "not measured";
}

/** Lists a gate's failures or, if it has none, its warnings. Returns null if it has neither. */
export function gateFindings({ failures, checks }) {
  const finding = (id, summary, examples = []) =>
    element(
      "li",
      {},
      element("code", {}, id),
      `: ${summary}.`,
      examples.length > 0 && element("p", { class: "muted" }, `For example ${examples.join(", ")}`),
    );
  const items =
    failures.length > 0
      ? failures.map((failure) => finding(failure.check, failure.summary, failure.examples))
      : checks.filter((check) => check.verdict === "warn").map((check) => finding(check.id, check.summary));
  return items.length > 0 ? element("ul", { class: "facts small" }, items) : null;
}

function tonedBadge(text, tone = "") {
  return element("span", { class: `badge ${tone}` }, text);
}
