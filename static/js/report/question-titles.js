// A report knows the questions of a form only by their names.

import { withinSentence } from "../i18n/format.js";

/** A stored message's argument that `FormOutcomes.swift` puts before what was found about one question. */
const QUESTION_NAME = /(\["question '",)("[^"\\]+")/g;

/**
 * Returns the problems with each question's title in place of its name.
 *
 * @type {(problems: import("./checks.js").Problem[], titleOf: (name: string) => string) => import("./checks.js").Problem[]}
 */
export function withQuestionTitles(problems, titleOf) {
  /** @type {(match: string, start: string, name: string) => string} */
  const titled = (_, start, name) => start + JSON.stringify(withinSentence(titleOf(JSON.parse(name))));
  return JSON.parse(JSON.stringify(problems), (key, value) => (key === "message" ? value.replace(QUESTION_NAME, titled) : value));
}
