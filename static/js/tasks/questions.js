// The questions of a form, as tables and filters name them.

import { isComment } from "../answers/forms.js";
import { shapeOf } from "../answers/shapes.js";
import { titleOf } from "../fields/values.js";

/** @typedef {{kind: string, form: {fields: any[], questions: any[]}}} Project */

/**
 * Those that are part of the label. A project of one kind has none.
 *
 * @param {Project} project
 */
export function votedQuestions(project) {
  return shapeOf(project).hasQuestions ? project.form.questions.filter((each) => !isComment(each)) : [];
}

/**
 * @param {Project} project
 * @param {string} name
 */
export function questionTitle(project, name) {
  const question = project.form?.questions.find((each) => each.name === name) ?? { name };
  return titleOf(question);
}

/**
 * Splits a name such as "safe/yes". A label may have slashes, but a question has none.
 *
 * @param {string} qualified
 */
export function splitLabel(qualified) {
  const [question, ...rest] = qualified.split("/");
  return { question, label: rest.join("/") };
}
