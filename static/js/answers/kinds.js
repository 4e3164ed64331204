import { formatCount } from "../i18n/format.js";
import { PAIR_LABELS, PairAnswer } from "./pair-answer.js";

/**
 * The kinds of task. No other script names a kind: they switch on the project's `answer_shape`.
 *
 * - `name`, `description`: shown to the user.
 * - `shape`: the answer shape, which the form for a new project needs before the server has sent it.
 * - `medium`, `hasTextPair`: as in the server's `TaskKind`.
 * - `fixedLabels`: the labels that the question itself defines, with their display texts.
 * - `Widget`: replaces the shape's usual input.
 */
export const KINDS = {
  transcription: { name: "Transcription", description: "Write down what is said.", shape: "text", medium: "audio" },
  classification: { name: "Classification", description: "Pick one of your labels.", shape: "label" },
  multilabel: { name: "Multi-label", description: "Pick every label that fits, or none.", shape: "labels" },
  rating: { name: "Rating", description: "Pick a number on a scale.", shape: "number" },
  span: { name: "Spans", description: "Mark parts of a text and label them.", shape: "spans", medium: "text" },
  pairwise: {
    name: "Comparison",
    description: "Say which of two texts is better. Import tables with columns a and b.",
    shape: "label",
    medium: "text",
    hasTextPair: true,
    fixedLabels: PAIR_LABELS,
    Widget: PairAnswer,
  },
};

const MAX_LISTED_LABELS = 8;

/** The project's entry in `KINDS`. A kind without an entry gets the defaults of its shape. */
export function kindOf(project) {
  return KINDS[project.kind] ?? { name: project.kind, shape: project.answer_shape };
}

/** The labels that annotators choose from. */
export function labelChoices(project) {
  const { fixedLabels } = kindOf(project);
  return fixedLabels ? Object.keys(fixedLabels) : project.labels;
}

/** The project's kind with its labels or scale, in one line. */
export function describeKind(project) {
  const { name } = kindOf(project);
  const { labels, scale } = project;
  if (labels.length > MAX_LISTED_LABELS) return `${name} with ${formatCount(labels.length)} labels`;
  if (labels.length > 0) return `${name}: ${labels.join(", ")}`;
  return scale ? `${name} from ${scale.lowest} to ${scale.highest}` : name;
}

/** The project's quorum policy, as a phrase that follows "A task". */
export function describePolicy({ policy, match, tolerance }) {
  const [agree, maxAnswers] = policy.split("/");
  if (maxAnswers === "1") return "settles with its first answer";
  const unit = { word: "each word", label: "each label", overlap: "each span" }[match];
  if (unit) return `settles when ${unit} has ${agree} of at most ${maxAnswers} votes`;
  return match === "median" && tolerance > 0
    ? `settles when ${agree} of at most ${maxAnswers} ratings are within ${tolerance} of each other`
    : `settles when ${agree} of at most ${maxAnswers} answers match`;
}
