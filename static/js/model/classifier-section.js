// The built-in model: the offer to use it, and then its learning curve.

import { learningCurve } from "../charts/learning-curve.js";
import { element, flexRow } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";

/** A curve that gains less than this from the latest half of its labels has flattened. */
const MIN_GAIN = 0.02;

/**
 * @param {any} status the response of `GET …/classifier`
 * @param {any} sampleStatus that of `GET …/sample`
 * @param {import("./learning-view.js").Change | null} change null if the user may only look
 */
export function classifierSection({ classifier, questions }, { sample, proposal }, change) {
  if (classifier === null) return change && questions.length > 0 ? invitation(proposal, change) : [];
  const { curve, failure, features, labels, missing_labels: missing, is_training: isTraining } = classifier;
  const start = (/** @type {string} */ key, /** @type {object} */ body) =>
    change && busyButton("button", t(key), () => change("put", "classifier", body));
  return [
    element("h2", { id: "classifier-title" }, t("learning.curve.title")),
    element("p", { class: "note muted" }, t("learning.curve.hint")),
    curve.length > 0 ? learningCurve(curve) : element("p", {}, t("learning.curve.empty")),
    curve.length > 0 && !sample.is_representative && element("p", { class: "notice warn" }, t("savings.not-representative")),
    trend(curve),
    failure && element("p", { class: "notice bad" }, t(`learning.failure.${failure}`)),
    element(
      "p",
      { class: "muted" },
      t(`learning.features.${features}`),
      " ",
      isTraining ? t("learning.training") : t("learning.next-training", { labels, missing }),
    ),
    flexRow(
      failure === "embeddings" && start("learning.use-words", { features: "words" }),
      (classifier.model !== null || failure !== null) && start("learning.train-now", {}),
      change && busyButton("button", t("learning.stop"), () => change("delete", "classifier")),
    ),
  ];
}

/**
 * @param {{tasks: number} | null} proposal
 * @param {import("./learning-view.js").Change} change
 */
function invitation(proposal, change) {
  const isEmpty = proposal?.tasks === 0;
  return [
    element("h2", { id: "classifier-title" }, t("learning.title")),
    element("p", {}, t("learning.text")),
    proposal && element("p", { class: "muted" }, t(isEmpty ? "sample.needs-tasks" : "learning.with-sample", proposal)),
    !isEmpty && flexRow(busyButton("button primary", t("learning.start"), () => change("put", "classifier", {}))),
  ];
}

/** @param {import("../charts/learning-curve.js").Point[]} curve */
function trend(curve) {
  if (curve.length < 3) return null;
  const [earlier, last] = [curve[curve.length - 3], curve[curve.length - 1]];
  const gain = last.accuracy.share.value - earlier.accuracy.share.value;
  const values = { labels: last.labels - earlier.labels, points: formatCount(Math.round(100 * gain)) };
  return element(
    "p",
    {},
    element("b", {}, t(gain < MIN_GAIN ? "learning.curve.flat" : "learning.curve.rising")),
    " ",
    element("span", { class: "muted" }, t("learning.curve.gain", values)),
  );
}
