// Shows the results of data quality checks. A report checks a whole dataset version. A gate checks an export before it
// is written, and stops it on a failure unless the user gives a reason to go on.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { waitingState } from "../jobs/waiting.js";
import {
  MIN_EXAMPLES, areRecordingsUncompared, describeCheck, isAlarm, isLeakageChecked, problemName, verdictsOf,
} from "../report/checks.js";
import { verdict } from "../ui/status.js";

/** @param {Record<string, any>[]} jobs a version's; returns that of its latest finished report */
export function reportJobOf(jobs) {
  return jobs.find((job) => job.kind === "measure" && job.verdict);
}

/** @param {string} name `pass`, `warn`, `fail`, `skipped`, `small`, `unchecked`, `unmeasured` or `outdated` */
export function checkVerdict(name) {
  return verdict(lookOf(name), t(`check-verdict.${name}`));
}

/** @type {(name: string, job?: Record<string, any> | null) => HTMLElement} a version's verdict beside one of its exports */
export function exportVerdict(name, job) {
  const count = job?.gate?.accepted?.length ?? 0;
  return count > 0 && name !== "fail" ? verdict("warn", t("exports.accepted", { count })) : checkVerdict(name);
}

/** @type {(name: string) => "pass" | "warn" | "fail" | "skipped"} the mark of a verdict */
export function lookOf(name) {
  if (name === "unchecked") return "warn";
  return ["pass", "warn", "fail"].includes(name) ? name : "skipped";
}

/**
 * The verdict of an export's gate. It never shows a pass if the version has a flaw that the gate did not cover.
 *
 * @param {string} [versionVerdict]
 */
export function gateVerdict(gate, versionVerdict) {
  if (!gate || gate.verdict === "not checked") return checkVerdict("unmeasured");
  if (gate.verdict === "fail") return verdict("fail", t(gate.reason ? "gate.accepted" : "gate.stopped"));
  if (versionVerdict === "fail") return verdict("warn", t("gate.version-flawed"));
  if (gate.verdict !== "warn" && gate.checks && !isLeakageChecked(verdictsOf(gate.checks))) {
    return checkVerdict("unchecked");
  }
  return gate.verdict === "pass" ? verdict("pass", t("gate.passed")) : checkVerdict(gate.verdict);
}

/**
 * The verdict of a version's report, or "fail" if the gate of one of its exports saw a check fail.
 *
 * @param {Record<string, any>[]} jobs the version's
 * @param {Record<string, any>} [version] tells whether it is too small to pass
 */
export function verdictOfVersion(jobs, version) {
  const report = reportJobOf(jobs);
  // A later report passes the problems that were accepted meanwhile.
  const isAccepted = (job, check) => report?.id > job.id && report.checks?.[check.id] === "pass";
  if (jobs.some((job) => job.gate?.checks.some((check) => check.verdict === "fail" && !isAccepted(job, check)))) return "fail";
  return report ? verdictOfReport(report, version) : "unmeasured";
}

/**
 * The version's verdict, as far as it holds for an export that chose rows by their labels or wrote no labels.
 *
 * @param {Record<string, any>[]} jobs the version's
 * @param {Record<string, any> | undefined} version
 * @param {Record<string, any> | null | undefined} job the export's
 * @param {number | null} rows how many it wrote, if that is known
 */
export function verdictOfExport(jobs, version, job, rows) {
  const whole = verdictOfVersion(jobs, version);
  if (job?.state !== "done" || !job.gate || !(job.options?.keep || job.gate.omitted)) return whole;
  if (whole === "pass") {
    if (!isLeakageChecked(verdictsOf(job.gate.checks))) return "unchecked";
    return rows !== null && rows < MIN_EXAMPLES ? "small" : "pass";
  }
  // A label that is not written cannot leak.
  const report = reportJobOf(jobs);
  const verdicts = [report?.checks ?? {}, ...jobs.map((each) => verdictsOf(each.gate?.checks ?? []))];
  const failed = verdicts.flatMap((each) => Object.keys(each).filter((id) => each[id] === "fail"));
  if (whole !== "fail" || failed.length === 0 || failed.some((id) => !job.gate.omitted?.includes(id))) return whole;
  return report ? "warn" : "unmeasured";
}

/** The verdict of a finished report's job. It passes only if leakage was checked, on enough examples. */
export function verdictOfReport({ verdict: name, checks, summary }, version) {
  if (name === "fail") return name;
  // An older release did not record which checks ran.
  if (!checks) return name === "pass" ? "unmeasured" : name;
  // An older release did not tell defects from observations.
  const defects = summary?.defects ?? (Object.values(checks).some(isAlarm) ? "warn" : "pass");
  if (defects !== "pass") return defects;
  if (!isLeakageChecked(checks) || areRecordingsUncompared(checks, summary?.has_recordings)) return "unchecked";
  return version && version.examples - version.erased < MIN_EXAMPLES ? "small" : "pass";
}

/**
 * Lists a gate's failures or, if it has none, what it warns of or skipped. Returns null if it has neither.
 *
 * @param {string} [reportURL] the version's report, which has the tasks and the repairs
 */
export function gateFindings({ failures, checks }, reportURL) {
  const verdicts = verdictsOf(checks);
  const isNotable = (check) => check.verdict === "warn" || check.verdict === "skipped";
  const ids = failures.length > 0 ? failures.map(({ check }) => check) : checks.filter(isNotable).map(({ id }) => id);
  const finding = (id) => {
    if (verdicts[id] === "skipped") return element("li", {}, t("gate.one-split"));
    const meaning = id in verdicts ? describeCheck(id, "meaning") : t("gate.not-run");
    const name = id in verdicts ? problemName(id) : describeCheck(id, "name");
    return element("li", {}, element("strong", {}, name), ": ", meaning);
  };
  const text = t(failures.length > 0 ? "gate.repair" : "gate.read");
  const link = reportURL && element("li", {}, element("a", { href: reportURL }, text));
  return ids.length > 0 ? element("ul", { class: "findings" }, ids.map(finding), link) : null;
}

export function isActive(job) {
  return job.state === "queued" || job.state === "running";
}

/** Whether the gate failed an export's job, with no `reason` to override it. */
export function isStopped(job) {
  return job.state === "failed" && job.gate?.verdict === "fail" && !job.gate.reason;
}

/**
 * The checks that stopped an export, although the version's report does not fail them. Texts are compared without the
 * passages that many rows share, so a part of a version can have near duplicates that the whole version has not.
 *
 * @param {Record<string, any>[]} jobs the version's
 * @param {Record<string, any> | undefined} job the export's
 * @returns {{check: string, examples: string[]}[]} empty until the version has a report
 */
export function unreportedFailures(jobs, job) {
  const verdicts = reportJobOf(jobs)?.checks;
  if (!job || !isStopped(job) || !verdicts) return [];
  return job.gate.failures.filter(({ check }) => verdicts[check] !== "fail");
}

/** How a job stands that has no verdict. */
export function jobState(job) {
  const text = job.state === "queued" ? waitingState(job) : t(`job-state.${job.state}`);
  return job.state === "failed" ? verdict("fail", text) : element("span", { class: "muted" }, text);
}

export function failureMessage(text) {
  return element("p", { class: "error", role: "alert" }, text ?? t("jobs.failed"));
}
