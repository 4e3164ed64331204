// Where a question's options come from.

import { columns, element } from "../dom.js";
import { titleOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { hasElements, isChoice, kindOfQuestion } from "./outline.js";

/** @typedef {import("./outline.js").Field} Field */
/** @typedef {import("./outline.js").Question} Question */
/** @typedef {(question: Question, fields: Field[], inputs: import("./part-inputs.js").PartInputs) => unknown} Inputs */

/** @type {Inputs} */
export function optionInputs(question, fields, inputs) {
  if (kindOfQuestion(question).hasTextPair) return sideInputs(question, fields, inputs);
  const singles = fields.filter(({ list }) => !list);
  const lists = fields.filter((field) => (isChoice(question) ? hasElements(field) : field.list));
  const sources = [
    [undefined, t("builder.options-fixed")],
    ...lists.map((field) => [field, t("builder.options-from", { name: titleOf(field) })]),
    ...(singles.length > 1 ? [[singles, t("builder.options-fields")]] : []),
  ];
  const set = (/** @type {Field | Field[] | undefined} */ source) => {
    // The first field is usually what the others respond to.
    question.options = Array.isArray(source) ? source.slice(source.length > 2 ? 1 : 0) : [source ?? []].flat();
    question.labels ??= [];
  };
  const value = question.options.length > 1 ? singles : question.options[0];
  return [
    sources.length > 1 && inputs.choice("options", t("builder.options"), sources, { value, set }),
    value === singles && fieldToggles(question, singles, inputs),
  ];
}

/** @type {Inputs} */
function fieldToggles(question, fields, inputs) {
  const toggles = fields.map((field, index) => {
    const set = (/** @type {boolean} */ isOn) => {
      const chosen = fields.filter((each) => (each === field ? isOn : question.options.includes(each)));
      if (chosen.length > 1) question.options = chosen;
    };
    return inputs.toggle(`options.${index}`, titleOf(field), { value: question.options.includes(field), set });
  });
  return element("div", { class: "row", role: "group", "aria-label": t("builder.options-fields") }, toggles);
}

/** @type {Inputs} */
function sideInputs(question, fields, inputs) {
  const side = (/** @type {unknown} */ _, /** @type {number} */ index) => {
    const choices = fields
      .filter((field) => index === 0 || (!field.list && field !== question.options[0]))
      .map((field) => [field, titleOf(field)]);
    const label = index === 0 ? t("builder.compare") : t("builder.compare-with");
    return inputs.choice(`options.${index}`, label, choices, { set: (to) => (question.options[index] = to) });
  };
  return columns(question.options.map(side));
}
