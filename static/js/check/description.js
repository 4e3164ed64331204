// The description of a dataset, which says which files are which splits and subsets. Running with it confirms it.

import { element, folded } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { resultURL } from "./context.js";
import { withoutRoles } from "./roles.js";

const FILE_NAME = "quorum.yaml";
const [MIN_ROWS, MAX_ROWS] = [5, 18];

/**
 * What the editor starts with. After a failure, that is what the user has tried.
 *
 * @param {any} check
 * @returns {string}
 */
export function descriptionText({ outcome, settings }) {
  return outcome?.description ?? settings?.description ?? "version: 2\n";
}

/**
 * The editor. It is folded away, unless the description needs attention.
 *
 * @param {import("./context.js").Context} context
 * @param {any} check
 * @param {boolean} isDoubtful
 */
export function descriptionEditor(context, check, isDoubtful) {
  const { outcome, project } = check;
  const text = descriptionText(check);
  const rows = Math.min(Math.max(text.split("\n").length + 1, MIN_ROWS), MAX_ROWS);
  const attributes = { name: "description", rows, required: true, dir: "ltr", spellcheck: "false" };
  const area = element("textarea", { ...attributes, class: "description", readonly: project !== null }, text);
  const editor = field(t("check.description.text"), area, element("p", { class: "hint" }, t("check.description.hint")));
  const link = { class: "button", href: resultURL(context, FILE_NAME), download: FILE_NAME };
  const download = outcome && element("a", link, t("check.download", { name: FILE_NAME }));
  const form = buildForm([editor], {
    action: t(isDoubtful ? "check.description.confirm" : "check.description.run"),
    look: isDoubtful ? "primary" : "",
    buttons: download,
    // The text has the roles that were chosen on the page.
    submit: () => context.run({ ...withoutRoles(check.settings ?? {}), files: undefined, subset: undefined, description: area.value }),
  }).element;
  if (isDoubtful) return form;
  const fold = folded(t("check.description"), project === null ? form : [editor, element("p", {}, download)]);
  fold.open = check.state === "failed" && !outcome && !check.settings.files;
  return fold;
}

/**
 * Selects the line that a failure names, as in "quorum.yaml: line 3: …".
 *
 * @param {HTMLElement} container
 * @param {string} failure
 */
export function selectFaultyLine(container, failure) {
  const area = container.querySelector("textarea");
  const number = Number(/\.ya?ml\D{1,16}(\d+)/i.exec(failure)?.[1]);
  const lines = area?.value.split("\n") ?? [];
  if (!area || !(number >= 1 && number <= lines.length)) return;
  const end = lines.slice(0, number).join("\n").length;
  area.focus({ preventScroll: true });
  area.setSelectionRange(end - lines[number - 1].length, end);
}
