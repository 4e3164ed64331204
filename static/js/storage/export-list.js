import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatBytes, formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { line } from "../ui/section.js";
import { deleteExportButton } from "../versions/delete-export.js";

const FIRST_EXPORTS = 10;

/**
 * @typedef {{version: string, name: string, format: string, files: number, bytes: number,
 *   created_at: string}} StoredExport
 */

/** The exports whose files are on the server, newest first. Managers can delete them. */
export class ExportList {
  #page;
  #onDelete;
  /** @type {StoredExport[]} */
  #exports = [];
  #limit = FIRST_EXPORTS;

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {() => Promise<unknown>} onDelete reloads the list and the page's figures
   */
  constructor(page, onDelete) {
    this.#page = page;
    this.#onDelete = onDelete;
    byId("export-link").setAttribute("href", pageURL(page.project, "export"));
    byId("export-link").hidden = !page.may("curate") || Boolean(page.project.archived_at);
    byId("more-exports").addEventListener("click", () => {
      this.#limit = Infinity;
      this.#show();
      byId("export-list").querySelectorAll("a")[FIRST_EXPORTS]?.focus();
    });
  }

  async load() {
    this.#exports = (await this.#page.api.get(`${this.#page.path}/exports`)).exports;
    this.#show();
  }

  #show() {
    const shown = this.#exports.slice(0, this.#limit);
    byId("more-exports").hidden = shown.length === this.#exports.length;
    renderIfChanged(byId("export-list"), shown, () =>
      shown.length === 0
        ? element("p", { class: "muted" }, t("storage.no-exports"))
        : element("ul", { class: "lines" }, shown.map((stored) => this.#line(stored))));
  }

  /** @param {StoredExport} stored */
  #line(stored) {
    const { version, format, files, bytes, created_at: time } = stored;
    const href = `${pageURL(this.#page.project, "export")}#${version}`;
    const facts = [formatBytes(bytes), t("storage.export-files", { count: files }), formatDateTime(time)];
    const onDelete = () => this.#onDelete().then(() => byId("exports-title").focus());
    return line(
      element("a", { href }, t("jobs.export", { version, format })),
      facts.map((fact, index) => [index > 0 && " · ", element("bdi", {}, fact)]),
      deleteExportButton(this.#page, stored, onDelete),
    );
  }
}
