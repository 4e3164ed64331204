// The names of a data check's results, and the way from its corrected files to a check of their own.

import { deleteIfPresent } from "../ui/row-action.js";

const EXTENSION = /(\.[^.]+(\.(gz|zst|bz2|xz))?)?$/i;
const SPLITS = ["train", "validation", "test"];

/**
 * A file's name with what was done to it, such as `train-cleaned.csv`.
 *
 * @param {string} name
 * @param {string} step
 */
export function nameAfter(name, step) {
  const stem = name.replace(EXTENSION, "");
  return stem.endsWith(`-${step}`) ? name : `${stem}-${step}${name.slice(stem.length)}`;
}

/**
 * @param {{api: any, path: string}} context
 * @param {string} file its path among the results
 */
export function resultURL({ api, path }, file) {
  return api.url(`${path}/results/${file.split("/").map(encodeURIComponent).join("/")}`);
}

/**
 * Starts a new check of the corrected files, with the same splits and columns, and opens it. The settings file
 * names the old files, so it stays behind.
 *
 * @param {{api: any, path: string, report: any}} context
 * @param {any} check
 */
export async function checkCorrected(context, { corrected, settings }) {
  const { api } = context;
  const { id } = await api.post("/data-checks");
  const path = `/data-checks/${id}`;
  try {
    const files = [];
    for (const { name: original, split } of settings.files) {
      // A file that had to be converted has one more extension.
      const names = ["", ".csv", ".parquet"].map((extension) => `corrected/${original}${extension}`);
      const file = names.find((name) => corrected.files.includes(name));
      if (file === undefined) continue;
      const name = nameAfter(file.split("/")[1], "corrected");
      const content = await (await api.file(resultURL(context, file))).blob();
      await api.upload(`${path}/files?filename=${encodeURIComponent(name)}`, content, () => {});
      const used = context.report.inputs.find((/** @type {any} */ input) => input.path === original)?.split;
      files.push({ name, split: settings.settings_file && SPLITS.includes(used) ? used : split });
    }
    const label = settings.settings_file ? context.report.settings.columns.label?.column : settings.label;
    await api.post(`${path}/runs`, { ...settings, files, label, settings_file: undefined });
  } catch (error) {
    await deleteIfPresent(api, path);
    throw error;
  }
  location.assign(`/check?id=${id}`);
}
