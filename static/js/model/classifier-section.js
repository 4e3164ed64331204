// The built-in model: how it learns.

import { learningCurve } from "../charts/learning-curve.js";
import { element, flexRow } from "../dom.js";
import { formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";
import { progressStep } from "./test-steps.js";

/** A curve that gains less than this from the latest half of its labels has flattened. */
const MIN_GAIN = 0.02;

/**
 * Says why the last training has failed, or how far a later training is.
 *
 * @param {any} classifier
 * @param {import("./learning-view.js").Change | null} change null if the user may only look
 * @param {boolean} showsSteps whether the steps of the test show the training's progress
 */
export function classifierSection(classifier, change, showsSteps) {
  if (classifier === null) return [];
  const { failure } = classifier;
  if (!failure) return classifier.is_training && !showsSteps ? trainingStep(classifier) : [];
  const useWords = change && busyButton("button", t("learning.use-words"), () => change("put", "classifier", { features: "words" }));
  return [element("p", { class: "notice bad" }, t(`learning.failure.${failure}`)), failure === "embeddings" && flexRow(useWords)];
}

/**
 * Shows the labels that the first training waits for, or how far a training is. Only the reading of its texts is measured.
 *
 * @param {any} classifier
 */
export function trainingStep({ is_training: isTraining, progress, model, labels, missing_labels: missing }) {
  if (isTraining && progress !== null && progress < 1) return progressStep(t("learning.reading", { share: formatPercent(progress) }), { value: progress });
  if (isTraining) return progressStep(t("learning.running"), {});
  if (model !== null) return progressStep(t("learning.labels", { count: labels }), { value: 1 });
  const needed = labels + missing;
  return progressStep(t("learning.collecting", { labels, needed }), { value: labels, max: needed || 1 }, t("learning.collecting.hint"));
}

/**
 * @param {any} classifier
 * @param {any} sample
 */
export function curveQuestion({ curve }, sample) {
  const content = curve.length === 0 ? [element("p", {}, t("learning.curve.empty"))] : [
    element("p", {}, t("learning.curve.hint")),
    learningCurve(curve),
    !sample.is_representative && element("p", { class: "notice warn" }, t("savings.not-representative")),
  ];
  return { question: t("learning.curve.title"), answer: trend(curve), content };
}

/**
 * @param {any} classifier
 * @param {import("./learning-view.js").Change | null} change
 */
export function trainingQuestion(classifier, change) {
  const mayTrain = classifier.model !== null || classifier.failure !== null;
  const buttons = change && flexRow(
    mayTrain && busyButton("button small", t("learning.train-now"), () => change("put", "classifier", {})),
    busyButton("button small quiet", t("learning.stop"), () => change("delete", "classifier")),
  );
  const content = [element("p", {}, t("learning.labels", { count: classifier.labels })), buttons];
  return { question: t("learning.when"), answer: nextTraining(classifier), content };
}

/** @param {any} classifier */
export function nextTraining({ is_training: isTraining, missing_labels: count }) {
  return isTraining ? t("learning.training") : t("learning.next-training", { count });
}

/** @param {import("../charts/learning-curve.js").Point[]} curve */
function trend(curve) {
  if (curve.length < 3) return t("learning.curve.early");
  const [earlier, last] = [curve[curve.length - 3], curve[curve.length - 1]];
  const gain = last.accuracy.share.value - earlier.accuracy.share.value;
  const verdict = gain <= 0 ? "flat" : gain < MIN_GAIN ? "slow" : "rising";
  return t(`learning.curve.${verdict}`, { labels: last.labels - earlier.labels });
}
