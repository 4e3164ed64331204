import { valueAt } from "../answers/forms.js";
import { t } from "../i18n/messages.js";
import { counterparts } from "./comparison.js";
import { newSegment, readRegions } from "./segments.js";

/** @typedef {import("../answers/forms.js").Values} Values */

/** @type {(values: Values, questions: any[], position: number) => import("./segments.js").Answers} */
export function answersAt(values, questions, position) {
  return Object.fromEntries(questions.map((question) => [question.name, valueAt(values, question, position)]));
}

/**
 * What an expert can start from: the segments that have a quorum, and then each answer.
 *
 * @param {import("../review/form-votes.js").FormVotes} votes
 * @param {import("../answers/forms.js").Part} part the question that asks for segments
 * @param {any[]} questions those about each segment
 * @param {number} agree
 * @returns {import("./answer-lanes.js").Version[]}
 */
export function versionsOf(votes, part, questions, agree) {
  const read = (/** @type {Values} */ values) => readRegions(valueAt(values, part.question))
    .map((region, position) => newSegment(region, answersAt(values, questions, position)));
  const answers = votes.values.filter((values) => valueAt(values, part.question) !== "").map(read);
  const versions = answers.map((segments, index) => ({ name: t("segments.answer", { number: index + 1 }), segments }));
  const { details, label } = votes.standing(part) ?? {};
  if (!details && !label) return versions;
  const segments = details
    ? withAgreedAnswers(readRegions(JSON.stringify(details.draft)), answers, questions, part.question, agree)
    : read(votes.settledValues);
  return [{ name: t("segments.quorum"), segments }, ...versions];
}

/**
 * The server votes on no question about contested segments. This fills in what a quorum gave letter for letter.
 *
 * @param {import("./segments.js").Region[]} regions
 * @param {import("./segments.js").Segment[][]} answers
 * @param {any[]} questions
 * @param {{labels?: string[]}} settings
 * @param {number} agree
 */
function withAgreedAnswers(regions, answers, questions, { labels }, agree) {
  return regions.map((region, position) => {
    const twins = answers.flatMap((segments) => {
      const found = counterparts(regions, segments, !labels?.length)[position];
      const isOneToOne = found.length === 1 && counterparts(segments, regions, !labels?.length)[found[0]].length === 1;
      return isOneToOne ? segments[found[0]] : [];
    });
    return newSegment(region, Object.fromEntries(questions.map((question) => {
      const given = twins.map((twin) => twin.answers[question.name]);
      const agreed = given.find((value) => given.filter((other) => other === value).length >= (question.agree ?? agree));
      return [question.name, agreed ?? ""];
    })));
  });
}
