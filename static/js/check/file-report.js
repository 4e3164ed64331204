// The problems of uploaded files. Each says what the download does about it, and holds the choices that concern it.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { describeCheck, hasAccepted, hasTrait, problemName } from "../report/checks.js";
import { reportBody } from "../report/report-view.js";
import { resultURL } from "./context.js";
import { offerToSend, projectProgress } from "./doubted-labels.js";
import { shownPath } from "./file-names.js";
import { planLine } from "./plan-text.js";

/**
 * @typedef {import("./context.js").Context} Context
 * @typedef {import("../report/checks.js").Problem} Problem
 * @typedef {object} Checked a data check with all that the page knows of it
 * @property {any} check
 * @property {import("../report/checks.js").Report} report
 * @property {import("../report/checks.js").Findings} findings
 * @property {import("./plan.js").Plan} plan
 * @property {import("./cleaning-options.js").CleaningOptions} options
 * @property {import("./doubted-labels.js").Tasks | null} tasks those of its project
 */

/** @type {(context: Context, checked: Checked) => unknown[]} */
export function fileReportBody(context, checked) {
  const { check, report, findings, plan, options } = checked;
  /** @type {(file: string, text: string) => HTMLElement} */
  const link = (file, text) => element("p", {}, element("a", { href: resultURL(context, file), download: true }, text));
  const body = reportBody(report, findings, {
    ...decisionsOf(context, check, report),
    remark: plan.hasChanges ? t("check.plan.hint") : undefined,
    locate: locateRow,
    actions(problem, _, rows) {
      const { view: choices, hasRemedy } = options.ofProblem(problem, rows);
      const people = peopleOf(context, checked, problem);
      const lists = problem.checks.filter((id) => findings.checks[id]);
      return {
        main: people?.main,
        status: [planLine(plan, problem, !hasRemedy && !people && check.project === null), people?.status],
        choices,
        isActedOn: Boolean(people?.main) || plan.effectsOn(problem).length > 0,
        more: lists.map((id) => link(`rows/${id}.csv`, t("check.flagged-rows", { name: describeCheck(id, "name") }))),
      };
    },
  });
  const lacksModel = report.settings.columns.label && report.checks.some(({ id, verdict }) => id === "labels.errors" && verdict === "skipped");
  return [body, lacksModel && element("p", { class: "hint" }, t("check.doubted.only-conflicts")), link("report.json", t("report.save-json"))];
}

/**
 * What people can do about a problem's labels. The first such problem has the controls, and the others refer to it.
 *
 * @type {(context: Context, checked: Checked, problem: Problem) => {main?: unknown, status: Node} | null}
 */
function peopleOf(context, { check, report, findings, plan, tasks }, problem) {
  const doubting = report.checks.filter((each) => hasTrait(each, "doubts_labels") && findings.checks[each.id] && !hasAccepted(each));
  const listed = doubting.map(({ id }) => plan.problems.find(({ checks }) => checks.includes(id))?.id ?? id);
  const [first, ...others] = new Set([...plan.problems.map(({ id }) => id).filter((id) => listed.includes(id)), ...listed]);
  if (check.outcome.doubted_tasks === 0 || problem.defect || !listed.includes(problem.id)) return null;
  if (problem.id !== first) return { status: element("p", {}, t("check.doubted.elsewhere", { name: problemName(first) })) };
  return check.project === null ? offerToSend(context, check, others.map(problemName)) : projectProgress(context, check, tasks);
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
