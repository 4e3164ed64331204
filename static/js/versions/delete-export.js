import { withinSentence } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { rowAction } from "../ui/row-action.js";
import { showToast } from "../ui/toast.js";

/**
 * Returns a button that deletes the files of an export after asking, or null if the user may not delete exports.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {{version: string, name: string, format: string}} stored `name` tells exports of one format apart
 * @param {() => unknown} onDelete
 */
export function deleteExportButton({ api, path, may }, { version, name, format }, onDelete) {
  if (!may("curate")) return null;
  const question = t("export.delete-title", { version, format: withinSentence(format) });
  return rowAction(t("export.delete"), t("export.delete-named", { version, name }), async () => {
    if (!(await confirmed(question, [t("export.delete-text")], t("export.delete")))) return;
    await api.deleteIfPresent(`${path}/versions/${version}/exports/${name}`);
    showToast(t("export.deleted-from", { version }));
    await onDelete();
  });
}
