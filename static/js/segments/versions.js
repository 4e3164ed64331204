import { valueAt } from "../answers/forms.js";
import { t } from "../i18n/messages.js";
import { newSegment, readRegions } from "./segments.js";

/** @typedef {import("../answers/forms.js").Values} Values */

/** @type {(values: Values, questions: any[], position: number) => import("./segments.js").Answers} */
export function answersAt(values, questions, position) {
  return Object.fromEntries(questions.map((question) => [question.name, valueAt(values, question, position)]));
}

/**
 * What an expert can start from: the segments that have a quorum, and then each answer.
 *
 * @param {import("../answers/votes/form-votes.js").FormVotes} votes
 * @param {import("../answers/forms.js").Part} part the question that asks for segments
 * @param {any[]} questions those about each segment
 * @returns {import("./answer-lanes.js").Version[]}
 */
export function versionsOf(votes, part, questions) {
  const read = (/** @type {Values} */ values) => readRegions(valueAt(values, part.question))
    .map((region, position) => newSegment(region, answersAt(values, questions, position)));
  const answers = votes.all.filter(({ values }) => valueAt(values, part.question) !== "");
  const versions = answers.map(({ annotation: { annotator, set_aside: isSetAside }, values }, index) =>
    ({ name: t("segments.answer", { number: index + 1 }), annotator, isSetAside, segments: read(values) }));
  const { details, label } = votes.standing(part) ?? {};
  return details || label ? [{ name: t("segments.quorum"), segments: read(votes.agreedValues) }, ...versions] : versions;
}
