// Builds the fields of forms in the markup that `Form` expects.

import { element, stack } from "../dom.js";
import { field as labeled, labeledBox } from "../ui/field.js";

/**
 * A labeled input.
 *
 * @param {string} name
 * @param {string} label
 * @param {{tag?: string, hint?: string, options?: [string, string][], [attribute: string]: any}} [properties]
 *   `options` are the values and texts of a `select`
 */
export function field(name, label, { tag = "input", hint, options, ...attributes } = {}) {
  const choices = (options ?? []).map(([value, text]) => element("option", { value }, text));
  const control = element(options ? "select" : tag, { class: "input", name, ...attributes }, choices);
  return labeled(label, control, hint !== undefined && element("p", { class: "hint" }, hint));
}

export function numberField(name, label, properties) {
  return field(name, label, { type: "number", required: true, ...properties });
}

export function checkbox(name, label, checked = false) {
  return labeledBox({ name, checked }, label);
}

export function radio(name, value, title, description, checked) {
  return labeledBox(
    { type: "radio", name, value, checked },
    element("span", {}, element("strong", {}, title), " ", element("span", { class: "muted" }, description)),
  );
}

/** One topic of a page of settings. */
export function section(title, explanation, ...content) {
  return element(
    "section",
    { class: "setting" },
    element("header", {}, element("h2", {}, title), element("p", { class: "muted" }, explanation)),
    stack(content),
  );
}

/** The lines of a text that are not blank. */
export function lines(text) {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
}
