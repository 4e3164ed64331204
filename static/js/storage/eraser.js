import { element } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";

const COUNTS = ["sources", "chunks", "answers", "predictions", "examples", "captions", "models"];

/**
 * Erases a file or a speaker's data, after showing what would be deleted and asking for confirmation.
 *
 * @param {{source: number} | {speaker: string}} subject
 * @param {string} name the subject's display name
 * @returns {Promise<string | null>} a summary of what was erased, or null if the user cancelled
 * @throws {APIError} for example if the project has no data for the subject
 */
export async function erase({ api, path }, subject, name) {
  // Without `confirm`, the request is a dry run that only counts.
  const preview = await api.post(`${path}/erasures`, subject);
  const warnings = [t("erasure.preview", { counts: describeErasure({ ...preview, models: 0 }) })];
  if (preview.models > 0) warnings.push(element("b", {}, t("erasure.models", { count: preview.models })));
  warnings.push(t("erasure.final"));
  if (preview.examples > 0) warnings.push(t("erasure.versions"));
  if ("speaker" in subject && preview.captions > 0) warnings.push(t("erasure.unnamed-captions"));
  if (preview.unread_files) warnings.push(t("erasure.unread"));
  const title = "speaker" in subject ? t("erasure.speaker-title", { name }) : t("erasure.file-title", { name });
  if (!(await confirmed(title, warnings, t("erasure.erase")))) return null;
  const erased = await api.post(`${path}/erasures`, { ...subject, confirm: true });
  return t("erasure.done", { counts: describeErasure(erased) });
}

/** Lists the counts of an erasure, such as "2 files and 14 tasks". */
export function describeErasure(erasure) {
  const parts = COUNTS.filter((part) => erasure[part] > 0);
  if (parts.length === 0) return t("erasure.count.sources", { count: 1 });
  return formatList(parts.map((part) => t(`erasure.count.${part}`, { count: erasure[part] })));
}
