// What the side panel shows of a task itself. Compared texts are long, so they follow the answers.

import { actionButton, element, tightStack } from "../dom.js";
import { FieldsView } from "../fields/fields-view.js";
import { comparedFields, holdsFiles, textOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { columnName } from "./data-names.js";

/** @typedef {import("../frame/project-page.js").ProjectPage} ProjectPage */
/** @typedef {import("../fields/values.js").Field} Field */

/** @type {(page: ProjectPage, row: any) => unknown} all but the compared texts */
export function contentOf(page, row) {
  const { kind, form } = page.project;
  if (kind !== "form") return Boolean(row.chunk.text) && passage(row.chunk.text);
  const sides = sidesOf(form);
  const fields = form.fields.filter((/** @type {Field} */ field) => !sides.includes(field));
  return fields.length > 0 && fieldPane(page, sides.length > 0 ? { fields, questions: [] } : form, row);
}

/** @type {(page: ProjectPage, row: any) => unknown} their starts, and a button for the rest */
export function comparedTexts(page, row) {
  const { kind, form } = page.project;
  const sides = sidesOf(form);
  if (sides.length === 0) return null;
  const texts = sides.map(({ name }) => {
    // Whole chats differ at their ends.
    const value = [(row.chunk.fields ?? row.chunk)[name]].flat().at(-1);
    // The history and the dialogs of a plain comparison call its sides A and B.
    const titles = new Set([...(kind === "form" ? [] : [name.toUpperCase()]), columnName(form, name)]);
    return element("div", {}, element("h3", {}, element("bdi", {}, [...titles].join(" · "))), passage(textOf(value)));
  });
  const expand = () => {
    whole.classList.remove("clamped");
    whole.replaceChildren(kind === "form" ? fieldPane(page, { fields: sides, questions: [] }, row) : tightStack(texts));
    whole.focus();
  };
  const more = actionButton("button small quiet", t("tasks.panel.in-full"), expand);
  const whole = element("div", { class: "compared-texts clamped", tabindex: -1 }, texts, more);
  return whole;
}

/** @param {import("../fields/values.js").Form} form */
function sidesOf(form) {
  const compared = form.fields.filter(({ name }) => comparedFields(form).includes(name));
  return compared.some((field) => field.list || holdsFiles(field)) || holdsFiles(form.fields[0]) ? [] : compared;
}

/** @param {string} text */
function passage(text) {
  return element("div", { class: "prose" }, said(text, { tag: "p" }));
}

/** @type {(page: ProjectPage, form: import("../fields/values.js").Form, row: any) => HTMLElement} */
function fieldPane({ api }, form, row) {
  const pane = { class: "panel-fields", tabindex: 0, role: "group", "aria-label": t("fields.all") };
  return element("div", pane, new FieldsView(api, form, row).element);
}
