import { element } from "../dom.js";
import { formatBytes, formatPercent, formatPlural } from "../i18n/format.js";

/**
 * Shows a project's storage usage against its quota.
 *
 * @param {HTMLElement} container
 * @param {object} storage the API's response; `quota` is null if there is no limit
 */
export function showUsage(container, { quota, files, bytes, pending_files: pending, pending_bytes: pendingBytes }) {
  const used = bytes + pendingBytes;
  container.replaceChildren(
    element(
      "p",
      { class: "big" },
      quota === null ? formatBytes(used) : `${formatBytes(used)} of ${formatBytes(quota)}`,
    ),
    ...(quota === null ? [] : [bar(bytes, pendingBytes, quota)]),
    element(
      "p",
      { class: "muted" },
      [
        formatPlural(files, "file", "files"),
        pending > 0 && `${formatPlural(pending, "more", "more")} being uploaded (${formatBytes(pendingBytes)})`,
        quota === null ? "no quota is set" : describeRemaining(used, quota),
      ]
        .filter(Boolean)
        .join(" · "),
    ),
  );
}

function describeRemaining(used, quota) {
  if (used >= quota) return "the quota is full: no more uploads are accepted";
  return `${formatBytes(quota - used)} left (${formatPercent(used / quota)} used)`;
}

/** A bar of stored and pending bytes. Hidden from screen readers, since the text has the same figures. */
function bar(bytes, pending, quota) {
  const result = element("div", { class: "parts", "aria-hidden": "true" });
  // The class names only borrow the colours of those source states.
  for (const [part, state] of [[bytes, "ready"], [pending, "chunking"]]) {
    const segment = element("span", { class: state });
    segment.style.width = `${quota === 0 ? 100 : Math.min(100, (part / quota) * 100)}%`;
    if (part > 0) result.append(segment);
  }
  return result;
}
