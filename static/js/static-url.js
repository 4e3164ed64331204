/**
 * Returns the URL of a file in `static/`, with the hash under which browsers cache the file.
 *
 * In a bundle, `import.meta.url` is the URL of the page's entry script. So only this module uses it, which is in the
 * same folder as those scripts.
 *
 * @param {string} path relative to `static/`
 * @returns {URL}
 */
export function staticURL(path) {
  return new URL(`../${path}`, import.meta.url);
}
