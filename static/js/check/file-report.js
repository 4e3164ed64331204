import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { describeCheck, hasTrait, problemsOf } from "../report/checks.js";
import { headingOf, splitWord } from "../report/problem-text.js";
import { briefLine } from "../report/problem-view.js";
import { reportBody, showVerdict } from "../report/report-view.js";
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
    // A problem is as serious as what is left of it.
    const problems = before.map((problem) =>
      ({ ...problem, severity: (remaining.find((other) => isSame(problem, other)) ?? problem).severity }));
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
      const place = problem.splits.find((split) => !settings.keep_test || split !== "test");
      const text = problem.splits.length > 1 && place ? t("check.step.remove-from", { place: splitWord(place) }) : t("check.step.copies");
      return this.#runButton(text, joins ? { join_similar: true } : {});
    }
    const respells = rows?.kinds.variant && outcome.cleaned.relabeled > 0;
    const needsDrop = check.traits?.includes("repaired_by_dropping");
    if ((respells || (isRepairable && !needsDrop)) && !settings.check_cleaned) return this.#runButton(t("check.step.cleaned"), {});
    const drop = settings.drop ?? [];
    // Nobody should lose a row for the spelling of a value.
    if (!rows?.surplus || rows.kinds.variant || drop.includes(check.id)) return false;
    const count = this.#findings.checks[check.id]?.surplus ?? 0;
    const text = hasTrait(check, "finds_duplicates") ? t("check.step.copies") : t("check.step.drop", { count });
    return this.#runButton(text, { drop: [...drop, check.id] });
  }

  /** @param {Problem} problem */
  #leftover(problem) {
    const count = this.#remaining?.find((other) => isSame(problem, other))?.rows;
    return count && count !== problem.rows ? element("p", {}, t("check.cleaned.left", { count })) : undefined;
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
    const solved = before.filter((problem) => !remaining.some((other) => isSame(problem, other)));
    const added = remaining.filter((problem) =>
      problem.severity !== "minor" && !before.some((other) => isSame(problem, other)));
    const describe = (/** @type {Problem} */ problem) => ({ problem: headingOf(problem, this.#report) });
    /** @type {string[]} */
    const drop = settings.drop ?? [];
    const undo = (/** @type {Problem} */ { checks: [id] }) =>
      drop.includes(id) && this.#runButton(t("common.undo"), { drop: drop.filter((other) => other !== id) }, "quiet");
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

/** @type {(a: Problem, b: Problem) => boolean} copies have a problem for each pair of splits, other checks only one */
function isSame(a, b) {
  if (a.id === "leakage.copies" && `${[...a.splits].sort()}` !== `${[...b.splits].sort()}`) return false;
  return a.id === b.id || a.checks.includes(b.checks[0]);
}
