// Reads and writes the files that `quorum project create --from` takes.

import { saveFile } from "../dom.js";

/** A larger JSON file holds data. */
const MAX_BYTES = 1_000_000;

/**
 * @typedef {object} Plan a form, with the settings that came with it
 * @property {import("./outline.js").FormJSON} form
 * @property {string} [name]
 * @property {string} [policy]
 * @property {string} [guidelines]
 * @property {string[]} [dropped] what a foreign file has and the form lacks
 */

/** @param {File} file */
export async function isFormFile(file) {
  if (/\.(ya?ml|xml)$/i.test(file.name)) return true;
  if (!/\.json$/i.test(file.name) || file.size > MAX_BYTES) return false;
  try {
    const content = JSON.parse(await file.text());
    const { fields, questions } = content.form ?? content;
    return Array.isArray(fields) && Array.isArray(questions);
  } catch {
    return false;
  }
}

/** @type {(api: import("../api.js").API, file: File) => Promise<Plan>} */
export async function readFormFile(api, file) {
  try {
    return await api.post("/forms", { source: await file.text() });
  } catch (/** @type {any} */ error) {
    error.message = [file.name, error.field !== "source" && error.field, error.message].filter(Boolean).join(": ");
    throw error;
  }
}

/** @param {Plan} plan */
export function saveFormFile({ name, policy, guidelines, form }) {
  const text = `${JSON.stringify({ name, policy, guidelines, form }, null, 2)}\n`;
  const href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
  saveFile(href, `${name || "form"}.json`);
  URL.revokeObjectURL(href);
}
