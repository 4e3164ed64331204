// The headline of the Export page: how many rows are ready, or what became of the export that was started here.

import { formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { excessiveShare } from "../model/judge/bad-rows.js";
import { MIN_EXAMPLES } from "../report/checks.js";
import { showHeadlineOf } from "../report/headline.js";
import { showHeadline } from "../ui/headline.js";
import { lookOf } from "../versions/verdict.js";
import { isAskingAgain } from "./added-questions.js";

/** @typedef {{answer: string, sequel?: string, look?: "pass" | "warn" | "fail" | "skipped"}} Headline a verdict has a look */

/** @type {(heading: HTMLElement, headline: Headline) => void} */
export function showExportHeadline(heading, { answer, sequel = "", look }) {
  if (look) showHeadlineOf(heading, [look, answer, sequel]);
  else showHeadline(heading, answer, /** @type {any} */ (sequel));
}

/**
 * @param {import("./state.js").ProjectPage} page
 * @param {import("./state.js").State} state
 * @param {import("./row-preview.js").Rows | null} rows null until they are counted
 * @param {import("./plan.js").Plan["summary"]} summary `last` is the last export, if it had the same conditions
 * @returns {Headline}
 */
export function readyHeadline({ project, may }, { tasks }, rows, summary) {
  if (rows?.isEarlier) return { answer: t("export.ready-again", { name: rows.name, count: rows.examples }) };
  const waiting = tasks.open + tasks.contested;
  const asksAgain = isAskingAgain(project, tasks);
  const rest = waiting > 0 ? t(asksAgain ? "download.unfinished" : "download.waiting", { count: waiting }) : "";
  const total = tasks.settled + waiting;
  if (rows && summary && (summary.choice.judge || (rows.kept && tasks.settled > 0))) return selectionHeadline(rows, total, summary);
  if (tasks.settled === 0 && asksAgain) return { answer: t("download.kept"), sequel: rest };
  if (tasks.settled === 0) {
    return { answer: t("download.nothing"), sequel: `${t("export.needs-labels")} ${rest || t("export.no-tasks")}` };
  }
  const count = rows?.examples ?? tasks.settled;
  const answer = count < total ? t("export.ready-of", { count, total }) : t("export.ready", { count });
  if (!may("curate")) return { answer, sequel: t("export.ask-manager") };
  return { answer, sequel: rows?.comparison && !asksAgain ? growth(count, rows.comparison) : rest };
}

/**
 * @param {import("./row-preview.js").Rows} rows counted with conditions or a judge
 * @param {number} total
 * @param {NonNullable<import("./plan.js").Plan["summary"]>} summary
 * @returns {Headline}
 */
function selectionHeadline({ examples, kept }, total, { choice, last }) {
  const count = kept?.examples ?? examples;
  if (choice.isPairs && kept) {
    return { answer: t("export.pairs"), sequel: t("export.pairs.at-most", { count: Math.min(count, kept.left_out) }) };
  }
  const badShare = kept ? excessiveShare(kept.bad, count) : null;
  if (badShare !== null) {
    return { answer: t("export.many-bad", { share: formatPercent(badShare), rows: count }), sequel: t("export.many-bad.sequel"), look: "warn" };
  }
  const answer = t(choice.isForChats ? "export.ready-chats" : "export.ready-of", { count, total });
  return { answer, sequel: last ? growth(count, { ...last, is_exported: true }) : "" };
}

/** @type {(rows: number, earlier: {version: string, is_exported: boolean, examples: number}) => string} */
function growth(rows, { version, is_exported: isExported, examples }) {
  const last = t(isExported ? "export.last-export" : "export.last-version", { name: version });
  const direction = rows > examples ? "more" : rows < examples ? "fewer" : "same";
  return t(`export.growth.${direction}`, { number: Math.abs(rows - examples), last });
}

/**
 * @param {import("./delivery.js").Outcome} outcome
 * @param {Headline | null} ofReport that of the report on the page, which knows what the problem is
 * @returns {Headline | null} null if the export has ended without files or a verdict
 */
export function deliveryHeadline({ phase, version: name, fitness, job, part, unreported }, ofReport) {
  if (name === null) return null;
  if (phase === "running") return { answer: t("export.running", { name }), sequel: t("export.running.sequel") };
  if (phase === "stopped") {
    const reported = ofReport?.look ? ofReport.sequel : "";
    const found = unreported.length > 0 ? t("export.unreported") : reported;
    return { answer: t("fitness.fail", { name }), sequel: `${found} ${t("export.nothing-downloaded")}`.trim(), look: "fail" };
  }
  if (phase !== "done") return null;
  if (part && (fitness === "fail" || fitness === "warn")) {
    const sequel = `${t("download.part", part)} ${t(`download.part.${fitness}`, part)}`;
    return { answer: t(`fitness.${fitness}`, { name }), sequel, look: fitness };
  }
  // A check also passes if its problem is accepted.
  const isAccepted = job?.gate?.accepted?.length > 0 && ["pass", "small"].includes(fitness);
  const found = isAccepted ? t("report.tally.accepted") : t(`fitness-sequel.${fitness}`, { minimum: MIN_EXAMPLES });
  const isAboutKept = job?.options?.keep && ["small", "unchecked"].includes(fitness);
  return {
    answer: t(`fitness.${fitness}`, { name: isAboutKept ? t("export.of-version", { name }) : name }),
    sequel: fitness === "fail" ? t("download.started-flawed") : `${found} ${t("download.started")}`,
    look: fitness === "measuring" ? undefined : lookOf(fitness),
  };
}
