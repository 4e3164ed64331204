import { byId, element, uniqueID } from "../dom.js";

/** A control with its label, in the markup that `Form` expects. `below` is usually a hint. */
export function field(label, control, below = null) {
  control.id ||= uniqueID("form-field");
  control.classList.add("input");
  return element("div", { class: "field" }, element("label", { for: control.id }, label), control, below);
}

/** @param {[string, string][]} options values and their texts */
export function select(name, options, chosen) {
  const option = ([value, text]) => element("option", { value, selected: value === chosen }, text);
  return element("select", { name }, options.map(option));
}

/** A checkbox or, with `type`, a radio button inside its label. */
export function labeledBox(attributes, ...label) {
  return element("label", { class: "check" }, element("input", { type: "checkbox", ...attributes }), label);
}

/** Fills a `datalist` with the distinct values. */
export function suggest(listId, values) {
  const distinct = [...new Set(values)].filter(Boolean).sort();
  byId(listId).replaceChildren(...distinct.map((value) => element("option", { value })));
}
