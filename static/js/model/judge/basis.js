// The sentences that say what a judge's figure rests on, and which tasks and labels it leaves out.

import { t } from "../../i18n/messages.js";
import { hasGroups } from "./headings.js";

/** @typedef {import("./summary.js").Summary} Summary */

/** @type {(summary: Summary) => string} */
export function basisText(summary) {
  const { project, subject, figures: { tasks, judged, basis }, counts: { discarded = 0 } } = summary;
  /** @type {any[]} */
  const repeated = project.form.questions.filter((/** @type {any} */ { each, retired }) => each && !retired);
  return [
    discarded > 0 && t("judge.basis.discarded", { count: discarded }),
    t(judged < tasks ? "judge.basis.graded-some" : "judge.basis.graded-all", { judged, tasks: subject.counted(tasks) }),
    ...(basis === "sample" ? sampleSentences(summary) : []),
    ...(basis === null ? [] : caveats(summary)),
    repeated.length > 0 && t(repeated.every(({ calls }) => calls) ? "judge.basis.each-call" : "judge.basis.each"),
  ].filter(Boolean).join(" ");
}

/** @param {Summary} summary */
function sampleSentences(summary) {
  const { subject, figures } = summary;
  const { labeled, groups, lost, begun, revised } = figures.sample;
  return [
    t("judge.basis.sample", { labeled }),
    !figures.uses_judge && t("judge.basis.people-only"),
    ...uncountedLabels(summary),
    hasGroups(figures) && t("judge.basis.groups", { groups }),
    begun > 0 && t("judge.basis.begun", { count: begun }),
    lost > begun && t("judge.basis.lost", { count: lost - begun }),
    revised > 0 && t("judge.basis.revised", { tasks: subject.counted(revised) }),
  ];
}

/**
 * Accounts for the project's other labels. After a fair test, one of the caveats does.
 *
 * @param {Summary} summary
 */
function uncountedLabels({ figures, sample, counts }) {
  if (figures.uses_newer_labels || sample === null) return [];
  const [outside, early] = [counts.settled - sample.settled, sample.settled - figures.sample.labeled];
  return [outside > 0 && t("judge.basis.outside", { count: outside }), early > 0 && t("judge.basis.early", { count: early })];
}

/** @param {Summary} summary */
function caveats({ subject, figures }) {
  return [
    subject.kind === "comparison" && t("judge.basis.ties"),
    figures.uses_newer_labels && t("judge.basis.fair"),
    figures.may_know_labels && t("judge.basis.may-know"),
  ];
}
