// The shapes of answer to one question. Each is one class that edits and shows it, and other scripts ask that class.

import { SegmentAnswer } from "../segments/segment-answer.js";
import { ChoiceAnswer } from "./choice-answer.js";
import { LabelSetAnswer } from "./label-set-answer.js";
import { OptionAnswer } from "./option-answer.js";
import { PairAnswer } from "./pair-answer.js";
import { RankingAnswer } from "./rankings/ranking-answer.js";
import { RatingAnswer } from "./rating-answer.js";
import { RelationAnswer } from "./relations/relation-answer.js";
import { SpanAnswer } from "./spans/span-answer.js";
import { TranscriptAnswer } from "./transcript-answer.js";
import { TreeAnswer, TreeSetAnswer } from "./trees/tree-answer.js";
import { WrittenAnswer } from "./written-answer.js";

/**
 * The static members of such a class. `input.js` describes its instances.
 *
 * @typedef {object} Traits
 * @property {string} [shape] the API's `answer_shape`
 * @property {(project: any, answer: string, chunk: any, options: any) => string} [describe] for `answerText`
 * @property {(question: any, answer: string, ends: any) => string} [moveEnds] to the like regions of another answer
 * @property {(answer: string, text: string) => {key: string, text: string}[]} [regionsIn] what `each` asks about
 * @property {(key: string, answer: string) => number} [findRegion] its position in another answer, or -1
 * @property {(question: any, answer: string, other: string) => number[][]} [counterparts] like `findRegion`, for all
 * @property {(answer: string, position: number) => string} [labelAt] a region's label
 * @property {boolean} [isTimed] whether it has segments, which hold the answers about them and show their own votes
 * @property {boolean} [isJSON] whether a stored answer is JSON
 * @property {boolean} [isTyped] whether answers are typed, and compared word by word
 * @property {boolean} [isTranscript]
 * @property {boolean} [hasLabelList] whether the input is a list of labels, which can be of any length
 * @property {boolean} [marksText] whether an answer is marked in the text of one task
 * @property {boolean} [hasQuestions] whether it is made of other questions
 * @property {string} [ownKey] a key that the input uses itself, so that buttons should show another
 */

const SHAPES = {
  transcription: TranscriptAnswer,
  classification: ChoiceAnswer,
  multilabel: LabelSetAnswer,
  rating: RatingAnswer,
  span: SpanAnswer,
  pairwise: PairAnswer,
  ranking: RankingAnswer,
  relations: RelationAnswer,
  text: WrittenAnswer,
  segments: SegmentAnswer,
};

/**
 * The class for the answers to a question. An unknown kind gets the first of its shape.
 *
 * @param {{kind: string, answer_shape?: string, match?: string, options?: unknown}} project
 * @returns {Traits & (new (project: any, options: any) => any)}
 */
export function shapeOf(project) {
  const plain = SHAPES[project.kind] ?? Object.values(SHAPES).find(({ shape }) => shape === project.answer_shape);
  if (plain?.hasLabelList && project.options) return OptionAnswer;
  if (project.match === "path") return plain === LabelSetAnswer ? TreeSetAnswer : TreeAnswer;
  return plain;
}

/**
 * Formats a stored answer for display. Without the task's `chunk`, spans are shown as offsets. A question of a form
 * takes its `Part` in place of that.
 *
 * @param {{swapped?: boolean, limitedTo?: string, about?: (position: number) => string}} [options] `swapped` names the
 *   sides of a comparison as somebody saw them swapped; `limitedTo` is another answer to a form, and only its questions
 *   are shown; `about` is what is said about a segment
 * @returns {string}
 */
export function answerText(project, answer, chunk = {}, options = {}) {
  return shapeOf(project).describe?.(project, answer, chunk ?? {}, options) ?? answer;
}
