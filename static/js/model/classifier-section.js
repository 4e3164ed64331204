// The built-in model: the invitation to use it, and then how it learns.

import { learningCurve } from "../charts/learning-curve.js";
import { element, flexRow } from "../dom.js";
import { formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";

/** A curve that gains less than this from the latest half of its labels has flattened. */
const MIN_GAIN = 0.02;

/**
 * @param {any} status the response of `GET …/classifier`
 * @param {any} sampleStatus that of `GET …/sample`
 * @param {import("./learning-view.js").Change | null} change null if the user may only look
 * @param {boolean} isFirst whether the page's headline is the invitation's title
 */
export function classifierSection({ classifier, questions, min_labels: minLabels }, { proposal }, change, isFirst) {
  if (classifier === null) return change && questions.length > 0 ? invitation(proposal, minLabels, change, isFirst) : [];
  const { failure } = classifier;
  if (!failure) return trainingProgress(classifier);
  const useWords = change && busyButton("button", t("learning.use-words"), () => change("put", "classifier", { features: "words" }));
  return [element("p", { class: "notice bad" }, t(`learning.failure.${failure}`)), failure === "embeddings" && flexRow(useWords)];
}

/**
 * Shows the labels that the first training waits for, or how far a training is. Only the reading of its texts is measured.
 *
 * @param {any} classifier
 */
function trainingProgress({ is_training: isTraining, progress, model, labels, missing_labels: missing }) {
  /** @type {(text: string, amount: object) => HTMLElement[]} */
  const bar = (text, amount) => [
    element("p", { id: "training-state" }, text),
    element("progress", { ...amount, "aria-labelledby": "training-state" }),
  ];
  if (isTraining && progress !== null && progress < 1) return bar(t("learning.reading", { share: formatPercent(progress) }), { value: progress });
  if (isTraining) return bar(t("learning.running"), {});
  const needed = labels + missing;
  return model === null && missing > 0 ? bar(t("learning.collecting", { labels, needed }), { value: labels, max: needed }) : [];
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

/**
 * @param {{tasks: number} | null} proposal
 * @param {number} minLabels those outside the sample that the first training needs
 * @param {import("./learning-view.js").Change} change
 * @param {boolean} isFirst
 */
function invitation(proposal, minLabels, change, isFirst) {
  const isEmpty = proposal?.tasks === 0;
  return [
    !isFirst && element("h2", {}, t("learning.title")),
    element("p", {}, t("learning.text")),
    proposal && element("p", { class: "muted" }, t(isEmpty ? "sample.needs-tasks" : "learning.with-sample", { ...proposal, labels: minLabels })),
    !isEmpty && flexRow(busyButton("button primary", t("learning.start"), () => change("put", "classifier", {}))),
  ];
}

/** @param {import("../charts/learning-curve.js").Point[]} curve */
function trend(curve) {
  if (curve.length < 3) return t("learning.curve.early");
  const [earlier, last] = [curve[curve.length - 3], curve[curve.length - 1]];
  const gain = last.accuracy.share.value - earlier.accuracy.share.value;
  const verdict = gain <= 0 ? "flat" : gain < MIN_GAIN ? "slow" : "rising";
  return t(`learning.curve.${verdict}`, { labels: last.labels - earlier.labels });
}
