// What stands below a judge's headline: its range, what the figure rests on, and what to do next.

import { largeRangeChart } from "../../charts/range-chart.js";
import { actionButton, element, tightStack } from "../../dom.js";
import { pageURL } from "../../frame/project-nav.js";
import { formatPercent } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { noticeBox } from "../../ui/notice.js";
import { busyButton } from "../../ui/row-action.js";
import { line } from "../../ui/section.js";
import { gapList } from "../sample-gaps.js";
import { FOR_SAMPLE, labelingLinks } from "../test-steps.js";
import { excessiveShare } from "./bad-rows.js";
import { basisText } from "./basis.js";
import { needsNewSample } from "./judge-standing.js";
import { MAX_SHARE, MIN_LABELS, plannedSample } from "./sample-plan.js";
import { changeInstructions } from "./versions.js";

/**
 * @typedef {object} Summary
 * @property {any} project
 * @property {import("./subject.js").Subject} subject
 * @property {any} figures
 * @property {any} sample that of `GET …/sample`, or null
 * @property {import("../takeover.js").TaskCounts} counts
 * @property {import("./judge-actions.js").JudgeActions | null} actions null if the user may only look
 * @property {any} judge the connected chat model if the figures are one of its versions', or null
 * @property {boolean} mayGrade whether the figures are the connected judge's, and no run is unfinished
 * @property {boolean} isOutdated whether the judge's instructions have changed since its last run
 */

/** Up to this share of a project's tasks can be missing from a sample that stands for it. */
const MAX_EXCLUDED = 0.02;

/** @param {Summary} summary */
export function summaryParts(summary) {
  const { project, subject, figures, sample } = summary;
  const figure = subject.figureOf(figures);
  const hasChart = figure.corrected.value !== null || figure.judge !== null;
  const lines = [improvingLine, keepLine, gradingLine, labelingLine].map((build) => build(summary)).filter(Boolean);
  const basis = tightStack(
    hasChart && largeRangeChart(figure, subject.limits, (value) => subject.format(value)),
    element("p", { class: "caption" }, basisText(summary)),
  );
  return [
    flatteryNotice(summary),
    prefillNotice(summary),
    element("h2", { class: "visually-hidden" }, t("judge.summary")),
    element("div", { class: "halves" }, basis, lines.length > 0 && element("ul", { class: "lines next-steps" }, lines)),
    figures.basis === null && sample?.lost.length > 0 && gapList(project, sample.lost),
  ];
}

/** @param {Summary} summary */
function flatteryNotice({ figures, subject, sample, counts, actions }) {
  const { flatters, fair_test: test } = figures;
  if (!flatters) return null;
  // A figure from people's labels alone is right, however the judge came about.
  const title = t(figures.basis === "sample" && figures.uses_judge ? "judge.flatters" : "judge.flatters.table");
  const isDrawn = sample?.is_complete === false;
  const remedy = isDrawn ? "drawn" : test ? "draw" : "add";
  const draw = remedy === "draw" && actions &&
    busyButton("button small", t("judge.fair.label", { count: test.labels }), () => actions.enlargeSample(sample, test.share));
  const text = element("p", {}, element("b", {}, title), " ", t("judge.flatters.why"), " ", t(`judge.flatters.${remedy}`));
  const plan = plannedSample(counts);
  const replace = remedy === "add" && sample && plan && plan.tasks - plan.labeled >= MIN_LABELS && actions &&
    busyButton("button small", t("judge.draw-new"), () => actions.replaceSample(subject, counts));
  return noticeBox("warn", null, text, draw || replace);
}

/** @param {Summary} summary */
function prefillNotice({ project, actions }) {
  const hide = actions && busyButton("button small", t("judge.prefill.hide"), () => actions.hideVerdicts());
  return project.dispatch.prefill && noticeBox("", null, element("p", {}, t("judge.prefill")), hide);
}

/** @type {(summary: Summary) => any} what an export of the chosen answer would hold, or null if none is offered */
function keptTasks({ subject, figures }) {
  const kept = figures.kept.find((/** @type {any} */ { answer }) => answer === subject.answer);
  return figures.basis !== null && subject.kind !== "comparison" && kept?.rows > 0 ? kept : null;
}

/** @param {Summary} summary */
function improvingLine(summary) {
  const { sample, judge, actions } = summary;
  const kept = keptTasks(summary);
  const share = kept && excessiveShare(kept.bad, kept.rows);
  if (share === null) return null;
  const className = sample?.is_complete === false ? "button small" : "button small primary";
  const button = judge && actions && actionButton(className, t("judge.improve"), () => changeInstructions(judge.prompt, summary));
  const title = element("span", { class: "verdict warn" }, t("judge.improve.title"));
  return line(title, t("judge.improve.why", { share: formatPercent(share) }), button);
}

/** @param {Summary} summary */
function keepLine(summary) {
  const { project, subject, figures, sample } = summary;
  const kept = keptTasks(summary);
  if (kept === null) return null;
  const href = pageURL(project, "export", { keep: `${figures.question}=${kept.answer}`, judge: figures.model });
  const risk = kept.max_bad === null ? t("judge.keep.unbounded") : figures.basis === "all_labeled" ? t("judge.keep.by-people") : riskOf(kept, subject);
  const waiting = sample ? sample.open + sample.contested : 0;
  const isMainStep = waiting === 0 && excessiveShare(kept.bad, kept.rows) === null;
  return line(
    t("judge.keep", { tasks: subject.counted(kept.rows), name: subject.name }),
    waiting > 0 ? `${risk} ${t("judge.keep.waiting", { count: waiting })}` : risk,
    element("a", { class: isMainStep ? "button small primary" : "button small", href }, t("judge.keep.export")),
  );
}

/** @type {(kept: any, subject: Summary["subject"]) => string} */
function riskOf({ answer, rows, bad, max_bad: max, good_left_out: missed }, { goodAnswer }) {
  const kind = answer === goodAnswer ? "bad" : "wrong";
  const wrong = t(bad === 0 ? `judge.keep.${kind}.none` : `judge.keep.${kind}`, { bad, max, share: formatPercent(bad / rows) });
  return missed > 0 ? `${wrong} ${t("judge.keep.missed", { missed })}` : wrong;
}

/** @param {Summary} summary */
function gradingLine({ subject, figures: { tasks, judged }, actions, mayGrade, isOutdated }) {
  if (!mayGrade || (judged >= tasks && !isOutdated)) return null;
  const missing = subject.counted(isOutdated ? tasks : tasks - judged);
  const button = actions && busyButton("button small", t("judge.grade"), () => actions.gradeAll());
  return line(t(isOutdated ? "judge.grade.outdated" : "judge.grade.missing"), t("judge.grade.sends", { tasks: missing }), button);
}

/** @type {(summary: Summary) => HTMLElement | null} the next thing that people can do for the figure */
function labelingLine(summary) {
  const { project, subject, figures, sample, actions } = summary;
  if (sample?.is_complete === false && !needsNewSample(figures)) {
    const rest = sample.open + sample.contested;
    const progress = t("judge.finish-sample.rest", { done: sample.settled, tasks: subject.counted(sample.settled + rest), rest });
    return line(t("judge.finish-sample"), progress, labelingLinks(project, sample, "button small primary", FOR_SAMPLE));
  }
  if (figures.basis === null) return sampleRemedy(summary);
  const { narrowing } = figures;
  const { interval } = subject.figureOf(figures).corrected;
  if (!narrowing || !interval || !sample || figures.flatters) return null;
  const now = (interval.high - interval.low) / 2;
  const text = t("judge.narrow.effect", {
    labels: narrowing.labels, later: subject.formatDistance(narrowedHalfWidth(subject, figures, now)), now: subject.formatDistance(now),
  });
  const enlarge = () => actions?.enlargeSample(sample, narrowing.share);
  return line(t("judge.narrow"), text, actions && busyButton("button small", t("judge.narrow.label", { labels: narrowing.labels }), enlarge));
}

/**
 * The server's forecast is for the widest of the labels' intervals. The others shrink in proportion.
 *
 * @type {(subject: Summary["subject"], figures: any, halfWidth: number) => number}
 */
function narrowedHalfWidth(subject, { narrowing, shares }, halfWidth) {
  if (subject.kind !== "label") return narrowing.half_width;
  const widths = shares.map((/** @type {any} */ { corrected: { interval } }) => (interval.high - interval.low) / 2);
  return (narrowing.half_width * halfWidth) / Math.max(...widths);
}

/** @type {(summary: Summary) => HTMLElement} what gives a corrected figure where there is none */
function sampleRemedy({ project, subject, figures, sample, counts, actions }) {
  /** @type {(text: string, action: () => Promise<void> | undefined) => HTMLElement | null} */
  const button = (text, action) => actions && busyButton("button small primary", text, action);
  const plan = plannedSample(counts);
  const hasExcluded = sample?.excluded > MAX_EXCLUDED * sample?.project_tasks;
  if (plan && !hasExcluded) {
    const text = t("judge.draw.effect", { tasks: subject.counted(plan.tasks) });
    if (sample === null) return line(t("judge.draw"), text, button(t("sample.draw"), () => actions?.startTest()));
    if (needsNewSample(figures)) return line(t("judge.draw"), text, button(t("judge.draw-new"), () => actions?.replaceSample(subject, counts)));
    const share = Math.min(MAX_SHARE, Math.max(plan.share, 2 * sample.share));
    if (share > sample.share) return line(t("judge.enlarge"), t("judge.enlarge.effect"), button(t("judge.enlarge.draw"), () => actions?.enlargeSample(sample, share)));
  }
  const reason = hasExcluded ? t("sample.excluded", { count: sample.excluded }) : t("judge.label-all.small");
  return line(t("judge.label-all"), reason, labelingLinks(project, counts, "button small primary"));
}
