// What the download does about each problem. One counts as fixed only if the cleaned files do not have it.

import { hasAccepted, isDefect, observationsOf, problemsOf } from "../report/checks.js";

/**
 * @typedef {import("../report/checks.js").Problem} Problem
 * @typedef {{check: string, split: string, dropped: number, moved: number, respelled: number}} Effect
 * @typedef {{files: string[], rows: Record<string, number>, dropped: number, moved: number, relabeled?: number,
 *   corrected?: number, converted?: boolean, effects?: Effect[]}} Cleaned an earlier release has stored no effects
 */

export class Plan {
  #report;

  /**
   * @param {any} check one with an outcome
   * @param {import("../report/checks.js").Report} report
   */
  constructor({ outcome, corrected }, report) {
    this.#report = report;
    // Once people have corrected labels, the download has those too.
    const result = corrected?.cleaned || corrected?.not_cleaned ? corrected : outcome;
    /** @type {Cleaned | undefined} */
    this.cleaned = result.cleaned;
    /** @type {string | undefined} why there is no download */
    this.obstacle = result.not_cleaned;
    const problems = problemsOf(report);
    /** The defects of the uploaded files, and then the observations. */
    this.problems = [...problems.filter(isDefect), ...observationsOf(problems)];
    // The cleaned files are not compared with a baseline, so its changes stay.
    const changes = problems.filter(({ id }) => id.startsWith("changes."));
    /** @type {Problem[] | undefined} the problems of the download, if it was checked */
    this.remaining = result.remaining && [...result.remaining, ...changes].filter((problem) => !this.#isAccepted(problem));
  }

  get effects() {
    return this.cleaned?.effects ?? [];
  }

  /** The number of rows in the download. */
  get rowCount() {
    return Object.values(this.cleaned?.rows ?? {}).reduce((sum, rows) => sum + rows, 0);
  }

  get hasChanges() {
    const { dropped = 0, moved = 0, relabeled = 0, rows = {} } = this.cleaned ?? {};
    return dropped + moved + relabeled > 0 || Object.keys(rows).length > Math.max(1, this.#report.inputs.length);
  }

  /** The defects that only the download has, such as those of a new division into splits. */
  get added() {
    return this.remaining?.filter((left) => isDefect(left) && !this.problems.some((each) => isDefect(each) && isSame(each, left))) ?? [];
  }

  /** @param {Problem} problem */
  leftOf(problem) {
    const left = this.remaining?.filter((each) => isSame(problem, each));
    return left?.find(isDefect) ?? left?.[0];
  }

  /** @param {Problem} problem a defect is also fixed if no more than an observation is left of it */
  fixes(problem) {
    // A check that has passed is not listed among the problems of the download either.
    if (!this.problems.some(({ id }) => id === problem.id)) return this.effectsOn(problem).length > 0;
    const left = this.leftOf(problem);
    return this.remaining !== undefined && (!left || (isDefect(problem) && !isDefect(left)));
  }

  /** @param {Problem} problem one of the report, or the rows of a check that has passed */
  effectsOn(problem) {
    return this.effects.filter((effect) => {
      const owner = this.#problemOf(effect);
      return owner ? owner.id === problem.id && isDefect(owner) === isDefect(problem) : effect.check === problem.id;
    });
  }

  /** The changes that are too few for any problem. */
  get otherEffects() {
    return this.effects.filter((effect) => !this.#problemOf(effect));
  }

  /** @param {Effect} effect */
  #problemOf({ check, split }) {
    const isIn = (/** @type {{splits: string[]}} */ { splits }) => splits.length === 0 || splits.includes(split);
    return this.problems.find(({ checks, lines, subsets }) => checks.includes(check) && (subsets || !lines || lines.some(isIn)));
  }

  /** @param {Problem} left an acceptance names its splits, so it misses its problem in files that were divided anew */
  #isAccepted(left) {
    const check = this.#report.checks.find(({ id }) => id === left.checks[0]);
    return check !== undefined && hasAccepted(check) && !this.problems.some((problem) => isSame(problem, left));
  }
}

/** @type {(a: Problem, b: Problem) => boolean} */
function isSame(a, b) {
  return a.id === b.id || a.checks.includes(b.checks[0]);
}
