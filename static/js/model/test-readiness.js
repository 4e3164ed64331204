// How far a model is from its test: the labels that it still needs, and its first training.

import { t } from "../i18n/messages.js";

/**
 * Returns the page's headline while the model cannot be tested yet, and otherwise null.
 *
 * @param {{sample: {open: number, contested: number, comes_first: boolean}, others_per_task: number}} sampleStatus
 * @param {{missing_labels: number, labels: number, is_training: boolean} | null} untrained the built-in model, if the
 *   test waits for its first training
 * @param {import("./takeover.js").TaskCounts} counts
 * @returns {string[] | null}
 */
export function readinessHeadline({ sample, others_per_task: othersPerTask }, untrained, counts) {
  const inSample = sample.open + sample.contested;
  const forTraining = untrained?.missing_labels ?? 0;
  const available = Math.max(counts.open + counts.contested - inSample, 0);
  if (forTraining > available) return [t("learning.too-few"), t("learning.too-few-next", { count: forTraining - available })];
  const min = inSample + forTraining;
  if (min === 0) return untrained?.is_training ? [t("learning.first", { count: untrained.labels }), t("budget.standing.missing-next")] : null;
  const mixedIn = sample.comes_first ? 0 : Math.min(othersPerTask * sample.open, counts.open - sample.open);
  if (mixedIn <= forTraining) return [t("budget.standing.missing", { count: min }), t("budget.standing.missing-next")];
  return [t("budget.standing.about", { count: inSample + mixedIn }), t("budget.standing.about-next", { min })];
}
