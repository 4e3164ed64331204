// What the parts of the check page need to reach their data check.

/**
 * @typedef {object} Context
 * @property {any} api
 * @property {string} path the check's
 * @property {() => Promise<void>} onChange shows the check anew
 * @property {(settings: object) => Promise<void>} run checks the files again
 * @property {(check: any) => Promise<void>} follow shows a check that has started to run
 */

/** @type {(context: Context, file: string) => string} */
export function resultURL({ api, path }, file) {
  return api.url(`${path}/results/${file.split("/").map(encodeURIComponent).join("/")}`);
}
