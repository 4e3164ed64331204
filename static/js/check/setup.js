// How a data set is read: each file's split, the roles of its columns, and what cleaning may do.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { splitName } from "../report/checks.js";
import { field, labeledBox, select } from "../ui/field.js";
import { buildForm } from "../ui/form.js";

const SPLIT_WORDS = {
  train: /^train(ing)?(set|data)?$/,
  validation: /^(val|valid|validation|dev|devel|eval)(set|data)?$/,
  test: /^(test|testing|holdout)(set|data)?$/,
};
const ROLES = ["label", "text", "id", "group"];
const RESEMBLANCES = ["duplicates.semantic", "duplicates.pictures"];

/** @param {string} filename */
export function isSettingsFile(filename) {
  return /\.ya?ml$/i.test(filename);
}

/** @param {string} filename */
export function isTable(filename) {
  return !isSettingsFile(filename) && !/\.txt$/i.test(filename);
}

/**
 * The split that a file's name suggests. The last word counts, as in `train_test_split-test.csv`.
 *
 * @param {string} filename
 */
export function guessSplit(filename) {
  const words = filename.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase().split(/[^a-z]+/).reverse();
  for (const word of words) {
    for (const [split, pattern] of Object.entries(SPLIT_WORDS)) if (pattern.test(word)) return split;
  }
  return null;
}

/**
 * @param {any} check
 * @param {import("../report/checks.js").Report | null} report says which columns there are, and which were detected
 * @param {(settings: object) => Promise<void>} run
 */
export function setupForm(check, report, run) {
  /** @type {string[]} */
  const uploads = check.files.map((/** @type {any} */ file) => file.name);
  const [names, settingsFile] = [uploads.filter(isTable), uploads.filter(isSettingsFile).at(-1)];
  const settings = check.settings ?? { files: names.map((name) => ({ name, split: guessSplit(name) ?? "train" })) };
  const splits = report?.inputs.map(({ split }) => split) ?? [];
  const canCompare = report?.checks.some(({ id, verdict }) => RESEMBLANCES.includes(id) && verdict !== "skipped");
  const options = [
    splits.length > 1 && splits.includes("test") && "keep_test",
    splits.length === 1 && "divide",
    (settings.drop_empty || report?.settings.columns.text) && "drop_empty",
    (settings.unify_labels || report?.settings.columns.label) && "unify_labels",
    canCompare && "join_similar",
    (settings.drop_violations || report?.checks.some(({ id }) => id.startsWith("rules."))) && "drop_violations",
    (settings.accept_loss || check.outcome?.not_cleaned === "nothing_left") && "accept_loss",
  ].flatMap((name) => name || []);
  const content = [
    settingsFile && element("p", { class: "hint" }, t("check.settings-hint", { name: settingsFile })),
    names.length > 1 && element("div", { class: "columns" }, names.map((name, at) => splitField(name, at, settings))),
    element("div", { class: "columns" }, ROLES.map((role) => roleField(role, settings[role], report))),
    options.map((name) => labeledBox({ name, checked: settings[name] === true }, t(`check.option.${name}`))),
  ];
  const chosenFiles = () =>
    names
      .map((name, at) => ({ name, split: names.length > 1 ? form.elements[`file-${at}`].value : "train" }))
      .filter(({ split }) => split !== "");
  /** @type {any} */
  const form = buildForm(content, {
    action: t("check.again"),
    check: () => (chosenFiles().length > 0 ? null : ["file-0", t("check.no-file-chosen")]),
    submit: () =>
      run({
        files: chosenFiles(),
        settings_file: settingsFile,
        ...Object.fromEntries(ROLES.map((role) => [role, form.elements[role].value || undefined])),
        ...Object.fromEntries(options.map((name) => [name, form.elements[name].checked])),
      }),
  }).element;
  const isUnsure = !report || (names.length > 1 && !names.every(guessSplit)) || options.includes("accept_loss");
  const label = report?.settings.columns.label?.column;
  const summary = [t("check.setup"), report && (label ? t("check.label-is", { label }) : t("check.no-label"))];
  return element(
    "details",
    { open: isUnsure },
    element("summary", {}, summary[0], " ", element("span", { class: "muted" }, summary[1])),
    form,
  );
}

/**
 * @param {string} name
 * @param {number} index
 * @param {any} settings
 */
function splitField(name, index, settings) {
  /** @type {[string, string][]} */
  const options = Object.keys(SPLIT_WORDS).map((split) => [split, splitName(split)]);
  const chosen = settings.files.find((/** @type {any} */ file) => file.name === name)?.split ?? "";
  return field(name, select(`file-${index}`, [...options, ["", t("check.leave-out")]], chosen));
}

/**
 * @param {string} role
 * @param {string | undefined} chosen
 * @param {import("../report/checks.js").Report | null} report
 */
function roleField(role, chosen, report) {
  const used = role === "group" ? report?.settings.columns.groups[0] : report?.settings.columns[role];
  const detected = used ? t("check.detected", { column: used.column }) : t("check.detected-none");
  const columns = new Set([...(report?.inputs.flatMap((input) => input.columns) ?? []), chosen ?? "none"]);
  columns.delete("none");
  /** @type {[string, string][]} */
  const options = [["", chosen || !report ? t("check.detect") : detected]];
  for (const column of columns) options.push([column, column]);
  if (role !== "group") options.push(["none", t("check.no-column")]);
  const hint = element("p", { class: "hint" }, t(`check.role.${role}.hint`));
  return field(t(`check.role.${role}`), select(role, options, chosen ?? ""), hint);
}
