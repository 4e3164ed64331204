import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { describeCheck, hasTrait, isDefect, observationBeside, problemsOf } from "../report/checks.js";
import { showVerdict } from "../report/headline.js";
import { headingOf, splitWord } from "../report/problem-text.js";
import { briefLine } from "../report/problem-view.js";
import { reportBody } from "../report/report-view.js";
import { busyButton } from "../ui/row-action.js";
import { shownPath } from "./file-names.js";
import { describeChanges, hasChanges, openProjectDialog, resultURL } from "./outcomes.js";
import { showCheckVerdict } from "./verdict.js";

/**
 * @typedef {import("../report/checks.js").Problem} Problem
 * @typedef {import("./outcomes.js").Context & {run: (settings: object) => Promise<void>,
 *   follow: (check: any) => Promise<void>}} Context `follow` shows a check that has started to run
 */

/** The problems of uploaded files, with their actions. One counts as solved only if the cleaned files do not have it. */
export class FileReport {
  #context;
  #check;
  #report;
  #findings;
  /** @type {Problem[] | undefined} those of the cleaned files, once the user has asked for cleaning */
  #remaining;
  /** @type {Problem[]} those that the cleaned files no longer have */
  #solved = [];

  /**
   * @param {Context} context
   * @param {any} check
   * @param {import("../report/checks.js").Report} report
   * @param {import("../report/checks.js").Findings} findings
   */
  constructor(context, check, report, findings) {
    this.#context = context;
    this.#check = check;
    this.#findings = findings;
    this.#report = report;
    if (!check.outcome.remaining) return;
    const before = problemsOf(report);
    /** @type {Problem[]} */
    const remaining = [...check.outcome.remaining];
    // The cleaned files are not compared with a baseline, so its changes stay.
    remaining.push(...before.filter(({ id }) => id.startsWith("changes.")));
    this.#remaining = remaining.sort(bySeverity);
    const problems = before.flatMap((problem) => {
      const left = remaining.find((other) => isSame(problem, other));
      // If only an observation is left, it is the one that stood beside the defect.
      const observation = left && !isDefect(left) && observationBeside(problem);
      // A problem is as serious as what is left of it.
      if (left && !observation) return [{ ...problem, severity: left.severity }];
      this.#solved.push(problem);
      return observation ? [problem, observation] : [problem];
    });
    this.#report = { ...report, problems: problems.sort(bySeverity) };
  }

  /** @param {HTMLElement} heading */
  showVerdict(heading) {
    if (this.#remaining) showVerdict(heading, { ...this.#report, problems: this.#remaining }, "cleaned");
    else showCheckVerdict(heading, this.#report);
  }

  body() {
    const { outcome } = this.#check;
    const body = reportBody(this.#report, this.#findings, {
      ...decisionsOf(this.#context, this.#check, this.#report),
      remark: hasChanges(outcome.cleaned) ? t("check.cleaned.copy") : undefined,
      repaired: this.#repaired(),
      locate: locateRow,
      actions: (problem, check, rows) => ({
        main: this.#action(problem, check, rows),
        status: this.#leftover(problem),
        more: problem.checks.filter((id) => this.#findings.checks[id]).map((id) =>
          element("p", {}, this.#link(`rows/${id}.csv`, t("check.flagged-rows", { name: describeCheck(id, "name") })))),
      }),
    });
    return [body, element("p", {}, this.#link("report.json", t("report.save-json")))];
  }

  /** @type {(file: string, text: string) => HTMLElement} */
  #link(file, text) {
    return element("a", { href: resultURL(this.#context, file), download: true }, text);
  }

  /** @type {(text: string, changes: object, look?: string) => HTMLElement | false} */
  #runButton(text, changes, look = "") {
    const { settings, project } = this.#check;
    const run = () => this.#context.run({ ...settings, check_cleaned: true, ...changes });
    return project === null && busyButton(`button small ${look}`, text, run);
  }

  /**
   * @param {Problem} problem
   * @param {import("../report/checks.js").Check} check
   * @param {import("../report/checks.js").Rows} [rows]
   */
  #action(problem, check, rows) {
    const { outcome, settings, project } = this.#check;
    if (hasTrait(check, "doubts_labels")) {
      if (project !== null) return element("a", { class: "button small", href: pageURL({ id: project }, "progress") }, t("check.step.sent"));
      const send = () => openProjectDialog(this.#context, this.#check);
      return outcome.doubted_tasks > 0 && busyButton("button small", t("check.step.doubted"), send);
    }
    if (!outcome.cleaned) return false;
    const isAboutCopies = hasTrait(check, "finds_copies") || hasTrait(check, "finds_duplicates");
    const isRepairable = problem.repair !== undefined && problem.repair !== "leaves";
    const joins = this.#report.checks.some(({ id, traits }) => problem.checks.includes(id) && traits?.includes("repaired_by_joining"));
    if (isAboutCopies && isRepairable && (!settings.check_cleaned || (joins && !settings.join_similar))) {
      const losing = (/** @type {string[]} */ splits) => splits.find((split) => !settings.keep_test || split !== "test");
      const [place, ...others] = new Set((problem.lines ?? [problem]).map(({ splits }) => losing(splits)));
      const hasOnePlace = problem.splits.length > 1 && place && others.length === 0;
      const text = hasOnePlace ? t("check.step.remove-from", { place: splitWord(place) }) : t("check.step.copies");
      return this.#runButton(text, joins ? { join_similar: true } : {});
    }
    const respells = rows?.kinds.variant && outcome.cleaned.relabeled > 0;
    const needsDrop = check.traits?.includes("repaired_by_dropping");
    if ((respells || (isRepairable && !needsDrop)) && !settings.check_cleaned) return this.#runButton(t("check.step.cleaned"), {});
    const drop = settings.drop ?? [];
    // Nobody should lose a row for the spelling of a value.
    if (!rows?.surplus || rows.kinds.variant) return false;
    // In each pair of splits, another check may have found the most copies.
    const leading = isAboutCopies && problem.lines ? problem.lines.map(({ checks }) => checks[0]) : [check.id];
    const ids = [...new Set(leading)].filter((id) => !drop.includes(id) && this.#findings.checks[id]?.surplus);
    if (ids.length === 0) return false;
    const count = this.#findings.checks[ids[0]]?.surplus ?? 0;
    const text = hasTrait(check, "finds_duplicates") || ids.length > 1 ? t("check.step.copies") : t("check.step.drop", { count });
    return this.#runButton(text, { drop: [...drop, ...ids] });
  }

  /** @param {Problem} problem */
  #leftover(problem) {
    const count = this.#remaining?.find((other) => isSame(problem, other))?.rows;
    return count && count !== problem.rows && !problem.defect ? element("p", {}, t("check.cleaned.left", { count })) : undefined;
  }

  #repaired() {
    const { settings, outcome } = this.#check;
    if (!settings.check_cleaned) return undefined;
    const undoAll = this.#runButton(t("common.undo"), { check_cleaned: false, drop: [] }, "quiet");
    const remaining = this.#remaining;
    if (!remaining) {
      const text = t(outcome.cleaned ? "check.cleaned.unchecked" : "check.cleaned.failed");
      return { lines: [briefLine("warn", text, undoAll)], solved: [], added: 0 };
    }
    const before = problemsOf(this.#report);
    const solved = this.#solved;
    const added = remaining.filter((problem) => isDefect(problem) && !before.some((other) => isSame(problem, other)));
    const describe = (/** @type {Problem} */ problem) => ({ problem: headingOf(problem, this.#report) });
    /** @type {string[]} */
    const drop = settings.drop ?? [];
    const undo = (/** @type {Problem} */ { checks }) =>
      drop.some((id) => checks.includes(id)) && this.#runButton(t("common.undo"), { drop: drop.filter((id) => !checks.includes(id)) }, "quiet");
    const lines = [
      briefLine("pass", describeChanges(outcome.cleaned), undoAll),
      ...solved.map((problem) => briefLine("pass", t("check.cleaned.solved", describe(problem)), undo(problem))),
      ...added.map((problem) => briefLine(problem.severity === "fail" ? "fail" : "warn", t("check.cleaned.added", describe(problem)))),
    ];
    return { lines, solved, added: added.length };
  }
}

/**
 * What has been accepted, and how to change that. Nothing is accepted under a reading that may be wrong.
 *
 * @param {Context} context
 * @param {any} check
 * @param {import("../report/checks.js").Report} report
 * @returns {import("../report/acceptance.js").Decisions}
 */
export function decisionsOf({ api, path, follow }, check, { doubts, subset, checks }) {
  const reasons = new Set(checks.flatMap(({ findings = [] }) => findings.map(({ reason }) => reason)));
  // The other decisions are about other subsets.
  const accepted = check.accepted.filter((/** @type {any} */ { reason }) => !subset || reasons.has(reason));
  if (check.project !== null) return { accepted };
  return {
    accepted,
    accept: doubts ? undefined : (draft) => api.post(`${path}/accepted-problems`, draft).then(follow),
    reopen: (id) => api.delete(`${path}/accepted-problems/${id}`).then(follow),
  };
}

/** @param {import("../report/checks.js").Example} example */
export function locateRow({ file, row }) {
  return file ? t("check.file-row", { file: shownPath(file), row: row + 1 }) : t("check.row", { row: row + 1 });
}

/** @type {(a: Problem, b: Problem) => number} */
function bySeverity(a, b) {
  const order = ["fail", "warn", "minor"];
  return order.indexOf(a.severity) - order.indexOf(b.severity);
}

/** @type {(a: Problem, b: Problem) => boolean} in a report of an earlier release, each pair of splits with copies is a problem */
function isSame(a, b) {
  const isByPair = a.id === "leakage.copies" && !a.lines && !b.lines;
  if (isByPair && `${[...a.splits].sort()}` !== `${[...b.splits].sort()}`) return false;
  return a.id === b.id || a.checks.includes(b.checks[0]);
}
