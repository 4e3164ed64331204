// The parts of the side panel. `row` is an item of the task search, and `task` the same task with its answers.

import { returnAnswer } from "../annotate/return-answer.js";
import { uncountedAnswers } from "../annotate/uncounted-answers.js";
import { answerText, shapeOf } from "../answers/shapes.js";
import { actionButton, element, flexRow, stack, tightStack } from "../dom.js";
import { FieldsView } from "../fields/fields-view.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount, formatDateTime, formatList, formatSeconds } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { answerGroups } from "../review/answer-groups.js";
import { FormVotes } from "../review/form-votes.js";
import { labelHistory } from "../review/label-history.js";
import { said } from "../ui/said.js";
import { actionButtons } from "./action-buttons.js";
import { votes } from "./columns.js";
import { contestedWords } from "./contested-words.js";
import { explanation } from "./explanation.js";
import { isSkipped } from "./selection.js";
import { ownName } from "./own-names.js";

export const section = (title, ...content) => tightStack(element("h3", {}, title), content);

/** A text task's text, the two texts of a comparison, or the fields of a form. */
export function contentOf({ api, project }, row) {
  if (shapeOf(project).hasQuestions) {
    const pane = { class: "panel-fields", tabindex: 0, role: "group", "aria-label": t("fields.all") };
    return element("div", pane, new FieldsView(api, project.form, row).element);
  }
  const { text, a, b } = row.chunk;
  const passage = (content) => element("div", { class: "prose" }, said(content, { tag: "p" }));
  return [
    Boolean(text) && passage(text),
    a !== null && [section(t("answers.text.a"), passage(a)), section(t("answers.text.b"), passage(b))],
  ];
}

/** The reader's own answer, which they can see without opening the task's answers. */
export function ownAnswer(project, { own_answer: answer, chunk }) {
  if (answer === null) return null;
  return section(t("tasks.panel.own-answer"), said(answerText(project, answer, chunk), { tag: "p" }));
}

/** Says what opening the answers costs, before they are opened. */
export function hiddenAnswers(page, row, onOpen, onChange) {
  // Among settled tasks, only gold ones are hidden.
  const isGold = row.state === "settled";
  return stack(
    element("p", {}, isGold ? t("tasks.panel.gold") : t("tasks.panel.has-answers", { count: row.annotators.length })),
    ownAnswer(page.project, row),
    element("p", { class: "notice" }, t("tasks.panel.warning")),
    flexRow(
      actionButton("button", t("tasks.panel.open-answers"), onOpen),
      decisions(page, row, onChange),
    ),
  );
}

/** The label, why the task stands so, what can be done, the answers and the history. */
export function answerSections(page, row, task, onChange) {
  const { api, project, may } = page;
  const action = (text, properties, run) =>
    element("button", { type: "button", ...properties, on: { click: async () => (await run()) && onChange() } }, text);
  const sendBack = (annotation) => {
    const name = t("tasks.panel.return-to", { name: annotation.annotator });
    const properties = { class: "button small quiet", "aria-label": name };
    return action(t("tasks.panel.return"), properties, () => returnAnswer(api, project, annotation));
  };
  const { consensus, chunk, words } = task;
  const mayCorrect = may("adjudicate") && consensus !== null && consensus.method !== "gold";
  const correct = async () => {
    // The dialog and its player are many modules, which the list should not wait for.
    const { correctLabel } = await import("../review/correct-label.js");
    return correctLabel(api, project, task, { onUndo: onChange });
  };
  const correctButton = mayCorrect && action(t("tasks.panel.correct"), { class: "button" }, correct);
  const label = consensus ? [answerText(project, consensus.label, chunk)] : contestedWords(words ?? []);
  return [
    stack(
      shapeOf(project).hasQuestions
        ? new FormVotes(project, task).overview()
        : label.length > 0 && element("div", { class: "task-label" }, said(label, { tag: "p" })),
      element("p", {}, votes(project, row), " ", explanation(project, task, row)),
      flexRow(correctButton, decisions(page, row, onChange)),
    ),
    task.annotations.length > 0 &&
      section(
        t("tasks.answer-count", { count: task.annotations.length }),
        answerGroups(project, task, {
          describe: answerText, showNames: true, actions: may("adjudicate") ? sendBack : undefined,
        }),
      ),
    uncountedAnswers(api, project, task),
    section(t("review.history.title"), labelHistory(api, project, task, { onChange })),
  ];
}

/** Where the task comes from, with its imported columns. A source or speaker links to all of its tasks. */
export function factsOf({ project, may }, row) {
  const { chunk } = row;
  const link = (query, text) => element("a", { href: pageURL(project, "tasks", query) }, text);
  const flagCount = formatCount(row.flags);
  const flags = may("adjudicate") ? element("a", { href: pageURL(project, "flags") }, flagCount) : flagCount;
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
    [t("tasks.column.item"), ownName(row.item)],
    [t("tasks.column.annotator"), formatList(row.annotators)],
    [t("tasks.column.answered"), row.answered_at && formatDateTime(row.answered_at)],
    [t("tasks.filter.skips"), row.skips > 0 && formatCount(row.skips)],
    [t("tasks.filter.flags"), row.flags > 0 && flags],
    ...columns.map(([name, value]) => [name, asText(value)]),
  ];
  const part = (tag, content) => element(tag, {}, element("bdi", {}, content));
  const entries = facts.filter(([, value]) => value).map(([name, value]) => [part("dt", name), part("dd", value)]);
  return section(t("tasks.panel.about"), element("dl", { class: "task-facts" }, entries));
}

/** Says why nobody is served a task that is flagged as private. */
export function withheldNotice({ project, may }, { withheld, state }) {
  if (!withheld || state === "discarded") return null;
  const link = may("adjudicate") && element("a", { href: pageURL(project, "flags") }, t("flags.decide"));
  return element("p", { class: "notice warn" }, t("flags.withheld"), " ", link);
}

/** What an expert can do with a task. A settled one has "Correct the label" instead of "Set the label". */
export function decisions(page, row, onChange) {
  const { id, state } = row;
  const isGold = state === "settled" && (row.hidden || row.consensus?.method === "gold");
  if (state === "discarded" || isGold || !page.may("adjudicate")) return null;
  const buttons = actionButtons(page, () => ({ selection: { tasks: [id] }, count: 1, row }), onChange);
  const href = pageURL(page.project, "adjudicate", { task: id });
  return [
    state === "contested" && element("a", { class: "button primary", href }, t("tasks.panel.settle")),
    state === "open" ? buttons.setLabel : buttons.askMore,
    isSkipped(row) && buttons.serveAgain,
    buttons.discard,
  ];
}
