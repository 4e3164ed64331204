import { t } from "../i18n/messages.js";
import { showToast } from "../ui/toast.js";

/**
 * Accepts a model's confident predictions as labels, and offers to undo that.
 *
 * @param {string} path the project's acceptances
 * @param {{model: string, threshold: number, checked_share?: number}} rule
 * @param {() => Promise<void>} onChange called after accepting and after undoing
 */
export async function acceptPredictions(api, path, rule, onChange) {
  const { id, accepted, checked } = await api.post(path, rule);
  const undo = () => undoAcceptance(api, path, id, onChange);
  showToast(t("quality.accept.done", { count: accepted, checked }), { undo });
  await onChange();
}

export async function undoAcceptance(api, path, id, onChange) {
  await api.delete(`${path}/${id}`);
  await onChange();
}
