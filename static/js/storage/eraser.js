import { confirmed } from "../ui/confirm.js";
import { formatPlural } from "../i18n/format.js";

/** Erases a file or a speaker's data, after showing what would be deleted and asking for confirmation. */
export class Eraser {
  #api;
  #path;

  constructor(api, path) {
    this.#api = api;
    this.#path = `${path}/erasures`;
  }

  /**
   * @param {{source: number} | {speaker: string}} subject
   * @param {string} name the subject's display name
   * @returns {Promise<string | null>} a summary of what was erased, or null if the user cancelled
   * @throws {APIError} for example if the project has no data for the subject
   */
  async erase(subject, name) {
    // Without `confirm`, the request is a dry run that only counts.
    const preview = await this.#api.post(this.#path, subject);
    const warnings = [`This will erase ${describeErasure(preview)}.`, "This cannot be undone."];
    if (preview.examples > 0) {
      warnings.push(
        "Affected versions will show how many examples were erased. Their reports and exports are deleted.",
      );
    }
    if (!(await confirmed(`Erase ${name}?`, warnings, "Erase"))) return null;
    return `Erased: ${describeErasure(await this.#api.post(this.#path, { ...subject, confirm: true }))}.`;
  }
}

/** Lists the counts of an erasure, such as "2 files, 14 tasks". */
export function describeErasure({ sources, chunks, answers, predictions, examples }) {
  const parts = [
    [sources, "file", "files"],
    [chunks, "task", "tasks"],
    [answers, "answer", "answers"],
    [predictions, "prediction", "predictions"],
    [examples, "example of frozen versions", "examples of frozen versions"],
  ].filter(([count]) => count > 0);
  return parts.map((part) => formatPlural(...part)).join(", ") || "the file";
}
