// The card beside the steps: what will be exported, how its checks stand, and the button.

import { byId, element, renderIfChanged } from "../dom.js";
import { formatBytes, formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { verdict } from "../ui/status.js";
import { archiveURL, reportURL } from "../versions/addresses.js";
import { exportVerdict, failureMessage, verdictOfVersion } from "../versions/verdict.js";
import { bytesOf, jobsOf } from "./state.js";

/**
 * @typedef {import("./delivery.js").Outcome} Outcome
 * @typedef {import("./state.js").State} State
 * @typedef {import("./row-preview.js").Rows} Rows
 */

/**
 * @param {import("./state.js").ProjectPage} page
 * @param {State} state
 * @param {object} plan
 * @param {import("./format-step.js").Choice} plan.choice
 * @param {Rows | null} plan.rows
 * @param {boolean} plan.isCertain whether exporting would give just the version that `rows` names
 * @param {Outcome | null} plan.outcome of the export that was started here, if it is the one that the plan describes
 */
export function showCard(page, state, { choice, rows, isCertain, outcome }) {
  const name = outcome?.version ?? (isCertain ? rows?.name : undefined);
  const isSpreadsheet = choice.request === null;
  byId("card-title").textContent = name ? t("export.card-title", { name, purpose: choice.title }) : choice.title;
  renderIfChanged(byId("card-counts"), counts(state, rows, isSpreadsheet), (lines) =>
    lines.map(([key, count]) => [element("dt", {}, t(`export.count.${key}`)), element("dd", {}, formatCount(count))]));
  const version = state.versions.find((each) => each.name === name);
  const fitness = outcome?.fitness ?? (version ? verdictOfVersion(jobsOf(state, version.name), version) : "unmeasured");
  const job = outcome?.phase === "done" ? outcome.job : null;
  renderIfChanged(byId("card-status"), [name, fitness, isSpreadsheet, outcome?.phase, outcome?.remark], () =>
    outcome && outcome.phase !== "done" ? progress(outcome) : standing(page.project, { name, fitness, job }, isSpreadsheet));

  const [start, again] = [byId("start"), byId("download-again")];
  start.textContent = t(isSpreadsheet ? "download.start" : "export.start");
  start.hidden = Boolean(job) || outcome?.phase === "stopped";
  start.ariaDisabled = outcome?.phase === "running" ? "true" : null;
  again.hidden = !job;
  const bytes = job && bytesOf(state, job);
  again.textContent = bytes ? t("export.again-sized", { size: formatBytes(bytes) }) : t("export.again");
  again.setAttribute("href", job ? archiveURL(page, job) : "/");
  byId("contents").hidden = outcome ? outcome.phase !== "done" : state.tasks.settled > 0;
  byId("freeze").hidden = state.tasks.settled === 0 || Boolean(rows?.isEarlier || outcome);
  byId("blindness").hidden = !page.may("label") || Boolean(outcome);
}

/** @type {(state: State, rows: Rows | null, isSpreadsheet: boolean) => [string, number][]} */
function counts({ tasks }, rows, isSpreadsheet) {
  const waiting = rows?.isEarlier ? 0 : tasks.open + tasks.contested;
  /** @type {[string, number][]} */
  const others = isSpreadsheet
    ? [["blank", waiting]]
    : [["waiting", waiting], ["withheld", rows?.withheld ?? 0], ["by-model", rows?.omitted_model_labels ?? 0]];
  const labeled = isSpreadsheet ? tasks.settled : rows?.examples ?? tasks.settled;
  return [["labeled", labeled], ...others.filter(([, count]) => count > 0)];
}

/** @param {Outcome} outcome one that has not delivered any file */
function progress({ phase, remark }) {
  if (phase === "failed") return failureMessage(remark);
  if (phase !== "stopped") return element("p", {}, remark);
  return [element("p", {}, verdict("fail", t("gate.stopped"))), caption(t("export.stopped"))];
}

/** @type {(project: any, version: {name?: string, fitness: string, job: any}, isSpreadsheet: boolean) => unknown} */
function standing(project, { name, fitness, job }, isSpreadsheet) {
  if (fitness === "measuring") return element("p", {}, t("download.checking"));
  const mark = element("p", {}, exportVerdict(fitness, job));
  if (!name || fitness === "unmeasured") return [mark, caption(t(isSpreadsheet ? "export.checks-after" : "export.checks-first"))];
  const link = element("a", { href: reportURL(project, name) }, t("gate.read"));
  return [mark, caption(project.kind === "transcription" && [t("report.gap.transcripts"), " "], link)];
}

/** @param {unknown[]} content */
function caption(...content) {
  return element("p", { class: "caption" }, content);
}
