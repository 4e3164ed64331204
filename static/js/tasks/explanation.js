import { readValues, valueAt } from "../answers/forms.js";
import { groupAnswers } from "../answers/votes/answer-groups.js";
import { t } from "../i18n/messages.js";
import { winnerName } from "./data-names.js";

/** The methods by which a task gets its label without a vote. */
const UNVOTED = new Set(["gold", "prediction", "adjudicated"]);

/**
 * Why a task stands as it does, in the reader's language.
 *
 * @param {object} task an item of `GET /projects/:project/tasks`
 * @param {object} row the same task in the task search
 */
export function explanation(project, { state, consensus, annotations, words, questions }, row) {
  const needed = Number.parseInt(project.policy, 10) + row.extra_agree;
  const counted = annotations.filter((annotation) => !annotation.set_aside);
  if (state === "discarded") return t(row.replaced ? "tasks.why.replaced" : "tasks.why.discarded");
  if (consensus) {
    const values = { support: consensus.support, votes: consensus.votes, needed };
    if (UNVOTED.has(consensus.method)) return t(`tasks.why.${consensus.method}`, values);
    if (consensus.votes === 1) return t("tasks.why.alone");
    const preferred = preference(project, consensus.label, counted);
    return preferred ?? t(consensus.method === "quorum" ? "tasks.why.quorum" : "tasks.why.parts", values);
  }
  if (row.second_look) return t("tasks.why.second-look");
  if (counted.length === 0) return t("tasks.why.unanswered");
  const next = t(`tasks.why.${state}`);
  if (questions) return next;
  const unsettledWords = words?.filter((word) => !word.settled).length;
  if (unsettledWords > 0) return `${t("tasks.why.words", { count: unsettledWords, needed })} ${next}`;
  const values = { support: groupAnswers(counted)[0].annotations.length, votes: counted.length, needed };
  return `${t(project.match === "answer" ? "tasks.why.short" : "tasks.why.short-parts", values)} ${next}`;
}

/** How many preferred the winner of the project's only comparison, or null if there is none. */
function preference({ kind, form }, label, annotations) {
  const [question, ...others] = form.questions.filter((each) => each.kind === "pairwise");
  if (!question || others.length > 0) return null;
  const choiceIn = (answer) => (kind === "form" ? valueAt(readValues(form, answer), question) : answer);
  const [winner, choices] = [choiceIn(label), annotations.map(({ answer }) => choiceIn(answer)).filter(Boolean)];
  if (winner !== "a" && winner !== "b") return null;
  const support = choices.filter((choice) => choice === winner).length;
  return t("tasks.why.preferred", { support, votes: choices.length, name: winnerName(form, question, winner) });
}
