// The card beside the steps: what will be exported, how its checks stand, and the button.

import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatBytes, formatCount, formatPercent } from "../i18n/format.js";
import { t, tNodes } from "../i18n/messages.js";
import { excessiveShare } from "../model/judge/bad-rows.js";
import { noticeBox } from "../ui/notice.js";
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
 * @param {import("./plan.js").Choice} plan.choice
 * @param {Rows | null} plan.rows
 * @param {boolean} plan.isCertain whether exporting would give just the version that `rows` names
 * @param {Outcome | null} plan.outcome of the export that was started here, if it is the one that the plan describes
 */
export function showCard(page, state, { choice, rows, isCertain, outcome }) {
  const name = outcome?.version ?? (isCertain ? rows?.name : undefined);
  const isSpreadsheet = choice.request === null;
  byId("card-title").textContent = name ? t("export.card-title", { name, purpose: choice.title }) : choice.title;
  renderIfChanged(byId("card-counts"), counts(state, rows, choice), (lines) =>
    lines.map(([key, count]) => [element("dt", {}, t(`export.count.${key}`)), element("dd", {}, formatCount(count))]));
  const kept = rows?.kept?.by_judge ? rows.kept : null;
  const waitsForSample = waitingInSample(rows, choice) > 0;
  const badShare = kept && excessiveShare(kept.bad, kept.examples);
  const toJudge = pageURL(page.project, "model", choice.judge === null ? {} : { judge: choice.judge });
  renderIfChanged(byId("card-remarks"), [kept, choice.isPairs, choice.teachesVerdict, choice.isFormat, toJudge, waitsForSample], () => [
    choice.teachesVerdict && graderRemark(choice),
    waitsForSample && sampleRemark(page.project),
    kept && [badRows(toJudge, kept, choice.isPairs), choice.isPairs && caption(t("export.bad.pairs"))],
    badShare !== null && noticeBox(
      "warn", null, element("p", {}, t("export.bad.too-many", { share: formatPercent(badShare) })),
      element("a", { class: "button primary", href: toJudge }, t("judge.improve")),
    ),
  ]);
  // Rows that conditions choose have no verdict before the gate has seen them.
  const version = choice.request?.keep ? undefined : state.versions.find((each) => each.name === name);
  const fitness = outcome?.fitness ?? (version ? verdictOfVersion(jobsOf(state, version.name), version) : "unmeasured");
  const job = outcome?.phase === "done" ? outcome.job : null;
  const status = [name, fitness, isSpreadsheet, outcome?.phase, outcome?.remark, outcome?.part, outcome?.unreported];
  renderIfChanged(byId("card-status"), status, () => {
    if (outcome && outcome.phase !== "done") return progress(outcome);
    const scope = outcome?.part && caption(t("export.scope", { name: name ?? "", ...outcome.part }));
    return [standing(page.project, { name, fitness, job }, isSpreadsheet), scope];
  });

  const [start, again] = [byId("start"), byId("download-again")];
  start.textContent = t(isSpreadsheet ? "download.start" : "export.start");
  start.classList.toggle("primary", badShare === null);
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

/** @type {(state: State, rows: Rows | null, choice: import("./plan.js").Choice) => [string, number][]} */
function counts({ tasks }, rows, choice) {
  const { request, judge, isPairs } = choice;
  const unsettled = rows?.isEarlier ? 0 : tasks.open + tasks.contested;
  if (request === null) return withoutZeros(["labeled", tasks.settled], ["blank", unsettled]);
  const { examples = tasks.settled, withheld = 0, omitted_model_labels: byModel = 0, kept } = rows ?? {};
  const waiting = judge === null ? unsettled : tasks.settled + unsettled - examples - withheld - byModel;
  const inSample = waitingInSample(rows, choice);
  /** @type {[string, number][]} */
  const leftOut = [["in-sample", inSample], ["waiting", waiting - inSample], ["withheld", withheld], ["by-model", byModel]];
  if (!kept) return withoutZeros(["labeled", examples], ...leftOut);
  const others = isPairs ? "rejected" : "not-kept";
  return withoutZeros(
    ["by-people", kept.by_people], ["by-judge", kept.by_judge], ["accepted", kept.accepted], [others, kept.left_out], ...leftOut,
  );
}

/** @type {(rows: Rows | null, choice: import("./plan.js").Choice) => number} the tasks that lack a verdict for that reason */
function waitingInSample(rows, { judge }) {
  return judge === null ? 0 : rows?.waiting_in_sample ?? 0;
}

/** @param {import("./plan.js").Choice} choice who asks for a grader needs no warning, but a format hides what it teaches */
function graderRemark({ isFormat }) {
  const text = element("p", {}, t("export.teaches-verdict"));
  return isFormat ? noticeBox("warn", null, text) : text;
}

/** @param {any} project */
function sampleRemark(project) {
  return element("p", {}, t("export.sample-waits"), " ", element("a", { href: pageURL(project, "model") }, t("export.sample-waits.see")));
}

/** @type {(...lines: [string, number][]) => [string, number][]} the first line always stays */
function withoutZeros(first, ...others) {
  return [first, ...others.filter(([, count]) => count > 0)];
}

/**
 * How many of the judge's rows are wrong. Pairs are no random subset of those rows, so only the bound holds for them.
 *
 * @type {(toJudge: string, kept: import("./row-preview.js").Kept, isPairs: boolean) => HTMLElement}
 */
function badRows(toJudge, { by_judge: rows, bad, max_bad: bound, flatters, problem }, isPairs) {
  const why = element("a", { href: toJudge }, t("export.bad.why"));
  if (flatters || bad === null || bound === null) {
    return element("p", {}, t(flatters ? "export.bad.flatters" : `export.bad.${problem ?? "no_sample"}`), " ", why);
  }
  if (isPairs) return element("p", {}, tNodes("export.bad.bound", { bound: element("b", {}, formatCount(bound)) }), " ", why);
  const values = { bad: element("b", {}, formatCount(bad)), share: formatPercent(bad / rows), bound };
  return element("p", {}, tNodes("export.bad", values), " ", why);
}

/** @param {Outcome} outcome one that has not delivered any file */
function progress({ phase, remark, unreported }) {
  if (phase === "failed") return failureMessage(remark);
  if (phase !== "stopped") return element("p", {}, remark);
  return [element("p", {}, verdict("fail", t("gate.stopped"))), unreported.length === 0 && caption(t("export.stopped"))];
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
