// The random sample: the proposal to draw one, the tasks that it has lost, and its size.

import { element, flexRow } from "../dom.js";
import { formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { busyButton } from "../ui/row-action.js";
import { MAX_SHARE } from "./judge/sample-plan.js";
import { gapList } from "./sample-gaps.js";

/** @typedef {import("./learning-view.js").Change} Change */

/** The share that connecting a model holds out. */
const IMPLIED_HOLDOUT = 0.1;

/**
 * @param {any} project
 * @param {any} status the response of `GET …/sample`
 * @param {boolean} isNeeded whether the built-in model depends on it
 * @param {Change | null} change null if the user may only look
 */
export function sampleSection(project, { sample, proposal }, isNeeded, change) {
  const title = element("h2", { id: "sample-title" }, t("sample.title"));
  if (sample === null) return [title, ...proposed(project, proposal, change)];
  if (!needsAttention(sample)) return [];
  return [
    title,
    purpose(sample),
    sample.lost.length > 0 && [element("p", { class: "notice warn" }, t("sample.lost")), gapList(project, sample.lost)],
    isNeeded && (sample.lost.length > 0 || !sample.is_draw_known) && element("p", { class: "muted" }, t("sample.stop-first")),
    exclusions(sample),
    change && flexRow(changes(sample, isNeeded, change)),
  ].flat();
}

/**
 * What the figures rest on, unless the sample needs attention.
 *
 * @param {any} sample
 * @param {any} offer the chosen one, if any
 * @param {boolean} isNeeded
 * @param {Change | null} change
 */
export function sampleQuestion(sample, offer, isNeeded, change) {
  if (sample === null || needsAttention(sample)) return null;
  const { compared, matched } = offer?.accuracy ?? {};
  const content = [
    purpose(sample),
    offer && element("p", {}, t("sample.result", { sure: compared, wrong: compared - matched })),
    exclusions(sample),
    change && flexRow(changes(sample, isNeeded, change)),
  ];
  return { question: t("sample.question"), answer: t(sample.is_complete ? "sample.answer" : "sample.step", { count: sample.tasks }), content };
}

/** @param {any} sample */
function needsAttention(sample) {
  return sample.lost.length > 0 || !sample.is_draw_known || sample.tasks === 0;
}

/** @param {{unit: string}} sample */
function purpose({ unit }) {
  return element("p", {}, t(unit === "task" ? "sample.hint-tasks" : "sample.hint"));
}

/** @param {{excluded: number}} sample */
function exclusions({ excluded }) {
  return excluded > 0 && element("p", { class: "muted" }, t("sample.excluded", { count: excluded }));
}

/**
 * @param {any} project
 * @param {{tasks: number}} proposal
 * @param {Change | null} change
 */
function proposed({ dispatch }, { tasks }, change) {
  // Without a sample, a share of the tasks may be held out one by one.
  const isHeldOut = dispatch.prefill && dispatch.holdout > 0;
  return [
    element("p", {}, t("sample.proposal", { tasks })),
    isHeldOut && element("p", { class: "muted" }, t("sample.held-out", { share: formatPercent(dispatch.holdout) })),
    isHeldOut && dispatch.holdout === IMPLIED_HOLDOUT && element("p", { class: "hint" }, t("sample.held-out-in-teams")),
    change &&
      flexRow(
        busyButton("button", t("sample.draw"), () => change("put", "sample", {})),
        isHeldOut && busyButton("button", t("sample.show-all"), () => change("patch", "", { dispatch: { holdout: 0 } })),
      ),
  ];
}

/**
 * @param {{share: number, tasks: number}} sample
 * @param {boolean} isNeeded
 * @param {Change} change
 */
function changes({ share, tasks }, isNeeded, change) {
  const remove = async () => {
    if (await confirmed(t("sample.remove-title"), [t("sample.remove-text")], t("sample.remove"))) await change("delete", "sample");
  };
  const larger = Math.min(MAX_SHARE, 1.5 * share);
  const count = Math.max(1, Math.round(tasks * (larger / share - 1)));
  return [
    share < MAX_SHARE && busyButton("button small", t("sample.enlarge", { count }), () => change("put", "sample", { share: larger })),
    !isNeeded && busyButton("button quiet small", t("sample.remove"), remove),
  ];
}
