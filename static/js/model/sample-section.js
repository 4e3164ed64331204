// The random sample: the proposal to draw one, and then how much of it is labeled.

import { progressBar } from "../charts/progress-bar.js";
import { element, flexRow } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatCount, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { busyButton } from "../ui/row-action.js";
import { line } from "../ui/section.js";
import { taskState } from "../ui/status.js";
import { gapList } from "./sample-gaps.js";

/** @typedef {import("./learning-view.js").Change} Change */

/**
 * @param {any} project
 * @param {any} status the response of `GET …/sample`
 * @param {boolean} isNeeded whether the built-in model depends on it
 * @param {Change | null} change null if the user may only look
 */
export function sampleSection(project, { sample, proposal, others_per_task: othersPerTask }, isNeeded, change) {
  const title = element("h2", { id: "sample-title" }, t("sample.title"));
  if (sample === null) return [title, ...proposed(project, proposal, change)];
  if (!needsAttention(sample)) return [];
  const { settled, contested, open } = sample;
  const counts = { settled, contested, open, discarded: 0 };
  const legend = /** @type {const} */ (["settled", "contested", "open"]).map((state) =>
    element("li", {}, taskState(state), " ", formatCount(counts[state])),
  );
  return [
    title,
    purpose(sample),
    !sample.is_complete && [progressBar(counts), element("ul", { class: "row number" }, legend), steps(project, sample, othersPerTask, change)],
    sample.lost.length > 0 && [element("p", { class: "notice warn" }, t("sample.lost")), gapList(project, sample.lost)],
    isNeeded && (sample.lost.length > 0 || !sample.is_draw_known) && element("p", { class: "muted" }, t("sample.stop-first")),
    exclusions(sample),
    change && flexRow(changes(sample, isNeeded, change)),
  ].flat();
}

/**
 * What the figures rest on, once the sample needs no more work.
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
  return { question: t("sample.question"), answer: t("sample.answer", { count: sample.tasks }), content };
}

/** @param {any} sample */
function needsAttention(sample) {
  return !sample.is_complete || sample.lost.length > 0 || !sample.is_draw_known || sample.tasks === 0;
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
    change &&
      flexRow(
        busyButton("button", t("sample.draw"), () => change("put", "sample", {})),
        isHeldOut && busyButton("button", t("sample.show-all"), () => change("patch", "", { dispatch: { holdout: 0 } })),
      ),
  ];
}

/**
 * @param {any} project
 * @param {any} sample
 * @param {number} othersPerTask
 * @param {Change | null} change
 */
function steps(project, { open, contested, undecided, comes_first: comesFirst }, othersPerTask, change) {
  const link = (/** @type {string} */ key, /** @type {string} */ state) =>
    element("a", { class: "button small", href: pageURL(project, "tasks", { state, tasks: undecided.join(",") }) }, t(key));
  const toggle = change && busyButton("button small", t(comesFirst ? "sample.mix" : "sample.first"), () =>
    change("put", "sample", { comes_first: !comesFirst }),
  );
  const order = comesFirst ? t("sample.served-first") : t("sample.served-mixed", { every: othersPerTask + 1 });
  return element(
    "ul",
    { class: "lines" },
    open > 0 && line(t("sample.open", { count: open }), order, toggle, open + contested <= undecided.length && link("sample.show", "open")),
    contested > 0 &&
      line(
        t("sample.contested", { count: contested }),
        t("sample.contested-hint"),
        mayOpen(project, "review") &&
          element("a", { class: "button small", href: pageURL(project, "review", { show: "contested" }) }, t("sample.review")),
      ),
  );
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
  const larger = Math.min(0.5, 1.5 * share);
  const count = Math.max(1, Math.round(tasks * (larger / share - 1)));
  return [
    share < 0.5 && busyButton("button small", t("sample.enlarge", { count }), () => change("put", "sample", { share: larger })),
    !isNeeded && busyButton("button quiet small", t("sample.remove"), remove),
  ];
}
