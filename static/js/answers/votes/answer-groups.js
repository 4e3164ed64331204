import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { markAgainst, markDisagreements } from "../../review/differences.js";
import { said } from "../../ui/said.js";
import { answerText, shapeOf } from "../question-shapes.js";
import { voteDots } from "./vote-count.js";

/**
 * Lists a task's answers. Equal answers are one row with a dot for each, and the words that differ are marked.
 *
 * @param {object} project
 * @param {object} task an item of `GET /projects/:project/tasks`
 * @param {object} [options]
 * @param {typeof answerText} [options.describe] needed for whole forms, whose own parts use this list
 * @param {boolean} [options.showNames]
 * @param {(annotation: object) => Node | Node[] | null} [options.actions] shown beside each name
 * @param {string} [options.reference] the answer to compare with; the default is the task's label
 */
export function answerGroups(project, task, options = {}) {
  const { showNames = false, actions, reference = task.consensus?.label ?? "" } = options;
  const groups = groupAnswers(task.annotations);
  const contents = markedAnswers(project, task, groups, reference, options.describe ?? answerText);
  const rows = groups.map(({ annotations, isSetAside }, index) => {
    const parts = [
      voteDots(annotations.length),
      said(contents[index], { language: task.language }),
      isSetAside && element("span", { class: "note muted" }, t("review.set-aside")),
    ];
    return element(
      "li",
      {},
      element("div", { class: "answer" }, parts),
      showNames && element("ul", { class: "authors note" }, annotations.map((each) => author(each, actions))),
    );
  });
  return element("ul", { class: "answer-groups", "aria-label": t("review.answers") }, rows);
}

/**
 * Joins the answers that the quorum counts as equal, most frequent first. Those that are set aside come last.
 *
 * @returns {{answer: string, annotations: object[], isSetAside: boolean}[]} `answer` is the most common spelling
 */
export function groupAnswers(annotations) {
  return largestFirst(annotations, ({ key, answer, set_aside: isSetAside }) => `${isSetAside} ${key ?? answer}`)
    .map((equal) => ({
      answer: largestFirst(equal, ({ answer }) => answer)[0][0].answer,
      annotations: equal,
      isSetAside: equal[0].set_aside,
    }))
    .sort((a, b) => a.isSetAside - b.isSetAside);
}

function largestFirst(items, keyOf) {
  return [...Map.groupBy(items, keyOf).values()].sort((a, b) => b.length - a.length);
}

function markedAnswers(project, task, groups, reference, describe) {
  const answers = groups.map(({ answer }) => answer);
  // Comments and verified texts are not meant to share their words.
  const isCompared = shapeOf(project)?.isTyped && !["none", "verify"].includes(project.match);
  if (!isCompared) return answers.map((answer) => describe(project, answer, task.chunk));
  return reference === "" ? markDisagreements(answers) : answers.map((answer) => markAgainst(answer, reference));
}

function author(annotation, actions) {
  return element(
    "li",
    {},
    element("bdi", {}, annotation.annotator),
    annotation.suggestion && element("span", {}, t(`review.suggestion.${annotation.suggestion}`)),
    actions?.(annotation),
  );
}
