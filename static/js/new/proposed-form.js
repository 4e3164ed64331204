// Proposes a form for the files that a project starts with.

import { holdsFiles } from "../fields/values.js";
import { sortOf } from "../sources/file-sorts.js";
import { filesIn } from "../ui/folders.js";
import { answersTo, bringsAnswers } from "./proposal.js";

/** @typedef {import("./dropped-files.js").Dropped} Dropped */

/**
 * Whether a project of one kind would hide or garble a part of these files.
 *
 * @param {Dropped} dropped
 */
export function needsForm({ previews: [preview] }) {
  return Boolean(preview?.form?.needed) && (!bringsAnswers(preview) || preview.tool === "picture");
}

/**
 * The job of the gallery that these files are made for, or "".
 *
 * @param {Dropped} dropped
 */
export function jobFor({ files, companions, previews: [preview] }) {
  const others = [...files.flatMap(filesIn), ...companions].filter((file) => sortOf(file) !== "recording");
  // Beside a transcript, turns are more likely meant to cut the recording.
  const areTurns = others.length > 0 && others.every(({ name }) => /\.rttm$/i.test(name));
  return areTurns || preview?.tool === "rttm" ? "speaker-turns" : "";
}

/**
 * The fields that the files have, and their values in the first task.
 *
 * @param {Dropped} dropped
 * @returns {{fields: import("../builder/outline.js").Field[], first: Record<string, any>}}
 */
export function contentOf({ sort, files, sample, previews: [preview] }) {
  if (preview?.form) {
    const { form: { fields, first }, columns, rows, roles } = preview;
    const cell = (/** @type {string} */ column) => rows[0]?.[columns.indexOf(column)];
    const paths = fields.filter(holdsFiles).map(({ name }) => [name, cell(name) ?? cell(roles.audio)]);
    const values = { ...first, ...Object.fromEntries(paths) };
    if (!preview.tool || !roles.audio || !roles.text || "transcript" in first) return { fields, first: values };
    // Whatever a corpus calls its transcripts, they fill the text field that has no column.
    const transcript = { name: "transcript", type: "text" };
    return { fields: [...fields, transcript], first: { ...values, transcript: cell(roles.text) } };
  }
  const type = sort === "recording" || preview?.media === "audio" ? "audio" : "text";
  return { fields: [{ name: type, type }], first: { [type]: type === "text" ? sample || null : files[0].name } };
}

/**
 * @param {Dropped | null} dropped
 * @param {Record<string, any>} settings those of a project of one kind, which become the first question
 * @returns {import("../builder/gallery.js").Start}
 */
export function proposeForm(dropped, { name, kind = "classification", question: title, labels, scale }) {
  const found = dropped ? contentOf(dropped).fields : [];
  const fields = found.length > 0 ? found : [{ name: "text", type: "text" }];
  const preview = dropped?.previews[0];
  // Answers find their questions by name.
  const answered = (preview && bringsAnswers(preview) ? preview.questions : []).map((question) => {
    const answers = answersTo(question);
    return { name: question.name, kind: answers.kind, labels: answers.labels, scale: answers.scale };
  });
  const questions = answered.length > 0 ? answered : [{ name: "label", kind, title, labels, scale }];
  return { name, form: { fields, questions } };
}
