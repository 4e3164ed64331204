// The shapes of a whole answer, which is to one question or to a form. A form's parts use `question-shapes.js`.

import { FormAnswer } from "./form-answer.js";
import * as questions from "./question-shapes.js";

/** @type {typeof questions.shapeOf} */
export const shapeOf = (project) => (project.kind === "form" ? FormAnswer : questions.shapeOf(project));

/** @type {typeof questions.answerText} */
export const answerText = (project, answer, chunk = {}, options = {}) =>
  shapeOf(project).describe?.(project, answer, chunk ?? {}, options) ?? answer;
