import { element, saveFile } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field, labeledBox, select } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { matchCount } from "./filter-bar.js";

/** Downloads the matching tasks. Somebody who may label is told first what the answers in the file cost them. */
export function openDownloadDialog({ api, path, may }, address, counts) {
  const count = matchCount(counts, address.get("state"));
  const formats = [["csv", t("tasks.download.csv")], ["jsonl", t("tasks.download.jsonl")]];
  const content = [
    element("p", {}, t("tasks.download.explanation")),
    field(t("tasks.download.format"), select("format", formats)),
    may("label") && [
      labeledBox({ name: "reveal", value: "true", checked: address.filter.reveal }, t("tasks.download.reveal")),
      element("p", { class: "notice" }, t("tasks.download.warning")),
    ],
  ];
  openFormDialog({
    title: count === null ? t("tasks.download.title") : t("tasks.download.title-count", { count }),
    content,
    action: t("tasks.download.open"),
    async submit(form) {
      const options = { ...(may("label") && { reveal: "" }), ...Object.fromEntries(new FormData(form)) };
      const url = api.url(`${path}/task-search/download?${address.query(options)}`);
      // The server refuses a filter by verdict that would skip tasks, and the browser would not show why.
      if (address.filter.verdict) await (await api.file(url)).body?.cancel();
      saveFile(url);
    },
  });
}
