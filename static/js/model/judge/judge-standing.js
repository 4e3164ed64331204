// Whether the Model page is about a judge, and how far that judge's test is.

import { flexRow } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { busyButton } from "../../ui/row-action.js";
import { isActive } from "../../versions/verdict.js";
import { finishedTasks } from "../standing.js";
import { progressStep } from "../test-steps.js";
import { plannedSample, totalTasks } from "./sample-plan.js";
import { countedTasks, gradedQuestions, holdsChats } from "./subject.js";

/**
 * @typedef {object} JudgeStanding
 * @property {any} project
 * @property {any} model the connected one, or null
 * @property {any} figures null until a model has given verdicts
 * @property {any} sample
 * @property {import("../takeover.js").TaskCounts} counts
 * @property {any} classifier the built-in model, or null
 * @property {boolean} offersBuiltIn
 */

/**
 * Whether the page opens with the judge. Otherwise it opens with a model that learns or writes suggestions, or with the
 * choice of a model, and the judge's figures are folded.
 *
 * @param {JudgeStanding} standing
 */
export function judgeLeads({ project, model, figures, sample, counts, classifier, offersBuiltIn }) {
  if (classifier !== null || gradedQuestions(project).length === 0 || totalTasks(counts) === 0) return false;
  if (model === null ? figures === null : model.api !== "chat") return false;
  if (sample !== null || figures?.basis) return true;
  if (model !== null) return !project.dispatch.prefill;
  // Imported answers about chats are a judge's. Others may be suggestions, which do not displace the built-in model.
  return holdsChats(project.form) || (!project.dispatch.prefill && (!offersBuiltIn || plannedSample(counts) === null));
}

/** @type {(figures: any) => boolean} whether more labels of the present sample would still give no figure */
export function needsNewSample({ problem }) {
  return problem === "not_random" || problem === "too_many_lost";
}

/**
 * Returns the tasks that people are to label before there is a figure: the sample's, or all of a small project.
 *
 * @type {(standing: JudgeStanding) => import("../takeover.js").TaskCounts | null} null if the page has more to show
 */
export function awaitedTasks({ figures, sample, counts }) {
  if (figures === null) return sample ?? counts;
  if (figures.basis !== null || needsNewSample(figures)) return null;
  return sample?.is_complete === false ? sample : null;
}

/**
 * The headline while there is no figure.
 *
 * @param {JudgeStanding} standing
 * @param {import("../takeover.js").TaskCounts | null} awaited null if people have nothing to label yet
 * @param {import("../standing.js").Standing} runs
 */
export function waitingHeadline({ project, counts }, awaited, { name, run }) {
  const next = t("judge.waiting.next", { tasks: countedTasks(project.form, totalTasks(counts)) });
  if (name === "failed" || name === "cancelled") return [t(`model.standing.${name}`)];
  const missing = awaited ? awaited.open + awaited.contested : 0;
  if (missing > 0) return [t("judge.waiting", { count: missing }), next];
  return [t(run && isActive(run) ? "judge.grading" : "judge.no-verdicts")];
}

/**
 * The first step of the test.
 *
 * @param {JudgeStanding} standing
 * @param {any} run the latest one, if any
 * @param {(() => Promise<void>) | null} gradeAll null if no run can be started here
 */
export function gradingStep({ project, figures, counts }, run, gradeAll) {
  const isGrading = run !== undefined && isActive(run);
  const done = isGrading ? finishedTasks(run) : (figures?.judged ?? 0);
  const total = (isGrading ? run.tasks : figures?.tasks) ?? totalTasks(counts);
  const title = t(isGrading ? "judge.grading" : done < total ? "judge.step.grades" : "judge.step.graded");
  const mayGrade = gradeAll !== null && done < total;
  const remarks = [
    t("judge.step.progress", { done, tasks: countedTasks(project.form, total) }),
    isGrading && t("judge.step.leave"),
    mayGrade && t("judge.step.rest"),
  ];
  return [
    progressStep(title, { value: done, max: total || 1 }, remarks.filter(Boolean).join(" ")),
    mayGrade && flexRow(busyButton("button", t("judge.grade"), gradeAll)),
  ];
}
