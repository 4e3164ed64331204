// Turns the set-up's choices into the requests that create a project and import its table.

import { KINDS } from "../answers/kinds.js";
import { Outline } from "../builder/outline.js";
import { bringsAnswers } from "./proposal.js";

/**
 * @typedef {import("./dropped-files.js").Dropped | null} Dropped
 *
 * @typedef {object} Request
 * @property {Record<string, any>} settings the body of `POST /projects`
 * @property {Record<string, string>} columns the column for each role that has one
 * @property {string} labelColumn the column or question that the labels come from, or ""
 * @property {boolean} suggests whether a plain table's labels are shown as suggestions
 */

/** The settings of a question that a project of one kind has under the same names. */
const SHARED = ["kind", "labels", "label_descriptions", "scale", "scale_ends", "match", "tolerance", "overlap", "similarity"];

/**
 * Whether a project of one kind says the same. It is preferred, because its exports have the usual `text` and `label`.
 *
 * @type {(form: import("../builder/outline.js").FormJSON, dropped: Dropped) => boolean}
 */
export function isPlain({ fields, questions: [question, ...others] }, dropped) {
  const sides = question.kind === "pairwise" ? question.options : [];
  const known = [...SHARED, "name", "title", "on", sides.length > 0 && "options"];
  const names = ["label", ...answeredQuestions(dropped)];
  const types = sides.length > 0 ? ["text"] : ["text", "audio"];
  return others.length === 0 && question.kind in KINDS && question.match !== "path" && names.includes(question.name) &&
    Object.keys(question).every((key) => known.includes(key)) && fields.length <= 1 + sides.length &&
    fields.every(({ type, list, title }) => types.includes(type) && !list && !title) &&
    // The server says what such a question lacks only for a form.
    (!dropped || (sides.length !== 1 && (Boolean(question.on) || !["span", "transcription"].includes(question.kind))));
}

/** @type {(plan: import("../builder/form-file.js").Plan, dropped: Dropped, values: Record<string, any>) => Request} */
export function projectRequest({ form, ...plan }, dropped, values) {
  const { suggests = false, label_column: labelColumn = "", id_column: id, group_column: group } = values;
  const columns = (/** @type {object} */ shown) =>
    Object.fromEntries(Object.entries({ id, group, ...shown }).filter(([, column]) => column));
  if (!isPlain(form, dropped)) {
    // Exports have a `source` of their own, and so do many tables of translations. An import can rename the main field.
    const outline = new Outline(form);
    const text = dropped && outline.fields[0].name === "source" && "source";
    if (text) outline.fields[0].name = outline.freeName("source_text");
    return { settings: { ...plan, kind: "form", form: outline.form() }, columns: columns({ text }), labelColumn, suggests };
  }
  const [question] = form.questions;
  const [a, b] = question.options ?? [];
  const settings = {
    ...plan,
    ...Object.fromEntries(SHARED.map((key) => [key, question[key]])),
    question: question.title,
    dispatch: suggests || dropped?.previews[0]?.tool || dropped?.companions.length ? { prefill: true } : undefined,
  };
  return {
    settings,
    columns: columns({ a, b, text: form.fields.find(({ name }) => name !== a && name !== b)?.name }),
    labelColumn: answeredQuestions(dropped).length > 1 ? question.name : labelColumn,
    suggests,
  };
}

/** @param {Dropped} dropped */
function answeredQuestions(dropped) {
  const preview = dropped?.previews[0];
  return preview && bringsAnswers(preview) ? preview.questions.map(({ name }) => name) : [];
}
