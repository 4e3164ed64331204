// The inputs for a project's settings.

import { columns, tightStack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { checkbox, field, numberField } from "./controls.js";

const ORDERS = ["sequential", "random", "entropy", "margin"];
const PERCENTAGE = { min: 0, max: 100, step: "any" };
export const SIMILARITY = { min: 0, max: 1, step: "any", placeholder: 0.7, hint: t("settings.similarity-hint") };

/** The input that shows the server's errors about each setting. */
export const INPUT_OF_FIELD = { policy: "agree", chunking: "shortest", dispatch: "order", gold: "gold_rate" };

export function nameField(id) {
  return field("name", t("settings.name"), { id, maxlength: 100, dir: "auto", autocomplete: "off", required: true });
}

/** The project's own question. Its input is named `question`, as in the API. */
export function questionField() {
  const properties = { maxlength: 300, dir: "auto", autocomplete: "off", hint: t("settings.question-hint") };
  return field("question", t("settings.question"), properties);
}

/** The words at the ends of a scale. The inputs are named by their paths in the API. */
export function scaleEndFields(scale) {
  const end = (name) =>
    field(`scale_ends.${name}`, t("settings.scale-end", { rating: scale[name] }), { maxlength: 60, dir: "auto" });
  return columns(end("lowest"), end("highest"));
}

export function guidelinesField(rows) {
  const hint = t("settings.guidelines-hint");
  return field("guidelines", t("settings.guidelines"), { tag: "textarea", rows, dir: "auto", hint });
}

export function quorumFields() {
  return columns(
    numberField("agree", t("settings.agree"), { min: 1, max: 101, value: 2 }),
    numberField("max_answers", t("settings.max-answers"), { min: 1, max: 101, value: 3 }),
  );
}

export function similarityField() {
  return numberField("similarity", t("settings.similarity"), SIMILARITY);
}

export function edgesField() {
  return checkbox("overlap", t("settings.exact-edges"));
}

export function dispatchFields() {
  const options = ORDERS.map((order) => [order, t(`settings.order.${order}`)]);
  return [
    field("order", t("settings.order"), { options, hint: t("settings.order-hint") }),
    tightStack(
      checkbox("own", t("settings.own-uploads"), true),
      checkbox("experts", t("settings.two-experts")),
      checkbox("prefill", t("settings.prefill")),
    ),
  ];
}

export function goldFields() {
  const hint = t("settings.gold-accuracy-hint");
  return [
    numberField("gold_rate", t("settings.gold-rate"), { ...PERCENTAGE, value: 0 }),
    columns(
      numberField("gold_accuracy", t("settings.gold-accuracy"), { ...PERCENTAGE, required: false, hint }),
      numberField("gold_answers", t("settings.gold-answers"), { min: 1, value: 10 }),
    ),
    checkbox("gold_feedback", t("settings.gold-feedback")),
  ];
}

export function chunkingFields() {
  return columns(
    numberField("shortest", t("settings.shortest"), { min: 0, step: "any", value: 2 }),
    numberField("longest", t("settings.longest"), { min: 0, max: 3600, step: "any", value: 30 }),
    numberField("pause", t("settings.pause"), { min: 0.02, max: 10, step: "any", value: 0.3 }),
  );
}

/** The values of these fields in the API's format. */
export function readSettings(inputs) {
  const number = (name) => Number(inputs[name].value);
  return {
    name: inputs.name.value.trim(),
    guidelines: inputs.guidelines.value,
    policy: `${number("agree")}/${number("max_answers")}`,
    chunking: { min: number("shortest"), max: number("longest"), pause: number("pause") },
    dispatch: {
      order: inputs.order.value,
      own_uploads: inputs.own.checked,
      prefill: inputs.prefill.checked,
    },
    adjudication: { experts: inputs.experts.checked ? 2 : 1 },
    gold: {
      rate: number("gold_rate") / 100,
      feedback: inputs.gold_feedback.checked,
      min_accuracy: inputs.gold_accuracy.value === "" ? null : number("gold_accuracy") / 100,
      min_answers: number("gold_answers"),
    },
  };
}

export function showSettings(inputs, { name, guidelines, policy, chunking, dispatch, adjudication, gold }) {
  inputs.name.value = name;
  inputs.guidelines.value = guidelines;
  [inputs.agree.value, inputs.max_answers.value] = policy.split("/");
  inputs.order.value = dispatch.order;
  inputs.own.checked = dispatch.own_uploads;
  inputs.prefill.checked = dispatch.prefill;
  inputs.experts.checked = adjudication.experts === 2;
  inputs.gold_rate.value = percent(gold.rate);
  inputs.gold_accuracy.value = gold.min_accuracy === null ? "" : percent(gold.min_accuracy);
  inputs.gold_answers.value = gold.min_answers;
  inputs.gold_feedback.checked = gold.feedback;
  inputs.shortest.value = chunking.min;
  inputs.longest.value = chunking.max;
  inputs.pause.value = chunking.pause;
}

/** Cross-field validation. Returns an input's name and a message, or null. */
export function checkSettings(inputs) {
  const [agree, max] = [Number(inputs.agree.value), Number(inputs.max_answers.value)];
  if (agree > max) return ["agree", t("settings.never-settles", { agree, max })];
  const half = Number(inputs.longest.value) / 2;
  return Number(inputs.shortest.value) > half ? ["shortest", t("settings.chunks-too-close", { half })] : null;
}

/** Converts a fraction to percent, rounding off floating-point noise. */
function percent(fraction) {
  return Number((fraction * 100).toFixed(6));
}
