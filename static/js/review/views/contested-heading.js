import { marksNames } from "../../answers/spans/names.js";
import { t } from "../../i18n/messages.js";

/**
 * Says what a contested task needs from the reviewer now.
 *
 * @param {any} project
 * @param {any} task
 * @param {{open: number, agreed: number} | null} first the input's disputes when the task opened
 * @param {{open: number, outvoted?: number} | null} now
 * @returns {[title: string, sequel?: string]}
 */
export function contestedSentences(project, task, first, now) {
  const { open = 0, outvoted = 0 } = now ?? {};
  const count = countedAnswers(task);
  const subject = subjectOf(project);
  if (!first || first.open === 0 || (subject === "parts" && first.open + first.agreed === 1)) {
    // Another expert may have decided the task before it had answers that differ.
    return [count > 1 ? t("adjudicate.question.answers", { count }) : t("adjudicate.question.second-opinion")];
  }
  if (open === 0 && outvoted > 0) return [t("adjudicate.question.none-left"), t("adjudicate.question.outvoted", { count: outvoted })];
  if (open === 0) return [t("adjudicate.question.none-left")];
  const title = t(`adjudicate.question.${subject}`, { count: open });
  if (first.agreed === 0 || open < first.open) return [title];
  return [title, t("adjudicate.question.agreed", { count: first.agreed })];
}

/** @param {{annotations: {set_aside: boolean}[]}} task */
function countedAnswers({ annotations }) {
  return annotations.filter((annotation) => !annotation.set_aside).length;
}

/**
 * What the disputes of a project are called.
 *
 * @param {{form: {questions: {kind: string, labels?: string[], match?: string, retired?: boolean}[]}}} project
 */
function subjectOf({ form }) {
  const voted = form.questions.filter(({ retired, match }) => !retired && match !== "none");
  if (voted.every(marksNames)) return "names";
  return voted.every(({ kind }) => kind === "transcription") ? "words" : "parts";
}
