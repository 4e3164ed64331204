// What Review adds to the input of each kind. Spans, relations and segments draw their votes themselves.

import { shapeOf } from "../question-shapes.js";
import { withLabelDisputes } from "./label-disputes.js";
import { withOptionVotes } from "./option-votes.js";
import { withProposals } from "./proposals.js";
import { withWordDisputes } from "./word-disputes.js";

/** @typedef {new (project: any, options: any) => any} Widget */

/** @type {Record<string, (Base: Widget) => Widget>} */
const EXTENSIONS = {
  classification: withOptionVotes,
  rating: withOptionVotes,
  pairwise: withOptionVotes,
  multilabel: (Base) => withLabelDisputes(withOptionVotes(Base)),
  ranking: withProposals,
  text: withProposals,
  transcription: (Base) => withWordDisputes(withProposals(Base)),
};

/**
 * A class of input that also shows the votes.
 *
 * @param {any} project or a question
 * @param {Widget} [Base] the input for annotators
 */
export function withVotes(project, Base = shapeOf(project)) {
  return EXTENSIONS[project.kind]?.(Base) ?? Base;
}
