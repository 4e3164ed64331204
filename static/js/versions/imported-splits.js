// Whether a version keeps the splits that its items were imported with.

/**
 * A new version follows the latest one, so that no example changes its split. The first keeps imported splits.
 *
 * @param {{api: import("../api.js").API, path: string}} page
 * @param {{keep_splits: boolean} | undefined} latest
 * @returns {Promise<{count: number, keeps: boolean}>} the number of tasks with a split, and the default
 */
export async function importedSplits({ api, path }, latest) {
  const { train, validation, test } = await api.get(`${path}/imported-splits`);
  const count = train + validation + test;
  return { count, keeps: latest?.keep_splits ?? count > 0 };
}
