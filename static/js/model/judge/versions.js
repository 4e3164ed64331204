// The versions of a judge's instructions, and the dialogs that show and change them.

import { actionButton, element } from "../../dom.js";
import { formatDate } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { checkbox, field } from "../../settings/controls.js";
import { closeButton, openDialog } from "../../ui/dialog.js";
import { openFormDialog } from "../../ui/form-dialog.js";
import { actionsHeader, rowAction } from "../../ui/row-action.js";
import { said, saidInOneLine } from "../../ui/said.js";
import { table } from "../../ui/table.js";
import { MAX_PROMPT_LENGTH } from "../settings-fields.js";
import { describeChange } from "./instruction-changes.js";

/**
 * @typedef {object} Versions
 * @property {import("./subject.js").Subject} subject
 * @property {any} figures those that the page shows
 * @property {any[]} versions newest first, each with its own `figures` if they are known
 * @property {import("../takeover.js").TaskCounts} counts
 * @property {any} judge the connected chat model, or null
 * @property {import("./judge-actions.js").JudgeActions | null} actions null if the user may only look
 */

/** @param {Versions} state */
export function versionSection(state) {
  const { subject, versions, judge, actions } = state;
  const hasSeveralJudges = new Set(versions.map((version) => version.judge)).size > 1;
  const rows = versions.map((version) => {
    const { number, figures, created_at: createdAt } = version;
    const name = t(hasSeveralJudges ? "judge.version.of" : "judge.version", { number, judge: version.judge });
    const earlier = versions.find((other) => other.judge === version.judge && other.number < number);
    const own = figures && subject.figureOf(figures).judge;
    const { matched = 0, compared = 0 } = matchesOf(version) ?? {};
    return [
      element("b", { class: "nowrap" }, name, " ", version.is_in_use && element("span", { class: "badge chosen" }, t("judge.version.in-use"))),
      element("span", { class: "muted nowrap" }, createdAt ? formatDate(createdAt) : "–"),
      saidInOneLine(describeChange(version, earlier)),
      compared > 0 ? t("judge.cases.votes", { support: matched, votes: compared }) : "–",
      typeof own === "number" ? subject.format(own) : "–",
      rowAction(t("judge.version.read"), t("judge.version.read-of", { name }), () => readVersion(name, version, state)),
    ];
  });
  const headers = [...["name", "made", "change", "matched"].map((name) => t(`judge.version.column.${name}`)), t("judge.column.judge"), actionsHeader()];
  const title = element("div", {}, element("h2", {}, t("judge.versions")), element("p", { class: "note muted" }, t("judge.versions.hint")));
  const change = judge && actions && actionButton("button small", t("judge.change"), () => changeInstructions(judge.prompt, state));
  return [element("div", { class: "row heading" }, title, change), table(t("judge.versions"), headers, rows, [3, 4, 5]), comparisonHint(state)];
}

/** @type {(version: any) => {matched: number, compared: number} | null} on the tasks of a fair test, if it graded them */
function matchesOf({ figures }) {
  return figures?.shared?.compared > 0 ? figures.shared : figures;
}

/** @type {(state: Versions) => HTMLElement | null} null if the counts need no explanation */
function comparisonHint({ figures: shown, versions }) {
  const measured = versions.filter((version) => matchesOf(version)?.compared);
  const tasksOf = (/** @type {any} */ version) => {
    const matches = matchesOf(version);
    return `${matches?.compared} ${matches !== version.figures || version.figures.uses_newer_labels}`;
  };
  if (new Set(measured.map(tasksOf)).size < 2) {
    return shown.uses_newer_labels && measured.length > 1 ? element("p", { class: "hint" }, t("judge.versions.same-tasks")) : null;
  }
  const reason = measured.some(({ figures }) => figures.uses_newer_labels) && [" ", t("judge.versions.newer-labels")];
  return element("p", { class: "hint" }, t("judge.versions.other-tasks"), reason);
}

/** @type {(name: string, version: any, state: Versions) => void} */
function readVersion(name, { instructions, prompt }, state) {
  const { judge, actions } = state;
  const reuse = () => {
    dialog.close();
    changeInstructions(prompt, state);
  };
  const buttons = closeButton();
  if (judge && actions && (prompt ?? "") !== (judge.prompt ?? "")) buttons.append(actionButton("button", t("judge.version.reuse"), reuse));
  const text = element("div", { class: "judge-instructions", tabindex: 0, role: "group", "aria-label": name }, said(instructions, { tag: "p" }));
  const dialog = openDialog(name, element("p", { class: "muted" }, t("judge.version.whole")), text, buttons);
}

/** @type {(prompt: string | null, state: Omit<Versions, "versions">) => void} */
export function changeInstructions(prompt, { subject, figures, counts, judge, actions }) {
  const input = field("prompt", t("judge.instructions"), {
    tag: "textarea", rows: 8, maxlength: MAX_PROMPT_LENGTH, dir: "auto", hint: t("judge.instructions.hint"),
  });
  input.querySelector("textarea").value = prompt ?? "";
  const hasLabels = figures.compared > 0;
  const toAll = t("judge.change.sends", { tasks: subject.counted(figures.tasks), address: judge.url });
  const toLabeled = t("judge.change.sends-labeled", { tasks: subject.counted(counts.settled), address: judge.url });
  const sends = element("p", { "aria-live": "polite" });
  const labeledOnly = checkbox("labeled", t("judge.change.labeled-only"));
  const showSends = () => (sends.textContent = labeledOnly.querySelector(":checked") ? toLabeled : toAll);
  labeledOnly.addEventListener("change", showSends);
  openFormDialog({
    title: t("judge.change"),
    content: [
      input,
      sends,
      hasLabels && figures.compared < figures.tasks && labeledOnly,
      hasLabels && element("p", { class: "hint" }, t("judge.change.flatters")),
    ],
    action: t("judge.change.submit"),
    draftName: "instructions",
    submit: (/** @type {any} */ { elements }) =>
      actions?.changeInstructions(elements.prompt.value.trim(), elements.labeled?.checked ? "labeled" : "all"),
  });
  // A draft may have ticked the box.
  showSends();
}
