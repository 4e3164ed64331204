import { answerText } from "../../answers/shapes.js";
import { groupAnswers } from "../../answers/votes/answer-groups.js";
import { holdsFiles, textOf } from "../../fields/values.js";
import { t } from "../../i18n/messages.js";

/** The text by which a task was compared with others: its content, or its most frequent answer. */
export function taskSummary(task, basis, project) {
  const { text, a, b, fields, filename, ordinal } = task.chunk;
  const [first] = countedAnswers(task);
  if (basis === "answer" && first) return answerText(project, first.answer, task.chunk);
  if (a !== null && b !== null) return [text, a, b].filter(Boolean).join(" | ");
  if (fields && text !== null) {
    const others = project.form.fields.slice(1).filter((field) => !holdsFiles(field));
    return [text, ...others.map(({ name }) => fields[name]).flat(2).map(textOf)].filter(Boolean).join(" | ");
  }
  return text ?? t("groups.chunk", { filename, number: ordinal + 1 });
}

/** The groups of equal answers that count, most frequent first. */
export function countedAnswers(task) {
  return groupAnswers(task.annotations).filter(({ isSetAside }) => !isSetAside);
}
