import { answerText, shapeOf } from "../answers/question-shapes.js";
import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { voteCount } from "./vote-count.js";

/**
 * Lists the labels or relations that are disputed, with their votes. Returns null if there are none, and for spans,
 * whose input shows them in the text.
 *
 * @param {any} project a project of one kind, or a question as such a project
 * @param {{undecided: {part?: unknown, votes: number}[]} | undefined} details of the contested question
 * @param {object} chunk see `answerText`
 */
export function disputedParts(project, details, chunk) {
  const undecided = details?.undecided.filter(({ part }) => part !== undefined) ?? [];
  if (undecided.length === 0 || shapeOf(project).marksText) return null;
  const items = undecided.map(({ part, votes }) =>
    element("span", { class: "disputed-part" }, voteCount(votes), said(answerText(project, JSON.stringify([part]), chunk))));
  return element("p", { class: "row disputed-parts" }, element("b", {}, t("review.disputed")), items);
}
