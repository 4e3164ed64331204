import { element, renderIfChanged } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Notice } from "../ui/notice.js";
import { gateVerdict } from "./verdict.js";

/** Every finished export of a version, including those from the command line. */
export class ExportHistory {
  element;
  #api;
  #path;
  #notice = new Notice();
  #list = element("div");

  constructor(api, path, name) {
    this.#api = api;
    this.#path = `${path}/versions/${name}/exports`;
    const summary = element("summary", {}, t("export.history"));
    this.element = element("details", { on: { toggle: () => this.load() } }, summary, this.#notice.element, this.#list);
  }

  async load() {
    if (!this.element.open) return;
    await this.#notice.loading(async () => {
      const { exports } = await this.#api.get(this.#path);
      renderIfChanged(this.#list, exports, () =>
        exports.length === 0
          ? element("p", { class: "muted" }, t("export.never"))
          : element("ul", { class: "entries" }, exports.toReversed().map((record) => exportEntry(record))),
      );
    });
  }
}

/**
 * The list item for a finished export.
 *
 * @param {number} [matches] how many of its examples a lineage query found
 */
export function exportEntry(record, matches) {
  const { format, examples: count, destination, reason, erased } = record;
  const examples = matches === undefined ? t("versions.examples", { count }) : t("lineage.matches", { matches, count });
  return element(
    "li",
    { class: "stack tight" },
    element("p", {}, t("export.record", { format, examples, time: formatDateTime(record.created_at) })),
    element("code", { class: "unbroken", dir: "ltr", tabindex: 0 }, destination),
    record.verdict && element("p", {}, gateVerdict(record)),
    reason && element("p", {}, t("export.anyway-because", { reason })),
    erased > 0 && element("p", { class: "error" }, t("export.contains-erased", { count: erased })),
  );
}
