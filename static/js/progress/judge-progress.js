// How far the test of a project's judge is, for the Overview.

import { mayOpen } from "../frame/project-nav.js";
import { judgeLeads } from "../model/judge/judge-standing.js";
import { gradedQuestions, holdsChats } from "../model/judge/subject.js";
import { isBuiltIn } from "../model/local-models.js";

/**
 * @typedef {object} JudgeProgress
 * @property {number} awaited the tasks of the random sample that have no label yet
 * @property {boolean} hasGradedRest whether the sample is complete, and the judge's verdicts stand in for the open tasks
 */

/** Measuring reads all tasks, so the figures are kept until the sample or the verdicts change. */
let measured = { key: "", figures: /** @type {any} */ (null) };

/**
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {import("../model/takeover.js").TaskCounts} counts
 * @returns {Promise<JudgeProgress | null>} null unless the Model page is about a judge that has verdicts
 */
export async function judgeProgress({ api, path, project }, counts) {
  if (!mayOpen(project, "model") || gradedQuestions(project).length === 0) return null;
  const [{ sample }, { model, predictions }] = await Promise.all([api.get(`${path}/sample`), api.get(`${path}/model`)]);
  if (sample === null && model === null && !holdsChats(project.form)) return null;
  const [{ models }, { classifier }] = await Promise.all([api.get(`${path}/task-search/choices`), api.get(`${path}/classifier`)]);
  const judge = models.find((/** @type {string} */ name) => !isBuiltIn(name));
  if (!judge || !judgeLeads({ project, model, figures: { basis: null }, sample, counts, classifier, offersBuiltIn: true })) return null;
  if (!sample?.is_complete || counts.open === 0) return { awaited: sample ? sample.open + sample.contested : 0, hasGradedRest: false };
  const key = JSON.stringify([judge, predictions, sample.tasks, sample.settled, counts.open + counts.contested + counts.settled]);
  if (key !== measured.key) {
    measured = { key, figures: await api.get(`${path}/model/figures?${new URLSearchParams({ model: judge })}`) };
  }
  return { awaited: 0, hasGradedRest: measured.figures.basis === "sample" && measured.figures.uses_judge };
}
