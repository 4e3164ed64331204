// The lines of a history: who did what, and when.

import { answerText } from "../answers/shapes.js";
import { actionButton, element } from "../dom.js";
import { formatDateTime, formatList } from "../i18n/format.js";
import { t, tNodes } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { errorKindName } from "./error-kinds.js";

/**
 * An item of a `.decisions` list.
 *
 * @param {(string | Node)[]} sentence
 * @param {object} details
 * @param {string} details.at
 * @param {string} [details.undone] says that it was undone
 * @param {string[]} [details.errors]
 * @param {string} [details.note]
 * @param {unknown[]} [details.results] a paragraph each
 * @param {Node | false} [details.action]
 */
export function historyEntry(sentence, { at, undone, errors = [], note = "", results = [], action }) {
  return element(
    "li",
    { class: undone ? "undone" : null },
    [sentence, ...results].map((content) => element("p", {}, content)),
    note !== "" && said(note, { tag: "p" }),
    element(
      "p",
      { class: "row note muted" },
      element("time", { datetime: at }, formatDateTime(at)),
      errors.length > 0 && element("span", {}, formatList(errors.map(errorKindName))),
      undone && element("span", {}, undone),
    ),
    action,
  );
}

export function undoButton(onClick) {
  return actionButton("button small", t("common.undo"), onClick);
}

/**
 * What an expert did, as a sentence. `replaces` is the earlier label if the decision is a correction. With `swapped`,
 * compared texts are named by their position.
 *
 * @param {any} project
 * @param {any} decision
 * @param {{chunk?: object, replaces?: {label: string}, swapped?: boolean}} context
 */
export function describeDecision(project, decision, { chunk, replaces, swapped } = {}) {
  const quote = (label) => said(answerText(project, label, chunk, { swapped, omitsSoleTitle: true }));
  const name = element("bdi", {}, decision.expert);
  if (decision.action === "discard") return tNodes("review.history.discarded", { name });
  if (decision.action === "more_votes" && decision.votes === 0) return tNodes("review.history.reopened", { name });
  if (decision.action === "more_votes") return tNodes("review.history.asked", { name, count: decision.votes });
  const label = quote(decision.label);
  if (replaces) return tNodes("review.history.corrected", { name, label, earlier: quote(replaces.label) });
  return tNodes(decision.group_act === null ? "review.history.decided" : "review.history.grouped", { name, label });
}

/** The entry for an adjudication or an action on a group. Without `undo`, it has no button. */
export function recordEntry(project, sentence, record, undo) {
  const action = undo && record.can_undo && !project.archived_at && undoButton(undo);
  const undone = record.undone_at !== null && t("review.undone");
  return historyEntry(sentence, { ...record, at: record.created_at, undone, action });
}
