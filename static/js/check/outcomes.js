// What one can do with a checked data set: download it cleaned, or have people correct its doubted labels.

import { element, flexRow, folded, saveFile, tightStack } from "../dom.js";
import { FULL_EXTENSION } from "../file-patterns.js";
import { pageURL } from "../frame/project-nav.js";
import { hasMessage, t } from "../i18n/messages.js";
import { progressOf } from "../report/report-view.js";
import { field, select } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { busyButton } from "../ui/row-action.js";
import { tar } from "../ui/tar.js";
import { guessSplit } from "./file-names.js";

/**
 * @typedef {object} Context
 * @property {any} api
 * @property {string} path the check's
 * @property {() => Promise<void>} onChange
 */

/** The lists of what cleaning did, with the message for each. */
const LOGS = new Map([["changes.csv", "check.cleaned.log"], ["changed-labels.csv", "check.cleaned.label-log"]]);
const CHANGES = ["dropped", "moved", "relabeled"];
const ARCHIVE_NAME = "clean.tar";
const DOWNLOAD_GAP_MS = 500;

/**
 * The files to train on. Once labels have been corrected, they have those too.
 *
 * @param {Context} context
 * @param {any} check
 */
export function cleanedSection(context, { outcome, corrected, project }) {
  const isCorrected = Boolean(corrected?.cleaned ?? corrected?.not_cleaned);
  const { cleaned, not_cleaned: reason } = isCorrected ? corrected : outcome;
  const title = t(isCorrected ? "check.cleaned.corrected" : "check.cleaned");
  if (!cleaned) {
    return section(title, note(t(`check.not-cleaned.${hasMessage(`check.not-cleaned.${reason}`) ? reason : "other"}`)));
  }
  /** @type {string[]} */
  const files = cleaned.files;
  if (hasSubsets(cleaned)) {
    const save = button(t("check.download", { name: ARCHIVE_NAME }), false, () => saveCleanedFiles(context, cleaned));
    return section(title, note(describeChanges(cleaned)), flexRow(save), element("p", { class: "hint" }, t("check.cleaned.subsets")));
  }
  const [isChanged, isOutdated] = [hasChanges(cleaned), project !== null && !isCorrected];
  const splits = splitFiles(cleaned);
  const step = isCorrected ? "corrected-cleaned" : "cleaned";
  const links = splits.map((file, at) => download(context, file, step, isChanged && isCorrected && at === 0));
  const logs = files.filter((file) => !splits.includes(file)).map((file) =>
    element("a", { href: resultURL(context, file), download: baseName(file) }, t(LOGS.get(baseName(file)) ?? "")));
  return section(
    title,
    note(describeChanges(cleaned)),
    flexRow(links),
    isChanged && tightStack(logs),
    cleaned.converted && element("p", { class: "notice warn" }, t("check.converted")),
    element("p", { class: "hint" }, t(isOutdated ? "check.cleaned.old-labels" : "check.cleaned.hint")),
  );
}

/** @param {any} cleaned what cleaning did, if it succeeded */
export function hasChanges(cleaned) {
  return CHANGES.some((name) => cleaned?.[name] > 0);
}

/** @param {any} cleaned */
export function describeChanges(cleaned) {
  const sentences = CHANGES.filter((name) => cleaned[name] > 0).map((name) => t(`check.changes.${name}`, { count: cleaned[name] }));
  return sentences.join(" ") || t("check.cleaned.unchanged");
}

/** @param {{files: string[]}} cleaned */
function hasSubsets({ files }) {
  return files.includes("clean/README.md");
}

/** @type {(context: Context, files: string[]) => Promise<void>} a browser cannot download a folder */
async function saveArchive(context, files) {
  const members = [];
  for (const path of files) {
    const response = await fetch(resultURL(context, path));
    if (!response.ok) throw new Error(t("check.cleaned.not-saved"));
    members.push({ path, file: new File([await response.blob()], baseName(path)) });
  }
  saveFile(URL.createObjectURL(tar(ARCHIVE_NAME, members)), ARCHIVE_NAME);
}

/** @type {(context: Context, cleaned: any) => Promise<void>} */
export async function saveCleanedFiles(context, cleaned) {
  if (hasSubsets(cleaned)) return await saveArchive(context, cleaned.files);
  // A browser drops a download that has not begun when the next one is requested.
  for (const [index, file] of splitFiles(cleaned).entries()) {
    setTimeout(() => saveFile(resultURL(context, file), savedName(file, "cleaned")), index * DOWNLOAD_GAP_MS);
  }
}

/** @param {{files: string[]}} cleaned */
function splitFiles({ files }) {
  // Training comes first, and the test split last.
  return files.filter((file) => !LOGS.has(baseName(file))).sort((a, b) => Number(a.includes("/test.")) - Number(b.includes("/test.")));
}

/**
 * @param {Context} context
 * @param {any} check
 * @param {Record<string, number> | undefined} tasks the project's counts; undefined if it has been deleted
 * @param {boolean} hasModel whether a model has judged the labels, without which only conflicts are found
 */
export function doubtedSection(context, check, tasks, hasModel) {
  const title = t("check.doubted");
  const { doubted_tasks: count } = check.outcome;
  const limit = !hasModel && element("p", { class: "hint" }, t("check.doubted.only-conflicts"));
  if (count === 0) return section(title, note(t("check.doubted.none")), limit);
  if (check.project === null) {
    const ask = button(t("check.ask"), false, () => openProjectDialog(context, check));
    const found = note(describeDoubts(check.outcome));
    return section(title, found, flexRow(ask), limit);
  }
  if (!tasks) return section(title, note(t("check.project-deleted")));
  const project = { id: check.project };
  const { corrected, state } = check;
  const isCurrent = corrected?.settled === tasks.settled;
  const correct = async () => {
    await context.api.post(`${context.path}/corrections`);
    await context.onChange();
  };
  /** @type {(page: string, text: string, isPrimary?: boolean) => HTMLElement} */
  const link = (page, text, isPrimary) =>
    element("a", { class: isPrimary ? "button primary" : "button", href: pageURL(project, page) }, text);
  const mayCorrect = tasks.settled > 0 && state !== "correcting";
  return section(
    title,
    note(t("check.settled", { settled: tasks.settled, total: count })),
    state === "correcting" && progressOf(t("check.correcting"), check.progress),
    state === "failed" && element("p", { class: "error", role: "alert" }, check.failure),
    corrected && state !== "correcting" && correctedFiles(context, corrected),
    flexRow(
      mayCorrect && button(t(corrected ? "check.correct-again" : "check.correct"), !isCurrent, correct),
      tasks.open > 0 && [link("annotate", t("check.label"), tasks.settled === 0), link("people", t("check.invite"))],
      link("progress", t("check.open-project")),
    ),
    limit,
  );
}

/**
 * @param {Context} context
 * @param {{files: string[], converted: string[], changed: number}} corrected
 */
function correctedFiles(context, { files, converted, changed }) {
  return folded(
    t("check.corrected.not-cleaned"),
    note(t("check.corrected", { count: changed })),
    flexRow(files.map((file) => download(context, file, "corrected", false))),
    converted.length > 0 && element("p", { class: "hint" }, t("check.converted")),
  );
}

/**
 * @param {Context} context
 * @param {any} check
 */
export async function openProjectDialog({ api, path, onChange }, { files, outcome }) {
  const main = files.find((/** @type {any} */ file) => guessSplit(file.name) === "train") ?? files[0];
  const value = t("check.project-name", { file: main.name }).replace(/[\u2066-\u2069]/g, "");
  const name = element("input", { name: "name", value, required: true, dir: "auto" });
  const policy = select("policy", [["1/1", t("check.just-me")], ["2/3", t("check.team")]], "1/1");
  await openFormDialog({
    title: t("check.ask"),
    content: [
      note(describeDoubts(outcome)),
      note(t("check.ask.text")),
      field(t("check.ask.name"), name),
      field(t("check.ask.who"), policy),
    ],
    action: t("check.ask.submit"),
    submit: () => api.post(`${path}/project`, { name: name.value.trim(), policy: policy.value }),
  });
  await onChange();
}

/** @type {(title: string, ...content: unknown[]) => HTMLElement} */
const section = (title, ...content) =>
  element("section", { class: "stack", "aria-label": title }, element("h2", {}, title), content);

/** @type {(text: string) => HTMLElement} */
const note = (text) => element("p", {}, text);

/** @type {(text: string, isPrimary: boolean, action: () => Promise<void>) => HTMLElement} */
const button = (text, isPrimary, action) => busyButton(isPrimary ? "button primary" : "button", text, action);

/**
 * @param {Context} context
 * @param {string} file
 * @param {string} step what was done to it, which becomes part of its name
 * @param {boolean} isPrimary
 */
function download(context, file, step, isPrimary) {
  const name = savedName(file, step);
  const link = { class: isPrimary ? "button primary" : "button", href: resultURL(context, file), download: name };
  return element("a", link, t("check.download", { name }));
}

/** @type {(context: Context, file: string) => string} */
export function resultURL({ api, path }, file) {
  return api.url(`${path}/results/${file.split("/").map(encodeURIComponent).join("/")}`);
}

/** @param {{doubted_rows: number, doubted_tasks: number}} outcome */
function describeDoubts({ doubted_rows: rows, doubted_tasks: tasks }) {
  const found = t("check.doubted.rows", { count: rows });
  return rows === tasks ? found : `${found} ${t("check.doubted.tasks", { count: tasks })}`;
}

/** @type {(file: string, step: string) => string} */
function savedName(file, step) {
  return baseName(file).replace(FULL_EXTENSION, `-${step}$&`);
}

/** @param {string} file */
function baseName(file) {
  return file.slice(file.lastIndexOf("/") + 1);
}
