import { byId } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { confirmedDiscard, warnBeforeLeaving } from "../ui/unsaved.js";
import { ColumnRoles } from "./column-roles.js";
import { translateOmissions } from "./omissions.js";

/** The counts of an import's result that also have a `…_present` count. */
const ROW_KINDS = ["items", "predictions", "annotations", "gold"];

/** Imports a table in two steps: the server previews and keeps the file, then imports it with the chosen columns. */
export class ImportForm {
  #api;
  #path;
  #onImport;
  #form;
  #roles;
  #outcome = new Notice(byId("import-outcome"));
  /** The table that is open: its `file` and, once it is previewed, its `stagedPath` on the server. */
  #table = null;
  #isEdited = false;

  /** @param {() => void} onImport called after each imported file */
  constructor({ api, path, project }, onImport) {
    this.#api = api;
    this.#path = path;
    this.#onImport = onImport;
    this.#roles = new ColumnRoles(project);
    this.#form = new Form(byId("import-form"), { submit: () => this.#import() });
    byId("import-form").addEventListener("input", () => (this.#isEdited = true));
    byId("import-cancel").addEventListener("click", () => this.#cancel());
    warnBeforeLeaving(() => this.#table !== null);
  }

  async open(file) {
    const table = { file };
    this.#outcome.clear();
    this.#setTable(table);
    byId("import-title").textContent = t("import.title", { name: file.name });
    byId("import-title").focus();
    try {
      const preview = await this.#upload("import-previews", { filename: file.name });
      table.stagedPath = `${this.#path}/import-previews/${preview.file}`;
      if (table !== this.#table) return this.#discard(table);
      this.#roles.show(preview);
      byId("import-choices").hidden = byId("import-submit").hidden = false;
      byId("import-progress").hidden = true;
    } catch (error) {
      if (table !== this.#table) return;
      this.#setTable(null);
      this.#outcome.showError(error, () => this.open(file));
    }
  }

  #setTable(table) {
    this.#table = table;
    this.#isEdited = false;
    this.#form.clear();
    byId("import-form").hidden = table === null;
    byId("upload-form").hidden = table !== null;
    byId("import-choices").hidden = byId("import-submit").hidden = true;
    if (table === null) byId("choose-table").focus();
  }

  async #cancel() {
    if (this.#isEdited && !(await confirmedDiscard())) return;
    this.#discard(this.#table);
    this.#setTable(null);
  }

  #discard({ stagedPath }) {
    // If this fails, the server deletes the file within an hour.
    if (stagedPath) this.#api.delete(stagedPath).catch(() => {});
  }

  async #import() {
    const { file, stagedPath } = this.#table;
    const query = { filename: file.name, ...this.#roles.query };
    byId("import-cancel").disabled = true;
    showProgress(1);
    try {
      const result = await this.#api.post(`${stagedPath}/import?${new URLSearchParams(query)}`).catch((error) => {
        // The server no longer has the file.
        if (error.status === 404) return this.#upload("imports", query);
        throw error;
      });
      this.#setTable(null);
      this.#outcome.show(result.left_out.length > 0 ? "warn" : "good", describe(file.name, result));
      this.#onImport();
    } catch (error) {
      // If every row was left out, the error says why.
      error.message = translateOmissions(error.message);
      throw error;
    } finally {
      byId("import-cancel").disabled = false;
      byId("import-progress").hidden = true;
    }
  }

  #upload(resource, query) {
    const table = this.#table;
    showProgress(0);
    return this.#api.upload(`${this.#path}/${resource}?${new URLSearchParams(query)}`, table.file, (fraction) => {
      if (table === this.#table) showProgress(fraction);
    });
  }
}

/** Once the file is sent, the bar is indeterminate while the server reads it. */
function showProgress(fraction) {
  const bar = byId("import-progress");
  bar.hidden = false;
  if (fraction < 1) bar.value = fraction;
  else bar.removeAttribute("value");
}

function describe(name, result) {
  const list = (suffix) =>
    formatList(
      ROW_KINDS.filter((kind) => result[kind + suffix] > 0).map((kind) =>
        t(`import-count.${kind}`, { count: result[kind + suffix] }),
      ),
    );
  const [added, present] = [list(""), list("_present")];
  return [
    added ? t("import.added", { name, rows: added }) : t("import.nothing-added", { name }),
    present && t("import.present", { rows: present }),
    result.people > 0 && t("import.accounts", { count: result.people }),
    result.settled > 0 && t("import.settled", { count: result.settled }),
    result.left_out.length > 0 && t("import.left-out", { reasons: translateOmissions(result.left_out.join("; ")) }),
  ].filter(Boolean).join(" ");
}
