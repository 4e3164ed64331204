import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { serverMessage } from "../i18n/server-messages.js";

/**
 * @typedef {object} Manifest
 * @property {number} [truncated]
 * @property {{reason: string, rows: number}[]} [skipped]
 * @property {{reason: string, rows: number}[]} [caveats]
 * @property {string[]} [warnings] all that older exports have of their caveats
 * @property {{count: number, most_common: {tag: string}[]}} [removed_tags]
 */

/** @type {Record<string, string>} the reasons for skipping rows that have a message of their own */
const SKIPPED = {
  tie: "export.warning.ties",
  "no partner": "export.warning.no-partner",
  "partner in another split": "export.warning.divided-pairs",
};

/**
 * What an export cut short, left out or wrote in a surprising way.
 *
 * @param {Manifest} manifest
 * @returns {HTMLElement[]}
 */
export function exportWarnings({ truncated, skipped, caveats, warnings: sentences, removed_tags: removed }) {
  const warnings = (skipped ?? []).map(({ reason, rows }) =>
    t(SKIPPED[reason] ?? "export.warning.skipped", { number: rows, reason: serverMessage(reason) }),
  );
  if (truncated) warnings.push(t("export.warning.truncated", { number: truncated }));
  const told = caveats?.map(({ reason, rows }) => t("export.warning.caveat", { rows, reason: serverMessage(reason) }));
  warnings.push(...(told ?? sentences ?? []));
  const notices = warnings.map((warning) => element("p", { class: "notice warn", role: "status" }, warning));
  if (!removed) return notices;
  const tags = removed.most_common.map(({ tag }) => tag).join(" ");
  const note = t("export.warning.removed-tags", { number: removed.count, tags });
  return [...notices, element("p", { class: "notice", role: "status" }, note)];
}
