import { element } from "../dom.js";
import { formatBytes } from "../i18n/format.js";
import { t } from "../i18n/messages.js";

/**
 * Shows a project's storage usage against its quota.
 *
 * @param {HTMLElement} container
 * @param {object} storage the API's response; `quota` is null if there is no limit
 */
export function showUsage(container, { quota, files, bytes, pending_files: pending, pending_bytes: pendingBytes }) {
  const used = bytes + pendingBytes;
  const usage = files === 0 ? t("storage.no-files") : t("storage.usage", { count: files, size: formatBytes(bytes) });
  const parts = [
    element("p", {}, usage, " ", describeQuota(used, quota)),
    quota !== null &&
      element("progress", { value: quota === 0 ? 1 : Math.min(1, used / quota), "aria-label": t("storage.used") }),
    pending > 0 &&
      element("p", { class: "muted" }, t("storage.pending", { count: pending, size: formatBytes(pendingBytes) })),
  ];
  container.replaceChildren(...parts.filter(Boolean));
}

function describeQuota(used, quota) {
  if (quota === null) return t("storage.no-quota");
  const total = formatBytes(quota);
  return used >= quota ? t("storage.full", { total }) : t("storage.left", { left: formatBytes(quota - used), total });
}
