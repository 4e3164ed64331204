import { t } from "../i18n/messages.js";
import { kindOf, swapSides } from "./kinds.js";

/**
 * Formats a stored answer for display. Without the task's `chunk`, spans are shown as offsets.
 *
 * @param {{swapped?: boolean}} [options] `swapped` names the sides of a comparison as somebody saw them swapped
 */
export function answerText(project, answer, chunk = {}, { swapped = false } = {}) {
  switch (project.answer_shape) {
    case "label": return kindOf(project).fixedLabels?.[swapped ? swapSides(answer) : answer] ?? answer;
    case "labels": return JSON.parse(answer).join(", ") || t("answers.no-labels");
    case "spans": return spansText(JSON.parse(answer), chunk?.text ?? "");
    default: return answer;
  }
}

function spansText(spans, text) {
  const codePoints = Array.from(text);
  const describe = ({ start, end, label }) =>
    text === ""
      ? t("answers.span-at", { start, end, label })
      : t("answers.span", { text: codePoints.slice(start, end).join(""), label });
  return spans.map(describe).join("; ") || t("answers.no-spans");
}
