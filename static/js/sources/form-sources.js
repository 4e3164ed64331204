// What can fill the fields of a form.

import { holdsFiles } from "../fields/values.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { asFolder, isPicture, sortOf } from "./file-sorts.js";

/** @typedef {import("../fields/values.js").Form} Form */

/** @type {(project: {answer_shape: string, form: Form}) => Form | null} null for a project of one kind */
export const formOf = ({ answer_shape: shape, form }) => (shape === "form" ? form : null);

/** @type {(form?: Form | null) => boolean} whether timed transcripts answer it */
export const takesSegments = (form) => Boolean(form?.questions.some(({ kind }) => kind === "segments"));

/**
 * What can be cut into the form's tasks. Null if they need a table.
 *
 * @param {Form} form
 */
export function cutMedium({ fields: [{ type, list }, ...others] }) {
  if (others.length > 0 || list || type === "chat" || type === "image") return null;
  return type === "audio" ? "audio" : "text";
}

/** @param {Form} form */
export function dropHint(form) {
  const { fields } = form;
  const columns = t("upload.form-columns", { names: formatList(fields.map(({ name }) => name)) });
  const needsNoTable = fields.length === 1 && (cutMedium(form) || (fields[0].type === "image" && !fields[0].list));
  const hints = [columns, fields.some(holdsFiles) && t("upload.form-files"), needsNoTable && t("upload.form-alone")];
  return [...hints, takesSegments(form) && t("upload.form-segments")].filter(Boolean).join(" ");
}

/**
 * Packs pictures and recordings with the tables that name them.
 *
 * @param {Form} form
 * @param {File[]} files
 */
export function withNamedFiles(form, files) {
  const tables = files.filter((file) => sortOf(file) === "table");
  const named = files.filter((file) => isPicture(file) || (tables.length > 0 && sortOf(file) === "recording"));
  if (named.length === 0 || !form.fields.some(holdsFiles)) return files;
  const members = new Set([...tables, ...named, ...files.filter((file) => sortOf(file) === "transcript")]);
  return [asFolder([...members]), ...files.filter((file) => !members.has(file))];
}
