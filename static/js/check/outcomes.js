// What one can do with a checked data set: download it cleaned, or have people correct its doubted labels.

import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { hasMessage, t } from "../i18n/messages.js";
import { progressOf } from "../report/report-view.js";
import { field, select } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { withAction } from "../ui/row-action.js";

/**
 * @typedef {object} Context
 * @property {any} api
 * @property {string} path the check's
 * @property {() => Promise<void>} onChange
 * @property {(message: string) => string} failureText
 */

const CHANGE_LOG = "clean/changes.csv";

/**
 * @param {Context} context
 * @param {any} check
 */
export function cleanedSection(context, { outcome: { cleaned, not_cleaned: reason }, project }) {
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
  const links = files.map((file, at) => download(context, file, isChanged && at === 0 && project === null));
  return section(
    title,
    note(isChanged ? t("check.cleaned.changes", { dropped, moved }) : t("check.cleaned.unchanged")),
    element("div", { class: "row" }, links),
    isChanged && element("p", {}, element("a", fileLink(context, CHANGE_LOG), t("check.cleaned.log"))),
    element("p", { class: "hint" }, t("check.cleaned.hint")),
  );
}

/**
 * @param {Context} context
 * @param {any} check
 * @param {Record<string, number> | undefined} tasks the project's counts; undefined if it has been deleted
 */
export function doubtedSection(context, check, tasks) {
  const title = t("check.doubted");
  const { doubted_rows: rows, doubted_tasks: count } = check.outcome;
  if (count === 0) return section(title, note(t("check.doubted.none")));
  if (check.project === null) {
    const ask = button(t("check.ask"), false, () => openProjectDialog(context, check));
    return section(title, note(t("check.doubted.rows", { count: rows })), element("div", { class: "row" }, ask));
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
    state === "failed" && element("p", { class: "error", role: "alert" }, context.failureText(check.failure)),
    corrected && correctedFiles(context, corrected, isCurrent),
    element(
      "div",
      { class: "row" },
      mayCorrect && button(t(corrected ? "check.correct-again" : "check.correct"), !isCurrent, correct),
      tasks.open > 0 && [link("annotate", t("check.label"), tasks.settled === 0), link("people", t("check.invite"))],
      link("progress", t("check.open-project")),
    ),
  );
}

/**
 * @param {Context} context
 * @param {{files: string[], converted: string[], changed: number}} corrected
 * @param {boolean} isCurrent
 */
function correctedFiles(context, { files, converted, changed }, isCurrent) {
  return [
    note(t("check.corrected", { count: changed })),
    element("div", { class: "row" }, files.map((file, at) => download(context, file, isCurrent && at === 0, true))),
    converted.length > 0 && element("p", { class: "hint" }, t("check.converted")),
  ];
}

/**
 * @param {Context} context
 * @param {any} check
 */
async function openProjectDialog({ api, path, onChange }, { files, outcome }) {
  const value = t("check.project-name", { file: files[0].name }).replace(/[\u2066-\u2069]/g, "");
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
const button = (text, isPrimary, action) =>
  withAction(element("button", { class: isPrimary ? "button primary" : "button", type: "button" }, text), action);

/** @type {(context: Context, file: string) => object} */
const fileLink = ({ api, path }, file) => ({
  href: api.url(`${path}/results/${file.split("/").map(encodeURIComponent).join("/")}`),
  download: file.split("/")[1],
});

/**
 * @param {Context} context
 * @param {string} file
 * @param {boolean} isPrimary
 * @param {boolean} [isCorrected]
 */
function download(context, file, isPrimary, isCorrected = false) {
  const text = t(isCorrected ? "check.download-corrected" : "check.download-cleaned", { name: file.split("/")[1] });
  return element("a", { class: isPrimary ? "button primary" : "button", ...fileLink(context, file) }, text);
}
