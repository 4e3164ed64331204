// The quality of a form, question by question.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { questionTitle } from "../tasks/questions.js";
import { table } from "../ui/table.js";
import { alikeCell, errorRateCell, formatCoefficient, matchRateCell } from "./rate-cells.js";

/**
 * @typedef {{name: string, annotators: any[], models: any[]}} Accuracies those on one question
 * @typedef {(question: Accuracies, subject: any) => any} ShareOf finds that of one person or model
 */

/**
 * The agreement that the server found to suit the question. Segments have no alpha, but a mean similarity.
 *
 * @param {any} agreement
 */
export function alphaOf(agreement) {
  const { metric, overall } = agreement;
  if (metric !== "mean_similarity" || overall.value === null) return overall;
  return { value: overall.value, interval: { low: overall.value, high: overall.value }, isSimilarity: true };
}

/**
 * How often each question settles, and how well people agree on it.
 *
 * @param {any[]} questions
 */
export function questionTable(questions) {
  const keys = ["quality.questions.question", "quality.questions.settled", "quality.pairs", "quality.kappa", "quality.questions.accepted"];
  const rows = questions.map(({ title, settled, agreement, accepted }) => [
    element("bdi", {}, title),
    settled ? matchRateCell(settled) : "–",
    agreement ? errorRateCell(agreement.percent) : "–",
    formatCoefficient(agreement?.fleiss_kappa.value ?? null),
    accepted ? matchRateCell(accepted) : "–",
  ]);
  const isFilled = (/** @type {unknown} */ _, /** @type {number} */ column) => rows.some((row) => row[column] !== "–");
  const headers = keys.filter(isFilled).map((key) => t(key));
  return table(t("quality.questions.table"), headers, rows.map((row) => row.filter(isFilled)), [1, 2, 3, 4]);
}

/**
 * The accuracy of each person and each model, with a column for each question. Empty tables are left out.
 *
 * @param {any} project
 * @param {{questions?: Accuracies[], annotators: any[], models: any[]}} quality
 */
export function accuracyByQuestion(project, { questions = [], annotators, models }) {
  const titles = questions.map(({ name }) => questionTitle(project, name));
  /** @type {(title: string, subjects: any[], shareOf: ShareOf, cell?: (share: any) => any) => Element[]} */
  const section = (title, subjects, shareOf, cell = matchRateCell) => {
    const rows = subjects.flatMap((subject) => {
      const shares = questions.map((question) => shareOf(question, subject));
      const cells = shares.map((share) => (share ? cell(share) : "–"));
      const name = element("bdi", {}, subject.name ?? modelTitle(subject.model));
      return shares.some((share) => share?.compared || share?.tasks) ? [[name, ...cells]] : [];
    });
    if (rows.length === 0) return [];
    const numeric = titles.map((_, index) => index + 1);
    const content = table(title, [t("quality.column.name"), ...titles], rows, numeric);
    return [element("section", { class: "stack dense" }, element("h2", {}, title), content)];
  };
  /** @type {(field: string) => ShareOf} */
  const ofPerson = (field) => (question, { id }) => question.annotators.find((each) => each.id === id)?.[field];
  /** @type {(field: string) => ShareOf} */
  const ofModel = (field) => (question, { model }) => question.models.find((each) => each.model === model)?.[field];
  return [
    ...section(t("quality.questions.people"), annotators, ofPerson("labels")),
    ...section(t("quality.questions.gold"), annotators, ofPerson("gold")),
    ...section(t("quality.questions.alike"), models, ofModel("agreement"), alikeCell),
    ...section(t("quality.questions.models"), models, ofModel("labels")),
  ];
}
