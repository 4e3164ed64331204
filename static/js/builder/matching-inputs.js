import { DEFAULT_OVERLAP, EXACT_OVERLAP } from "../answers/spans/names.js";
import { t } from "../i18n/messages.js";
import { SIMILARITY } from "../settings/project-fields.js";
import { isChoice } from "./outline.js";

/**
 * The settings of the vote on answers that have parts.
 *
 * @param {import("./outline.js").Question} question
 * @param {import("./part-inputs.js").PartInputs} inputs
 */
export function matchingInputs(question, inputs) {
  const { kind, match } = question;
  const tree = {
    value: match === "path",
    set: (/** @type {boolean} */ isOn) => (question.match = isOn ? "path" : undefined),
  };
  const collar = { min: 0, max: 10_000, placeholder: 500, disabled: false };
  const similarity = { ...SIMILARITY, disabled: false };
  const isTested = ["span", "segments", "relations"].includes(kind) && match !== "answer";
  return [
    isChoice(question) && Boolean(question.labels) && inputs.toggle("match", t("builder.tree"), tree),
    match === "path" && inputs.toggle("leaves", t("builder.leaves")),
    kind === "ranking" && inputs.toggle("ties", t("builder.ties"), { value: question.ties ?? true }),
    kind === "relations" && inputs.toggle("transitive", t("builder.transitive")),
    kind === "relations" && !question.transitive && inputs.toggle("symmetric", t("builder.symmetric")),
    kind === "segments" && inputs.number("collar", t("builder.collar"), collar),
    isTested && inputs.number("similarity", t("settings.similarity"), similarity),
  ];
}

/**
 * @param {import("./outline.js").Question} question
 * @param {import("./outline.js").Outline} outline
 * @param {import("./part-inputs.js").PartInputs} inputs
 */
export function edgesInput(question, outline, inputs) {
  if (question.kind !== "span" || question.match === "answer") return null;
  const set = (/** @type {boolean} */ isOn) => {
    outline.openEdges.delete(question);
    question.overlap = isOn ? EXACT_OVERLAP : DEFAULT_OVERLAP;
  };
  return inputs.toggle("overlap", t("settings.exact-edges"), { value: question.overlap === EXACT_OVERLAP, set });
}
