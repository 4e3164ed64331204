// Whether a version keeps the splits that its items were imported with.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";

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

/**
 * The checkbox `keep_splits`, or nothing for a project without imported splits.
 *
 * @param {{count: number, keeps: boolean}} splits
 * @returns {HTMLElement[]}
 */
export function keepSplitsField({ count, keeps }) {
  if (count === 0) return [];
  const checkbox = element("input", { type: "checkbox", name: "keep_splits", checked: keeps });
  const hint = element("span", { class: "muted" }, t("freeze.keep-splits-hint", { count }));
  return [element("label", { class: "check" }, checkbox, element("span", {}, t("freeze.keep-splits"), " ", hint))];
}

/**
 * What the server remarked on the splits of a version that was just frozen, or "".
 *
 * @param {{notes?: string[]}} version
 */
export function splitNotes({ notes = [] }) {
  return notes.join(" ");
}
