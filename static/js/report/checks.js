// What the pages say about each check. A check has three messages: `finding.ID.name`, `.meaning` and `.advice`.
// `make generate` copies the English name and advice from the check itself.
// The checks of rules, changes and reading share the last two with their family.

import { hasMessage, t } from "../i18n/messages.js";

/**
 * @typedef {"pass" | "warn" | "fail" | "skipped"} Verdict
 * @typedef {{column: string | null, kind: string | null, accepted: boolean, reason: string | null, accept: string | null}} Finding
 * @typedef {{id: string, verdict: Verdict, summary: string, cause: string | null, values: any, examples: any[],
 *   findings?: Finding[], missing?: string | null, traits?: string[],
 *   not_searched?: {cause: string, rows: number | null, of_rows: number | null}[]}} Check
 * @typedef {{split: string, rows: number, columns: string[]}} Input
 * @typedef {{verdict: Verdict, inputs: Input[], settings: any, checks: Check[], settings_file?: string,
 *   reading?: import("./reading.js").Reading, problems?: Problem[], doubts?: import("./reading.js").Doubt[],
 *   subset?: string, subsets?: Record<string, Report>, together?: Report[], unreadable?: {subset: string, message: string}[],
 *   across?: {summary: string, equal_inputs: {rows: number}[]}}} Report
 * @typedef {import("../i18n/stored-messages.js").Sentence} Sentence
 * @typedef {{checks: string[], splits: string[], sentences: Sentence[]}} Line what was found in one place
 *
 * @typedef {object} Problem the reports of earlier releases lack `tier`, `lines`, `remarks`, `remedy` and `observation`
 * @property {string} id
 * @property {"fail" | "warn" | "minor"} severity `minor` for an observation
 * @property {"defect" | "observation"} [tier]
 * @property {string[]} checks
 * @property {string[]} splits those of the first line, like `rows` and `of_rows`
 * @property {number | null} rows
 * @property {number | null} of_rows
 * @property {string[]} accept
 * @property {Line[]} [lines]
 * @property {Sentence[]} [remarks]
 * @property {Sentence | null} [remedy]
 * @property {Sentence & {checks: string[], subset: string | null} | null} [observation] its observations in one line
 * @property {Problem} [defect] for an observation, the defect whose entry in the report it shares
 * @property {string} [statement]
 * @property {string[]} [details]
 * @property {string} [repair]
 * @property {Example[]} [quotes]
 * @property {string[]} [columns]
 * @property {string[]} [subsets]
 *
 * @typedef {object} Example
 * @property {string} split
 * @property {number} row
 * @property {boolean} is_recording
 * @property {string} [file]
 * @property {string | null} [path] that of its recording or image
 * @property {string | null} [column]
 * @property {number} [task]
 * @property {string} [text]
 * @property {string} [label]
 * @property {string} [suggested_label]
 *
 * @typedef {{all: number[], surplus: number[], doubted: number[], sets: number[][]}} Tasks
 * @typedef {Record<string, number>} Counts
 * @typedef {{rows: number, splits: Counts, kinds: Counts, columns: Counts, examples: Example[][], tasks?: Tasks,
 *   surplus?: number}} Rows
 * @typedef {{checks: Record<string, Rows | undefined>, copies?: {problem: string, splits: string[], rows: Rows}[],
 *   first_values?: Record<string, string[]>, example?: import("./reading.js").Cell[], repeats_questions?: boolean}} Findings
 */

/** With fewer examples in all, the checks can find little, so that their silence is no verdict. */
export const MIN_EXAMPLES = 50;

/** @type {Record<string, RegExp>} The reports that earlier releases stored have no traits. */
const FORMER_TRAITS = {
  doubts_labels: /^labels\.(conflicts|errors)$/,
  finds_copies: /overlap$|^leakage\.(audio|semantic)$/,
  finds_duplicates: /^duplicates\./,
  compares_texts: /^duplicates\.(exact|near)$|overlap$|ngram$/,
};

/** The checks that compare the examples of different splits. Jobs and gates list checks without their traits. */
const LEAKAGE_CHECKS = ["leakage.exact_overlap", "leakage.near_overlap", "leakage.audio"];

/** @param {Check} check */
export function hasAccepted({ findings = [] }) {
  return findings.some(({ accepted }) => accepted);
}

/** @type {(check: Check, trait: string) => boolean} */
export function hasTrait({ id, traits }, trait) {
  return traits?.includes(trait) ?? FORMER_TRAITS[trait]?.test(id) ?? false;
}

/** @type {(check: Check, report: Report) => boolean} whether it found equal words, which recordings may well share */
export function comparesTranscripts(check, { settings }) {
  return settings.text_is_the_answer && hasTrait(check, "compares_texts");
}

/** @param {string} id a problem's, which is that of its check unless several have found it */
export function problemName(id) {
  if (id.startsWith("rules.")) return t("problem.broken-rule", { name: describeCheck(id, "name") });
  return hasMessage(`problem.name.${id}`) ? t(`problem.name.${id}`) : describeCheck(id, "name");
}

/**
 * @param {string} id
 * @param {"name" | "meaning" | "advice"} part
 */
export function describeCheck(id, part) {
  const keys = [id, id.split(".")[0]].map((name) => `finding.${name}.${part}`);
  return t(keys.find(hasMessage) ?? `finding.unknown.${part}`);
}

/** @param {string | undefined} verdict */
export function isAlarm(verdict) {
  return verdict === "warn" || verdict === "fail";
}

/**
 * What is wrong, the worst first. A report that was stored without problems has one for each alarm of its own.
 *
 * @param {Report} report
 * @returns {Problem[]}
 */
export function problemsOf({ problems, checks }) {
  if (problems) return problems.filter((problem) => checks.some(({ id }) => id === problem.checks[0]));
  const alarms = ["fail", "warn"].flatMap((name) => checks.filter((check) => check.verdict === name && !check.cause));
  return alarms.map((check) => problemOf(check, checks.filter((other) => other.cause === check.id)));
}

/** @param {Problem} problem */
export function isDefect({ severity }) {
  return severity !== "minor";
}

/** @type {(problems: Problem[]) => Problem[]} returns the observations, including those that share a defect's id */
export function observationsOf(problems) {
  const shared = problems.flatMap((problem) => observationBeside(problem) ?? []);
  return [...problems.filter((problem) => !isDefect(problem)), ...shared];
}

/** @type {(defect: Problem) => Problem | null} returns the observation that has the defect's id, as a problem of its own */
function observationBeside(defect) {
  const { id, tier, observation } = defect;
  if (tier !== "defect" || !observation) return null;
  const place = { splits: [], rows: null, of_rows: null };
  return { id, severity: "minor", tier: "observation", checks: observation.checks, ...place, accept: [], observation, defect };
}

/** @type {(check: Check, repeats?: Check[]) => Problem} */
export function problemOf({ id, verdict, summary, findings = [] }, repeats = []) {
  return {
    id,
    severity: verdict === "fail" || verdict === "warn" ? verdict : "minor",
    checks: [id, ...repeats.map((check) => check.id)],
    splits: [],
    rows: null,
    of_rows: null,
    accept: findings.flatMap(({ accept }) => accept ?? []),
    statement: isAlarm(verdict) ? summary : undefined,
  };
}

/** @param {Record<string, string>} verdicts by check */
export function isLeakageChecked(verdicts) {
  return LEAKAGE_CHECKS.some((id) => verdicts[id] === "pass" || isAlarm(verdicts[id]));
}

/** @type {(verdicts: Record<string, string>, hasRecordings: boolean) => boolean} */
export function areRecordingsUncompared(verdicts, hasRecordings) {
  return hasRecordings && verdicts["leakage.audio"] === "skipped";
}

/** @param {{id: string, verdict: string}[]} checks */
export function verdictsOf(checks) {
  return Object.fromEntries(checks.map(({ id, verdict }) => [id, verdict]));
}

/**
 * Why a report says nothing about leakage, or null if it does. Equal transcripts do not show equal recordings.
 *
 * @param {Report} report
 */
export function leakageGap({ checks, inputs, settings }) {
  const verdicts = verdictsOf(checks);
  if (inputs.length < 2) return "one-split";
  if (areRecordingsUncompared(verdicts, Boolean(settings.columns.audio))) return "recordings";
  return isLeakageChecked(verdicts) ? null : "not-compared";
}

/** @param {Report} report */
export function isTooSmall({ inputs }) {
  return inputs.reduce((sum, { rows }) => sum + rows, 0) < MIN_EXAMPLES;
}

/**
 * The searches that have left out some rows, or all.
 *
 * @param {Report} report
 */
export function incompleteSearches({ checks }) {
  return checks.filter((check) => check.not_searched?.length);
}

/** @param {Check} check one that was skipped */
export function reasonForSkipping({ missing, not_searched: gaps }) {
  if (gaps?.length) return t("report.not-searched");
  return t(hasMessage(`report.lacks.${missing}`) ? `report.lacks.${missing}` : "report.lacks.data");
}

/** @param {string} split a split's name in a report */
export function splitName(split) {
  return hasMessage(`report.split.${split}`) ? t(`report.split.${split}`) : split;
}
