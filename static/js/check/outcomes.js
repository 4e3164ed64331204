// What one can do with a checked data set: download it cleaned, or have people correct its doubted labels.

import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { hasMessage, t } from "../i18n/messages.js";
import { progressOf } from "../report/report-view.js";
import { field, select } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { busyButton } from "../ui/row-action.js";
import { checkCorrected, nameAfter, resultURL } from "./corrected.js";
import { guessSplit } from "./setup.js";

/**
 * @typedef {object} Context
 * @property {any} api
 * @property {string} path the check's
 * @property {() => Promise<void>} onChange
 * @property {any} report
 */

const CHANGE_LOG = "clean/changes.csv";

/**
 * @param {Context} context
 * @param {any} check
 */
export function cleanedSection(context, { outcome: { cleaned, not_cleaned: reason }, project, settings }) {
  const title = t("check.cleaned");
  if (!cleaned) {
    return section(title, note(t(`check.not-cleaned.${hasMessage(`check.not-cleaned.${reason}`) ? reason : "other"}`)));
  }
  const { dropped, moved } = cleaned;
  const isChanged = dropped + moved > 0;
  /** @type {string[]} */
  const files = cleaned.files.filter((/** @type {string} */ file) => file !== CHANGE_LOG);
  // Training comes first, and the test split last.
  files.sort((a, b) => Number(a.includes("/test.")) - Number(b.includes("/test.")));
  const isCorrected = settings.files.every((/** @type {any} */ { name }) => name === nameAfter(name, "corrected"));
  const step = isCorrected ? "corrected-cleaned" : "cleaned";
  const links = files.map((file, at) => download(context, file, step, isChanged && at === 0 && project === null));
  const log = { href: resultURL(context, CHANGE_LOG), download: "changes.csv" };
  return section(
    title,
    note(isChanged ? t("check.cleaned.changes", { dropped, moved }) : t("check.cleaned.unchanged")),
    element("div", { class: "row" }, links),
    isChanged && element("p", {}, element("a", log, t("check.cleaned.log"))),
    element("p", { class: "hint" }, t(project === null ? "check.cleaned.hint" : "check.cleaned.old-labels")),
  );
}

/**
 * @param {Context} context
 * @param {any} check
 * @param {Record<string, number> | undefined} tasks the project's counts; undefined if it has been deleted
 * @param {boolean} hasModel whether a model has judged the labels, without which only conflicts are found
 */
export function doubtedSection(context, check, tasks, hasModel) {
  const title = t("check.doubted");
  const { doubted_rows: rows, doubted_tasks: count } = check.outcome;
  const limit = !hasModel && element("p", { class: "hint" }, t("check.doubted.only-conflicts"));
  if (count === 0) return section(title, note(t("check.doubted.none")), limit);
  if (check.project === null) {
    const ask = button(t("check.ask"), false, () => openProjectDialog(context, check));
    const found = note(t("check.doubted.rows", { count: rows }));
    return section(title, found, element("div", { class: "row" }, ask), limit);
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
    corrected && state !== "correcting" && correctedFiles(context, check, isCurrent),
    element(
      "div",
      { class: "row" },
      mayCorrect && button(t(corrected ? "check.correct-again" : "check.correct"), !isCurrent, correct),
      tasks.open > 0 && [link("annotate", t("check.label"), tasks.settled === 0), link("people", t("check.invite"))],
      link("progress", t("check.open-project")),
    ),
    limit,
  );
}

/**
 * @param {Context} context
 * @param {any} check
 * @param {boolean} isCurrent
 */
function correctedFiles(context, check, isCurrent) {
  /** @type {{files: string[], converted: string[], changed: number}} */
  const { files, converted, changed } = check.corrected;
  const clean = button(t("check.clean-corrected"), isCurrent, () => checkCorrected(context, check));
  return [
    note(t("check.corrected", { count: changed })),
    note(t("check.corrected.not-cleaned")),
    element("div", { class: "row" }, clean, files.map((file) => download(context, file, "corrected", false))),
    converted.length > 0 && element("p", { class: "hint" }, t("check.converted")),
  ];
}

/**
 * @param {Context} context
 * @param {any} check
 */
async function openProjectDialog({ api, path, onChange }, { files, outcome }) {
  const main = files.find((/** @type {any} */ file) => guessSplit(file.name) === "train") ?? files[0];
  const value = t("check.project-name", { file: main.name }).replace(/[\u2066-\u2069]/g, "");
  const name = element("input", { name: "name", value, required: true, dir: "auto" });
  const policy = select("policy", [["1/1", t("check.just-me")], ["2/3", t("check.team")]], "1/1");
  await openFormDialog({
    title: t("check.ask"),
    content: [
      note(t("check.ask.text", { count: outcome.doubted_tasks })),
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
  const name = nameAfter(file.split("/")[1], step);
  const link = { class: isPrimary ? "button primary" : "button", href: resultURL(context, file), download: name };
  return element("a", link, t("check.download", { name }));
}
