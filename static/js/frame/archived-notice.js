import { element } from "../dom.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { noticeBox } from "../ui/notice.js";
import { busyButton } from "../ui/row-action.js";

/** Says that the project is archived, and lets managers unarchive it. */
export function archivedNotice(api, project) {
  const unarchive = () => api.put(`/projects/${project.id}/archival`, { archived: false }).then(() => location.reload());
  const button = project.permissions.includes("curate") && busyButton("button small", t("lifecycle.unarchive"), unarchive);
  const text = element("p", {}, t("lifecycle.archived", { date: formatDate(project.archived_at) }));
  return element("div", { class: "notice-area", id: "archived" }, noticeBox("warn", "alert", text, button));
}
