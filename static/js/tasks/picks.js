// The filters that choose one of a project's labels, models, sources or people.

import { questionAsProject } from "../answers/forms.js";
import { labelChoices } from "../answers/kinds.js";
import { withinSentence } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { winnerText } from "./data-names.js";
import { questionTitle, splitLabel, votedQuestions } from "./questions.js";

/**
 * @typedef {{id: string | number, name: string}} Option
 * @typedef {object} Pick
 * @property {string} name its parameter
 * @property {string} value or ""
 * @property {[string, string][]} options values and their texts
 * @property {(value: string) => object} change what to change in the address
 */

/** @type {(project: any, address: any, choices: {sources: Option[], annotators: Option[], models: string[]}) => Pick[]} */
export function picksOf(project, address, { sources, annotators, models }) {
  const labels = labelsOf(project);
  const judges = { model: models.map((name) => ({ id: name, name: modelTitle(name) })), verdict: models.length > 0 ? labels : [] };
  const lists = { label: labels, source: sources, annotator: annotators, ...judges };
  return Object.entries(lists).flatMap(([name, list]) => {
    const isQualified = ["label", "verdict"].includes(name) && project.kind === "form";
    const [own, question] = [address.get(name), address.get("question")];
    const value = isQualified && own && question ? `${question}/${own}` : own;
    /** @type {[string, string][]} */
    const options = list.map((option) => [String(option.id), option.name]);
    // An address may name something that is not offered, such as a label that was renamed.
    if (value !== "" && !options.some(([id]) => id === value)) options.push([value, value]);
    const change = (/** @type {string} */ chosen) => ({
      ...(isQualified ? answerChange(name, chosen, address) : { [name]: chosen }),
      // A verdict needs its model.
      ...(name === "model" && chosen === "" && { verdict: "" }),
    });
    return options.length > 0 ? [{ name, value, options, change }] : [];
  });
}

/** @type {(name: string, chosen: string, address: any) => object} a form's label and verdict share their question */
function answerChange(name, chosen, address) {
  const { question, label } = splitLabel(chosen);
  const isStillNeeded = chosen === "" && address.get(name === "label" ? "verdict" : "label") !== "";
  return isStillNeeded ? { [name]: "" } : { [name]: label, question };
}

/** @type {(project: any) => Option[]} those of a form have IDs such as "safe/yes" */
function labelsOf(project) {
  if (project.kind !== "form") return answersTo(project, project.form.questions[0]);
  return votedQuestions(project).flatMap((question) =>
    answersTo(questionAsProject(project, question), question).map(({ id, name }) => ({
      id: `${question.name}/${id}`,
      name: t("versions.named-value", { name: withinSentence(questionTitle(project, question.name)), value: name }),
    })),
  );
}

/** @type {(project: any, question: any) => Option[]} */
function answersTo(project, question) {
  const { lowest = 1, highest = 0 } = project.scale ?? {};
  const ratings = Array.from({ length: highest - lowest + 1 }, (_, index) => String(lowest + index));
  return [...labelChoices(project), ...ratings].map((id) =>
    ({ id, name: question.kind === "pairwise" ? winnerText(project.form, question, id) : id }));
}
