import { byId, element } from "../dom.js";
import { TEXT_TABLES } from "../file-extensions.js";
import { endingIn } from "../file-patterns.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { shownName, withShownName } from "../ui/folders.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { confirmedDiscard, warnBeforeLeaving } from "../ui/unsaved.js";
import { ColumnRoles } from "./column-roles.js";
import { DETAILS, importOptions, waitUntilCut } from "./cutting.js";
import { cutMedium, formOf } from "./form-sources.js";
import { importOutcome } from "./import-result.js";
import { uploadEntries } from "./upload-form.js";

/** The tables whose texts the server can also cut into passages. */
const CUTTABLE = endingIn(TEXT_TABLES);

/** Imports a table in two steps: the server previews and keeps the file, then imports it with the chosen columns. */
export class ImportForm {
  /** Uploads a table as texts to be cut. */
  onCutInstead = () => {};
  #page;
  #api;
  #path;
  #onImport;
  #form;
  #roles;
  #takesTexts;
  /** The tables that were dropped together with the open one. */
  #waiting = [];
  /** The table that is open: its `file` and, once it is previewed, its `options` and `stagedPath` on the server. */
  #table = null;
  #isEdited = false;
  /** Resolves once the files that were dropped with the tables have arrived. */
  #uploads = null;

  /** @param {() => void} onImport called after each imported file */
  constructor(page, onImport) {
    const { api, path, project } = page;
    this.#page = page;
    this.#api = api;
    this.#path = path;
    this.#onImport = onImport;
    this.#roles = new ColumnRoles(project);
    this.#takesTexts = formOf(project) ? cutMedium(project.form) === "text" : project.answer_shape !== "text";
    this.#form = new Form(byId("import-form"), { submit: () => this.#import() });
    byId("import-form").addEventListener("input", () => (this.#isEdited = true));
    byId("import-cancel").addEventListener("click", () => this.#cancel());
    byId("import-cut").addEventListener("click", () => this.#cutInstead());
    warnBeforeLeaving(() => this.#table !== null);
  }

  /**
   * Previews these tables or archives, one after the other.
   *
   * @param {Promise<unknown> | null} uploads the import waits for these files, and until they are cut
   */
  add(files, uploads = null) {
    if (files.length === 0) return;
    this.#uploads = uploads ?? this.#uploads;
    byId("import-outcome").replaceChildren();
    this.#waiting.push(...files);
    if (this.#table === null) this.#next();
  }

  #next() {
    if (this.#waiting.length > 0) this.#open(this.#waiting.shift());
    else this.#setTable(null);
  }

  async #open(file) {
    const table = { file };
    this.#setTable(table);
    byId("import-title").textContent = t("import.title", { name: shownName(file) });
    byId("import-title").focus();
    try {
      const preview = await this.#upload("import-previews", { filename: file.name });
      table.stagedPath = `${this.#path}/import-previews/${preview.file}`;
      if (table !== this.#table) return this.#discard(table);
      const { author, ...options } = importOptions(uploadEntries(), preview.format !== null);
      table.options = options;
      this.#roles.show(preview, options.as, author);
      showDetails(table.options);
      byId("import-choices").hidden = byId("import-submit").hidden = false;
      byId("import-cutting").hidden = !(this.#takesTexts && preview.format === null && CUTTABLE.test(file.name));
      byId("import-progress").hidden = true;
    } catch (error) {
      if (table !== this.#table) return;
      error.message = withShownName(error.message, file);
      newOutcome().showError(error, () => this.add([file]));
      this.#next();
    }
  }

  #setTable(table) {
    this.#table = table;
    this.#isEdited = false;
    this.#form.clear();
    byId("import-form").hidden = table === null;
    byId("upload-form").hidden = table !== null;
    byId("import-choices").hidden = byId("import-submit").hidden = byId("import-cutting").hidden = true;
    if (table === null) byId("choose-files").focus();
  }

  async #cancel() {
    if (this.#isEdited && !(await confirmedDiscard())) return;
    this.#discard(this.#table);
    this.#next();
  }

  #cutInstead() {
    this.onCutInstead(this.#table.file);
    this.#discard(this.#table);
    this.#next();
  }

  #discard({ stagedPath }) {
    // If this fails, the server deletes the file within an hour.
    if (stagedPath) this.#api.delete(stagedPath).catch(() => {});
  }

  async #import() {
    const { file, options, stagedPath } = this.#table;
    const query = { filename: file.name, ...options, ...this.#roles.query };
    byId("import-cancel").disabled = true;
    showProgress(1);
    try {
      await this.#uploads?.then(() => waitUntilCut({ api: this.#api, path: this.#path }));
      this.#uploads = null;
      const result = await this.#api.post(`${stagedPath}/import?${new URLSearchParams(query)}`).catch((error) => {
        // The server no longer has the file.
        if (error.status === 404) return this.#upload("imports", query);
        throw error;
      });
      byId("import-outcome").append(importOutcome(shownName(file), result, this.#page));
      this.#onImport();
    } catch (error) {
      // If every row was left out, the error says why.
      error.message = withShownName(error.message, file);
      throw error;
    } finally {
      byId("import-cancel").disabled = false;
      byId("import-progress").hidden = true;
    }
    this.#next();
  }

  #upload(resource, query) {
    const table = this.#table;
    showProgress(0);
    return this.#api.upload(`${this.#path}/${resource}?${new URLSearchParams(query)}`, table.file, (fraction) => {
      if (table === this.#table) showProgress(fraction);
    });
  }
}

/** Repeats the details from the upload form, which is hidden meanwhile. */
function showDetails(options) {
  const details = DETAILS.filter((name) => options[name]).map((name) => `${t(`sources.${name}`)}: ${options[name]}`);
  byId("import-details").hidden = details.length === 0;
  byId("import-details").textContent = t("import.details", { details: formatList(details) });
}

/** Once the file is sent, the bar is indeterminate while the server reads it. */
function showProgress(fraction) {
  const bar = byId("import-progress");
  bar.hidden = false;
  if (fraction < 1) bar.value = fraction;
  else bar.removeAttribute("value");
}

/** Each table of a drop keeps its own message. */
function newOutcome() {
  return new Notice(byId("import-outcome").appendChild(element("div")));
}
