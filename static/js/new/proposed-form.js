// Proposes a form for the files that a project starts with.

import { replyColumns, withNamedColumns } from "../builder/columns.js";
import { holdsFiles } from "../fields/values.js";
import { sortOf } from "../sources/file-sorts.js";
import { filesIn } from "../ui/folders.js";
import { firstPassage } from "./dropped-files.js";
import { answersTo, bringsAnswers, propose, teamPolicy } from "./proposal.js";

/** @typedef {import("./dropped-files.js").Dropped} Dropped */

/**
 * Whether a project of one kind would hide or garble a part of these files.
 *
 * @param {Dropped} dropped
 */
function needsForm({ previews: [preview] }) {
  if (!preview?.form) return false;
  if (bringsAnswers(preview)) return preview.form.needed && preview.tool === "picture";
  const isPair = Boolean(preview.roles.a && preview.roles.b) || replyColumns(preview).length === 2;
  const count = withNamedColumns(preview.form, preview.columns).length;
  return preview.form.needed || count > Math.max(preview.form.fields.length, isPair ? 3 : 1);
}

/**
 * The template that these files are made for, or "".
 *
 * @param {Dropped} dropped
 */
export function templateFor({ files, companions, previews: [preview] }) {
  if (holdsAgentRuns(preview)) return "check-agent";
  const others = [...files.flatMap(filesIn), ...companions].filter((file) => sortOf(file) !== "recording");
  // Beside a transcript, turns are more likely meant to cut the recording.
  const areTurns = others.length > 0 && others.every(({ name }) => /\.rttm$/i.test(name));
  return areTurns || preview?.tool === "rttm" ? "speaker-turns" : "";
}

/**
 * Adds a table's column `tools` to the template for agents, since a call is right only among the tools that were offered.
 *
 * @type {(start: import("../builder/gallery.js").Start, dropped: Dropped | null) => import("../builder/gallery.js").Start}
 */
export function withTools(start, dropped) {
  if (start.template !== "check-agent" || !Object.hasOwn(dropped?.previews[0]?.form?.first ?? {}, "tools")) return start;
  return { ...start, form: { ...start.form, fields: [...start.form.fields, textField("tools")] } };
}

/**
 * Whether a table holds one chat with tool calls in each row, and neither labels nor replies to compare.
 *
 * @param {import("./dropped-files.js").TablePreview | undefined} preview
 */
function holdsAgentRuns(preview) {
  if (!preview?.form?.calls || bringsAnswers(preview) || preview.questions.length > 0) return false;
  return preview.form.fields.filter(({ type }) => type === "chat").length === 1 && replyColumns(preview).length < 2;
}

/**
 * The fields that the files have, and their values in the first task.
 *
 * @param {Dropped} dropped
 * @param {string} cut how texts are cut into tasks
 * @returns {{fields: import("../builder/outline.js").Field[], first: Record<string, any>}}
 */
export function contentOf({ sort, files, sample, previews: [preview] }, cut = "") {
  if (preview?.form) {
    const { form: { first }, columns, rows, roles } = preview;
    const fields = bringsAnswers(preview) ? preview.form.fields : withNamedColumns(preview.form, preview.columns);
    const cell = (/** @type {string} */ column) => rows[0]?.[columns.indexOf(column)];
    const paths = fields.filter(holdsFiles).map(({ name }) => [name, cell(name) ?? cell(roles.audio)]);
    const values = { ...first, ...Object.fromEntries(paths) };
    if (!preview.tool || !roles.audio || !roles.text || "transcript" in first) return { fields, first: values };
    // Whatever a corpus calls its transcripts, they fill the text field that has no column.
    const transcript = { name: "transcript", type: "text" };
    return { fields: [...fields, transcript], first: { ...values, transcript: cell(roles.text) } };
  }
  if (preview?.media === "text" && preview.columns.includes(preview.roles.text ?? preview.roles.a ?? "text")) {
    const { columns, rows, roles } = preview;
    const names = [roles.text ?? "text", roles.a, roles.b].filter((name) => columns.includes(name));
    const cells = names.map((name) => [name, rows[0]?.[columns.indexOf(name)]]);
    return { fields: names.map(textField), first: Object.fromEntries(cells) };
  }
  const type = sort === "recording" || preview?.media === "audio" ? "audio" : "text";
  const value = type === "text" ? firstPassage(sample, cut) || null : files[0].name;
  return { fields: [{ name: type, type }], first: { [type]: value } };
}

/** @type {(dropped: Dropped | null) => import("./setup-form.js").Start} */
export function proposeForm(dropped) {
  if (!dropped) return { form: { fields: [textField("text")], questions: [{ name: "label", kind: "classification" }] } };
  const [preview] = dropped.previews;
  const { name, columns, labelColumn, votes = 0, ...proposed } = propose(dropped);
  // Answers find their questions by name.
  const answered = (bringsAnswers(preview) ? preview.questions : []).map((question) =>
    ({ ...answersTo(question), name: question.name, votes: undefined }));
  const isPair = proposed.kind === "pairwise";
  const options = isPair && columns.a && columns.b ? [columns.a, columns.b] : [];
  const questions = answered.length > 0 ? answered : [{ name: "label", ...proposed, options }];
  const own = preview?.tool ? [] : [columns.text, ...(isPair ? [columns.a, columns.b] : [])].filter(Boolean).map(textField);
  const found = contentOf(dropped).fields;
  const main = found.slice(0, isPair ? 3 : 1).map((field) => (field.type === "markdown" ? textField(field.name) : field));
  const missing = options.filter((side) => !found.some((field) => field.name === side)).map(textField);
  const fields = needsForm(dropped) || answered.length > 1 ? [...found, ...missing] : own.length > 0 ? own : main;
  const values = { people: votes > 1 ? "team" : "alone", label_column: labelColumn };
  const form = { fields: fields.length > 0 ? fields : [textField("text")], questions };
  return { name, policy: teamPolicy(votes), values, form };
}

/** @param {string} name */
function textField(name) {
  return { name, type: "text" };
}
