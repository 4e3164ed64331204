// The settings of one question, as far as they apply to its kind and to the form's fields.

import { EXACT_OVERLAP } from "../answers/spans/names.js";
import { actionButton, columns, element, flexRow, folded } from "../dom.js";
import { titleOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { lines } from "../settings/controls.js";
import { edgesInput, matchingInputs } from "./matching-inputs.js";
import { optionInputs } from "./option-inputs.js";
import { answersTo, hasEditableLabels, isChat, isChoice, kindOfQuestion, MAX_SCALE, QUESTION_KINDS } from "./outline.js";

/** @typedef {import("./outline.js").Question} Question */
/** @typedef {import("./part-inputs.js").PartInputs} PartInputs */

/** These do not carry over to another kind. */
const OF_ONE_KIND = [
  "scale", "scale_ends", "match", "tolerance", "overlap", "normalisation",
  "similarity", "collar", "ties", "symmetric", "transitive", "leaves",
];

/** What a question can be asked about in a chat: its tool calls, the assistant's turns, or any turns. */
const CHAT_PARTS = [{ calls: true }, { role: "assistant" }, {}];

/** @type {WeakMap<Question, string[]>} Labels outlast a kind that has none. */
const formerLabels = new WeakMap();

const titled = (/** @type {any[]} */ parts) => parts.map((part) => [part, titleOf(part)]);

/**
 * @param {Question} question
 * @param {import("./outline.js").Outline} outline
 * @param {PartInputs} inputs
 * @param {(() => void) | null} editLabels replaces the input for the labels once answers depend on them
 */
export function questionInputs(question, outline, inputs, editLabels) {
  const candidates = outline.candidates(question);
  const { shape, mayHaveLabels } = kindOfQuestion(question);
  const kinds = Object.entries(QUESTION_KINDS).map(([kind, { name }]) => [kind, name]);
  const setKind = (/** @type {string} */ kind) => {
    if (question.match === "none") delete question.optional;
    for (const key of OF_ONE_KIND) delete question[key];
    if (question.labels?.length === 0) delete question.labels;
    if (question.labels) formerLabels.set(question, question.labels);
    else if (QUESTION_KINDS[kind].minLabels) question.labels = formerLabels.get(question);
    question.kind = kind;
    outline.applyDefaults(question);
  };
  const edges = edgesInput(question, outline, inputs);
  const labels = {
    tag: "textarea",
    rows: 3,
    required: !mayHaveLabels,
    hint: mayHaveLabels ? t(`builder.without-labels.${shape}`) : undefined,
    disabled: false,
    value: question.labels?.join("\n"),
    set: (/** @type {string} */ text) => {
      question.labels = lines(text);
      outline.proposeEdges();
      const box = edges?.querySelector("input");
      if (box) box.checked = question.overlap === EXACT_OVERLAP;
    },
  };
  const agree = { min: 1, max: 101, disabled: false, hint: t("builder.agree-hint") };
  const name = inputs.text("name", t("builder.question-name"), { maxlength: 64, required: true });
  const options = optionInputs(question, candidates.options, inputs);
  const setTitle = (/** @type {string} */ title) => {
    // The column is named after the question, until somebody chooses another name.
    const input = /** @type {HTMLInputElement} */ (name.querySelector("input"));
    const wanted = columnName(title);
    if (!input.disabled && outline.unnamed.has(question) && wanted !== question.name) {
      input.value = question.name = outline.freeName(wanted);
    }
    question.title = title;
  };
  name.addEventListener("input", () => outline.unnamed.delete(question));
  return [
    columns(
      inputs.text("title", t("builder.question"), { maxlength: 300, disabled: false, set: setTitle }),
      inputs.choice("kind", t("builder.kind"), kinds, { set: setKind }),
    ),
    question.kind === "text" && matchInput(question, candidates.match, inputs),
    !isChoice(question) && options,
    editLabels && hasEditableLabels(question)
      ? flexRow(actionButton("button", t("builder.edit-labels"), editLabels))
      : (mayHaveLabels || Boolean(question.labels)) && inputs.text("labels", t("new-project.labels"), labels),
    edges,
    shape === "number" && scaleInputs(question, inputs),
    subjectInputs(question, candidates, inputs),
    conditionInputs(question, candidates.when, inputs),
    folded(
      t("builder.details"),
      name,
      isChoice(question) && options,
      question.kind === "transcription" && matchInput(question, candidates.match, inputs),
      matchingInputs(question, inputs),
      question.match !== "none" && inputs.number("agree", t("settings.agree"), agree),
      inputs.toggle("optional", t("builder.may-be-blank")),
    ),
  ];
}

/** @type {(question: Question, inputs: PartInputs) => unknown[]} */
function scaleInputs({ match = "median" }, inputs) {
  const end = (/** @type {string} */ name) =>
    columns(
      inputs.number(`scale.${name}`, t(`new-project.${name}`), { min: -MAX_SCALE, max: MAX_SCALE, required: true }),
      inputs.text(`scale_ends.${name}`, t(`builder.meaning.${name}`), { maxlength: 60, disabled: false }),
    );
  const tolerance = inputs.number("tolerance", t("new-project.tolerance"), { min: 0, placeholder: 0 });
  return [end("lowest"), end("highest"), match === "median" && tolerance];
}

/** @type {(question: Question, matches: string[], inputs: PartInputs) => HTMLElement} */
function matchInput(question, matches, inputs) {
  const set = (/** @type {string} */ match) => {
    if (question.match === "none" || match === "none") question.optional = match === "none";
    question.match = match;
    delete question.normalisation;
  };
  const choices = matches.map((match) => [match, t(`builder.match.${match}`)]);
  return inputs.choice("match", t("builder.match"), choices, { set });
}

/** @type {(question: Question, candidates: Record<string, any[]>, inputs: PartInputs) => HTMLElement | false} */
function subjectInputs(question, { each, on, prefill, about }, inputs) {
  const repeats = each.flatMap((part) => (isChat(part) ? CHAT_PARTS : [{}]).map((scope) => ({ each: part, ...scope })));
  const value = repeats.find((repeat) => repeat.each === question.each && unitOf(repeat) === unitOf(question));
  const set = (/** @type {Question=} */ repeat) =>
    Object.assign(question, { each: repeat?.each, role: repeat?.role, calls: repeat?.calls });
  const choices = [[undefined, t("builder.once")], ...repeats.map((repeat) => [repeat, repetitionText(repeat)])];
  const starts = [[undefined, t("builder.no-prefill")], ...titled(prefill)];
  const shown = [
    each.length > 0 && inputs.choice("each", t("builder.each"), choices, { value, set }),
    value && unitOf(value) === "turn" && inputs.text("role", t("builder.role"), { hint: t("builder.role-hint") }),
    about.length > 2 && inputs.choice("about", t("builder.on"), [[undefined, t("builder.whole-task")], ...titled(about)]),
    on.length > 1 && inputs.choice("on", t("builder.on"), titled(on)),
    prefill.length > 0 && inputs.choice("prefill", t("builder.prefill"), starts),
  ].filter(Boolean);
  return shown.length > 0 && columns(shown);
}

/** @type {(question: Question, parents: Question[], inputs: PartInputs) => unknown[]} */
function conditionInputs({ when }, parents, inputs) {
  const conditions = [...when].map(([parent, values], position) => {
    const answers = answersTo(parent);
    const toggles = answers.map((answer, index) => {
      const set = (/** @type {boolean} */ isOn) => {
        const chosen = answers.filter((each) => (each === answer ? isOn : values.includes(each)));
        if (chosen.length > 0) when.set(parent, chosen);
        else when.delete(parent);
      };
      const label = kindOfQuestion(parent).fixedLabels?.[answer] ?? String(answer);
      return inputs.toggle(`when.${position}.${index}`, label, { value: values.includes(answer), set });
    });
    const legend = element("legend", {}, t("builder.when", { name: titleOf(parent) }));
    return element("fieldset", {}, legend, flexRow(toggles));
  });
  const others = parents.filter((parent) => !when.has(parent) && answersTo(parent).length > 0);
  const choices = [[undefined, t("import.choose")], ...titled(others)];
  const set = (/** @type {Question} */ parent) => parent && when.set(parent, answersTo(parent).slice(0, 1));
  return [conditions, others.length > 0 && inputs.choice("when", t("builder.add-condition"), choices, { set })];
}

/** @param {Question} question one that is asked about the elements of a field or of another question */
export function repetitionText(question) {
  return t(`builder.each-of.${unitOf(question)}`, { name: titleOf(question.each) });
}

/** @param {Question} question one with `each` */
function unitOf({ each, role, calls }) {
  if (each.kind) return each.kind === "segments" ? "segment" : "span";
  if (!isChat(each)) return "item";
  return calls ? "call" : role === "assistant" ? "reply" : "turn";
}

/** @param {string} title */
function columnName(title) {
  return title.toLowerCase().match(/[\p{L}\p{M}\p{N}]{1,14}/gu)?.slice(0, 4).join("_") ?? "question";
}
