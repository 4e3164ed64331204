import { element, renderIfChanged } from "../dom.js";
import { formatCount, formatDateTime, formatPlural } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { gateBadge } from "./verdict.js";

/** Every finished export of a version, including those from the command line. */
export class ExportHistory {
  element;
  #api;
  #path;
  #notice;
  #list = element("div");

  constructor(api, path, name) {
    this.#api = api;
    this.#path = `${path}/versions/${name}/exports`;
    const notice = element("div", { class: "notice-area" });
    this.#notice = new Notice(notice);
    const summary = element("summary", {}, "Export history");
    this.element = element("details", { on: { toggle: () => this.load() } }, summary, notice, this.#list);
  }

  async load() {
    if (!this.element.open) return;
    try {
      const { exports } = await this.#api.get(this.#path);
      this.#notice.clear();
      renderIfChanged(this.#list, exports, () =>
        exports.length === 0
          ? element("p", { class: "muted" }, "Not exported yet.")
          : element("ul", { class: "entries" }, exports.toReversed().map((record) => exportEntry(record))),
      );
    } catch (error) {
      this.#notice.show("bad", error.message, [{ label: "Try again", onClick: () => this.load() }]);
    }
  }
}

/**
 * The list item for a finished export.
 *
 * @param {number} [matches] how many of its examples a lineage query found
 */
export function exportEntry(record, matches) {
  const total = formatPlural(record.examples, "example", "examples");
  const examples = matches === undefined ? total : `${formatCount(matches)} of ${total}`;
  const erased = formatPlural(record.erased, "example that was", "examples that were");
  return element(
    "li",
    {},
    element("p", {}, element("strong", {}, record.format), `: ${examples}, ${formatDateTime(record.created_at)}`),
    element("p", { class: "small" }, element("code", {}, record.destination)),
    record.verdict &&
      element(
        "p",
        { class: "small" },
        "Quality gate: ",
        // The gate runs only some checks, so a pass gets no green badge: the version can still have other flaws.
        record.verdict === "pass" ? "passed" : gateBadge(record),
        record.reason && [" Accepted because: ", element("bdi", {}, record.reason)],
      ),
    record.erased > 0 && element("p", { class: "small failure" }, `Any remaining copy contains ${erased} erased later.`),
  );
}
