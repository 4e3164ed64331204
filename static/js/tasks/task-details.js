// The parts of the side panel. `row` is an item of the task search, and `task` the same task with its answers.

import { returnAnswer } from "../annotate/return-answer.js";
import { uncountedAnswers } from "../annotate/uncounted-answers.js";
import { shapeOf } from "../answers/shapes.js";
import { answerGroups } from "../answers/votes/answer-groups.js";
import { actionButton, element, flexRow, stack, tightStack } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount, formatDateTime, formatList, formatSeconds } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { correctLabel } from "../review/correct-label.js";
import { labelHistory } from "../review/label-history.js";
import { said } from "../ui/said.js";
import { actionButtons } from "./action-buttons.js";
import { shortText } from "./columns.js";
import { contestedWords } from "./contested-words.js";
import { explanation } from "./explanation.js";
import { ownName } from "./own-names.js";
import { isSkipped } from "./selection.js";
import { formAnswers } from "./vote-table.js";

export const section = (title, ...content) => tightStack(element("h3", {}, title), content);

const fold = (name, title, content) => element("details", { dataset: { fold: name } }, element("summary", {}, title), content);

/** The reader's own answer, which they can see without opening the task's answers. */
export function ownAnswer(project, { own_answer: answer, chunk }) {
  if (answer === null) return null;
  const text = element("div", { class: "whole-answer" }, said(shortText(project, answer, chunk), { tag: "p" }));
  return section(t("tasks.panel.own-answer"), text);
}

/** @type {(project: any, row: any) => HTMLElement | null} the verdict and the reason of the model in the filter */
export function modelVerdict(project, { prediction, chunk }) {
  if (!prediction?.model) return null;
  const text = element("div", { class: "whole-answer" }, said(shortText(project, prediction.label, chunk), { tag: "p" }));
  const reason = prediction.reason && said(prediction.reason, { tag: "p" });
  return section(t("tasks.panel.verdict", { name: modelTitle(prediction.model) }), [text, reason]);
}

/** Says what opening the answers costs, before they are opened. */
export function hiddenAnswers(page, row, onOpen) {
  // Among settled tasks, only gold ones are hidden.
  const isGold = row.state === "settled";
  const count = row.annotators.length;
  return stack(
    element("p", {}, isGold ? t("tasks.panel.gold") : count > 0 ? t("tasks.panel.has-answers", { count }) : t("tasks.panel.has-verdict")),
    ownAnswer(page.project, row),
    element("p", { class: "notice" }, t("tasks.panel.warning")),
    flexRow(actionButton("button", t("tasks.panel.open-answers"), onOpen)),
  );
}

/** The label, why the task stands so, and who answered what. */
export function answerSections(page, row, task, onChange) {
  const { api, project } = page;
  const { consensus, chunk, words } = task;
  const why = explanation(project, task, row);
  const uncounted = uncountedAnswers(api, project, task);
  if (shapeOf(project).hasQuestions) return [section(why, formAnswers(project, task)), uncounted];
  const label = consensus ? [shortText(project, consensus.label, chunk)] : contestedWords(words ?? []);
  return [
    label.length > 0 && element("div", { class: "task-label" }, said(label, { tag: "p" })),
    section(why, task.annotations.length > 0 && wholeAnswers(page, task, onChange)),
    uncounted,
  ];
}

/** What is needed less often. `task` is null while its answers are not shown. */
export function foldsOf(page, row, task, onChange) {
  const { api, project } = page;
  const listsAnswers = shapeOf(project).hasQuestions && task?.annotations.length > 0;
  return element(
    "div",
    { class: "folds" },
    listsAnswers && fold("answers", t("tasks.panel.whole-answers"), wholeAnswers(page, task, onChange)),
    task && fold("history", t("review.history.title"), labelHistory(api, project, task, { onChange })),
    fold("facts", t("tasks.panel.about"), factsOf(page, row)),
  );
}

function wholeAnswers({ api, project, may }, task, onChange) {
  const sendBack = (annotation) => {
    const click = async () => (await returnAnswer(api, project, annotation)) && onChange();
    const name = t("tasks.panel.return-to", { name: annotation.annotator });
    return actionButton("button small quiet", t("tasks.panel.return"), click, { "aria-label": name });
  };
  return answerGroups(project, task, { describe: shortText, showNames: true, actions: may("adjudicate") ? sendBack : undefined });
}

/** Where the task comes from, with its imported columns. A source or speaker links to all of its tasks. */
function factsOf({ project, may }, row) {
  const { chunk } = row;
  const link = (query, text) => element("a", { href: pageURL(project, "tasks", query) }, text);
  const flagCount = formatCount(row.flags);
  const flags = may("adjudicate") ? element("a", { href: pageURL(project, "review", { show: "flags" }) }, flagCount) : flagCount;
  const times = chunk.start !== null && { start: formatSeconds(chunk.start), end: formatSeconds(chunk.end) };
  const asText = (value) => (typeof value === "string" ? value : JSON.stringify(value));
  const shown = shapeOf(project).hasQuestions ? project.form.fields.map(({ name }) => name) : [];
  const columns = Object.entries(chunk.metadata ?? {}).filter(([name]) => !shown.includes(name));
  const facts = [
    [t("tasks.column.source"), link({ source: chunk.source }, chunk.filename)],
    [t("tasks.panel.chunk"), times && formatCount(chunk.ordinal + 1)],
    [t("tasks.panel.time"), times && t("tasks.panel.span", times)],
    [t("tasks.panel.cut"), chunk.cut === "forced" && t("tasks.panel.forced")],
    [t("tasks.column.group"), ownName(row.group) && link({ group: row.group }, row.group)],
    [t("import-role.task"), String(row.id)],
    [t("tasks.column.item"), ownName(row.item)],
    [t("tasks.column.annotator"), formatList(row.annotators)],
    [t("tasks.column.answered"), row.answered_at && formatDateTime(row.answered_at)],
    [t("tasks.filter.skips"), row.skips > 0 && formatCount(row.skips)],
    [t("tasks.filter.flags"), row.flags > 0 && flags],
    ...columns.map(([name, value]) => [name, asText(value)]),
  ];
  const part = (tag, content) => element(tag, {}, element("bdi", {}, content));
  const entries = facts.filter(([, value]) => value).map(([name, value]) => [part("dt", name), part("dd", value)]);
  return element("dl", { class: "task-facts" }, entries);
}

/** Says why nobody is served a task that is flagged as private. */
export function withheldNotice({ project, may }, { withheld, state }) {
  if (!withheld || state === "discarded") return null;
  const link = may("adjudicate") && element("a", { href: pageURL(project, "review", { show: "flags" }) }, t("flags.decide"));
  return element("p", { class: "notice warn" }, t("flags.withheld"), " ", link);
}

/** What an expert can do with a task. A settled one has "Correct the label" instead of "Set the label". */
export function decisions(page, row, task, onChange) {
  const { id, state } = row;
  const isGold = state === "settled" && (row.hidden || row.consensus?.method === "gold");
  if (state === "discarded" || isGold || !page.may("adjudicate")) return null;
  const buttons = actionButtons(page, () => ({ selection: { tasks: [id] }, count: 1, row }), onChange);
  const href = pageURL(page.project, "review", { show: "contested", task: id });
  const correct = async () => {
    if (await correctLabel(page.api, page.project, task, { onUndo: onChange })) onChange();
  };
  return [
    task?.consensus && actionButton("button", t("tasks.panel.correct"), correct),
    state === "contested" && element("a", { class: "button primary", href }, t("tasks.panel.settle")),
    state === "open" ? buttons.setLabel : buttons.askMore,
    isSkipped(row) && buttons.serveAgain,
    buttons.discard,
  ];
}
