import { hasMessage, t } from "../i18n/messages.js";

export const PAIR_LABELS = { a: t("kind.pair.a"), b: t("kind.pair.b"), tie: t("kind.pair.tie") };

function kind(id, properties) {
  return { name: t(`kind.name.${id}`), ...properties };
}

/**
 * The kinds of task. `shapes.js` says how each is answered.
 *
 * - `name`: shown to the user.
 * - `shape`: the answer shape, which the form for a new project needs before the server has sent it.
 * - `medium`, `hasTextPair`, `minLabels`: as in the server's `TaskKind`.
 * - `fixedLabels`: the labels that the question itself defines, with their display texts.
 */
export const KINDS = {
  transcription: kind("transcription", { shape: "text", medium: "audio" }),
  classification: kind("classification", { shape: "label", minLabels: 2 }),
  multilabel: kind("multilabel", { shape: "labels", minLabels: 1 }),
  rating: kind("rating", { shape: "number" }),
  span: kind("span", { shape: "spans", medium: "text", minLabels: 1 }),
  pairwise: kind("pairwise", { shape: "label", medium: "text", hasTextPair: true, fixedLabels: PAIR_LABELS }),
};

const MAX_LISTED_LABELS = 8;

/** The project's entry in `KINDS`. A kind without an entry gets the defaults of its shape. */
export function kindOf(project) {
  const key = `kind.name.${project.kind}`;
  return KINDS[project.kind] ?? { name: hasMessage(key) ? t(key) : project.kind, shape: project.answer_shape };
}

/** The labels that annotators choose from. */
export function labelChoices(project) {
  const { fixedLabels } = kindOf(project);
  return fixedLabels ? Object.keys(fixedLabels) : project.labels;
}

/** The answer to a comparison whose texts have changed places. */
export function swapSides(choice) {
  return { a: "b", b: "a" }[choice] ?? choice;
}

/** What a project asks, in a few words: its first question, or else that question's kind. */
export function describeQuestions({ form: { questions: [first] } }) {
  return first.title || kindOf(first).name;
}

/** The project's kind with its labels or scale, in one line. */
export function describeKind(project) {
  const name = project.kind === "form" ? describeQuestions(project) : kindOf(project).name;
  const { labels, scale } = project;
  if (labels.length > MAX_LISTED_LABELS) return t("kind.with-label-count", { name, count: labels.length });
  if (labels.length > 0) return t("kind.with-labels", { name, labels: labels.join(", ") });
  return scale ? t("kind.with-scale", { name, ...scale }) : name;
}

/** The project's quorum policy in words. */
export function describePolicy({ policy, form }) {
  const [agree, max] = policy.split("/").map(Number);
  if (max === 1) return t("kind.policy.first");
  const asked = form.questions.filter(({ retired }) => !retired);
  const match = asked.length === 1 && ["word", "label", "overlap"].includes(asked[0].match) ? asked[0].match : "whole";
  const tolerance = Math.max(0, ...asked.map((question) => question.tolerance ?? 0));
  return t(`kind.policy.${match}`, { agree, max }) + (tolerance > 0 ? ` ${t("kind.policy.median", { tolerance })}` : "");
}
