import { element } from "../dom.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Notice } from "../ui/notice.js";
import { showToast } from "../ui/toast.js";

/** Says that the project is archived, and lets managers unarchive it. */
export function archivedNotice(api, project) {
  const unarchive = () =>
    api.put(`/projects/${project.id}/archival`, { archived: false }).then(
      () => location.reload(),
      (error) => showToast(error.message),
    );
  const area = element("div", { class: "notice-area", id: "archived" });
  const mayUnarchive = project.permissions.includes("curate");
  const actions = mayUnarchive ? [{ label: t("lifecycle.unarchive"), onClick: unarchive }] : [];
  new Notice(area).show("warn", t("lifecycle.archived", { date: formatDate(project.archived_at) }), actions);
  return area;
}
