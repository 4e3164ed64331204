import { columnsOf, matchColumns } from "../builder/columns.js";
import { FormEditor } from "../builder/form-editor.js";
import { saveFormFile } from "../builder/form-file.js";
import { FormPreview } from "../builder/form-preview.js";
import { JOBS } from "../builder/gallery.js";
import { Outline } from "../builder/outline.js";
import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { ALONE, TEAM } from "../projects/quorums.js";
import { checkbox, field } from "../settings/controls.js";
import { guidelinesField, nameField } from "../settings/project-fields.js";
import { updateCuttingFields } from "../sources/cutting.js";
import { previewTable } from "../sources/preview-table.js";
import { dropZone } from "../ui/drop-zone.js";
import { filesIn, shownName } from "../ui/folders.js";
import { Form } from "../ui/form.js";
import { confirmedDiscard, warnBeforeLeaving } from "../ui/unsaved.js";
import { readFiles } from "./dropped-files.js";
import { Launch } from "./launch.js";
import { peopleField } from "./people-field.js";
import { columnSelect } from "./proposal-form.js";
import { contentOf } from "./proposed-form.js";
import { uploadChoices, uploadFields } from "./upload-fields.js";

const ROLES = ["id", "group"];

/** @typedef {import("../builder/gallery.js").Start & {isTeam?: boolean, isEdited?: boolean}} Start */

/**
 * @typedef {object} Ways how the user leaves this step without a project
 * @property {(files: File[], start: Start) => void} onFiles takes data for the form as it is now, or another form
 * @property {(job: string) => void} onJob
 * @property {(() => void) | null} onOneQuestion
 * @property {() => void} onCancel
 */

/** Builds the form of a new project, with its first task beside it. */
export class FormStep {
  #api;
  #dropped;
  #start;
  #preview;
  #isEdited;
  /** @type {Record<string, any>} */
  #inputs;
  /** @type {Launch | null} the one that has created the project */
  #launch = null;
  #button = element("button", { class: "button primary" });
  #editor = new FormEditor(() => {
    this.#isEdited = true;
    this.#showTask();
    this.#update();
  });

  /**
   * @param {import("../api.js").API} api
   * @param {import("./dropped-files.js").Dropped | null} dropped
   * @param {Start} start
   * @param {Ways} ways
   */
  constructor(api, dropped, start, ways) {
    this.#api = api;
    this.#dropped = dropped;
    this.#start = start;
    this.#isEdited = Boolean(start.isEdited);
    this.#preview = new FormPreview(api);
    const outline = new Outline(start.form);
    if (dropped) {
      this.#editor.columns = columnsOf(contentOf(dropped));
      matchColumns(outline, contentOf(dropped));
    }
    this.#editor.show(outline);
    const form = this.#render(ways);
    this.#inputs = form.elements;
    for (const name of /** @type {const} */ (["name", "job", "guidelines"])) {
      this.#inputs[name].value = start[name] ?? "";
    }
    if (start.isTeam) this.#inputs.people.value = "team";
    byId("settings").replaceChildren(form);
    byId("first-task").replaceChildren(this.#preview.element, element("p", { class: "hint" }, t("builder.try")));
    this.#showTask();
    this.#update();
    new Form(form, { submit: () => this.#create(form) });
    warnBeforeLeaving(() => this.#isEdited && form.checkVisibility());
  }

  get #teamPolicy() {
    const { policy = ALONE } = this.#start;
    return policy === ALONE ? TEAM : policy;
  }

  get #isTeam() {
    return this.#inputs.people.value === "team";
  }

  get #plan() {
    const { name, guidelines } = this.#inputs;
    const policy = this.#isTeam ? this.#teamPolicy : ALONE;
    return { name: name.value.trim(), policy, guidelines: guidelines.value, form: this.#editor.outline.form() };
  }

  /** @returns {Start} */
  get #current() {
    const { job, policy } = this.#start;
    return { ...this.#plan, job, policy, isTeam: this.#isTeam, isEdited: this.#isEdited };
  }

  /** @param {Ways} ways */
  #render(ways) {
    const settings = (/** @type {unknown[]} */ ...children) =>
      element("fieldset", { class: "stack", role: "none", "data-until-created": true }, children);
    const cancel = quietButton(t("builder.back"), () => this.#leave(ways.onCancel));
    cancel.dataset.untilCreated = "";
    return element(
      "form",
      { class: "stack loose", novalidate: true, autocomplete: "off", on: { input: () => this.#update() } },
      settings(this.#originFields(ways), this.#dataFields(ways)),
      this.#editor.element,
      settings(
        element("h2", {}, t("builder.project")),
        nameField("new-project-name"),
        peopleField(this.#teamPolicy),
        guidelinesField(3),
      ),
      this.#dropped && [uploadFields(this.#dropped), roleFields(this.#dropped)],
      element("div", { class: "row" }, this.#button, cancel),
    );
  }

  /** @param {Ways} ways */
  #originFields({ onJob, onFiles, onOneQuestion }) {
    const options = [["", t("builder.own")], ...JOBS.map((job) => [job, t(`gallery.name.${job}`)])];
    const change = () => {
      const job = this.#inputs.job.value;
      this.#inputs.job.value = this.#start.job ?? "";
      this.#leave(() => onJob(job));
    };
    const load = () => {
      const chooser = element("input", { type: "file", accept: ".json,.yaml,.yml,.xml" });
      chooser.addEventListener("change", () => this.#leave(() => onFiles([...chooser.files], this.#current)));
      chooser.click();
    };
    const buttons = [
      quietButton(t("builder.load"), load),
      quietButton(t("builder.save"), () => saveFormFile(this.#plan)),
      onOneQuestion && quietButton(t("builder.one-question"), () => this.#leave(onOneQuestion)),
    ];
    return [
      field("job", t("builder.job"), { options: /** @type {[string, string][]} */ (options), on: { change } }),
      element("div", { class: "row" }, buttons),
      droppedNotice(this.#start.dropped ?? []),
    ];
  }

  /** @param {Ways} ways */
  #dataFields({ onFiles }) {
    if (this.#dropped) {
      const { previews, files } = this.#dropped;
      const tables = previews.map((preview, index) => previewTable(preview, {}, shownName(files[index])));
      return tables.length > 0 && element("details", {}, element("summary", {}, t("import.first-rows")), tables);
    }
    const texts = { title: t("upload.drop"), hint: t("builder.drop-hint"), button: t("upload.choose") };
    const take = (/** @type {File[]} */ files) => onFiles(files, this.#current);
    const zone = dropZone({ ...texts, folderButton: t("upload.choose-folder"), onFiles: take });
    zone.querySelector(".primary")?.classList.remove("primary");
    return [zone, this.#start.samples && checkbox("samples", t("builder.samples"), true)];
  }

  /** @param {() => void} way */
  async #leave(way) {
    if (!this.#isEdited || (await confirmedDiscard())) way();
  }

  #showTask() {
    const dropped = this.#dropped;
    const own = dropped && { row: contentOf(dropped).first, files: dropped.files.flatMap(filesIn) };
    this.#preview.show(this.#editor.outline, own ?? this.#start.samples);
  }

  #update() {
    updateCuttingFields(this.#inputs, this.#editor.outline.form());
    const next = this.#isTeam ? t("start.invite") : t("start.label");
    this.#button.textContent = this.#dropped || this.#inputs.samples?.checked ? next : t("start.import");
  }

  /** @param {HTMLFormElement} form */
  async #create(form) {
    const samples = this.#inputs.samples?.checked ? this.#start.samples?.files : null;
    const dropped = samples ? (await readFiles(this.#api, samples)).dropped : this.#dropped;
    const launch = this.#launch ?? new Launch(this.#api, dropped);
    const { outline } = this.#editor;
    // Exports have a `source` of their own, and so do many tables of translations. An import can rename the main field.
    const renamed = dropped && outline.fields[0].name === "source" && outline.fields[0];
    const named = outline.form((part) => (part === renamed ? outline.freeName("source_text") : part.name));
    const roles = ROLES.map((role) => [role, this.#inputs[`${role}_column`]?.value]);
    const columns = Object.fromEntries([...roles, ["text", renamed && renamed.name]].filter(([, column]) => column));
    const settings = { ...this.#plan, kind: "form", form: named };
    const choices = { settings, columns, labelColumn: "", suggests: false, isAlone: !this.#isTeam };
    try {
      // If a table is refused, the form can still be changed, but the project is there.
      await launch.run({ ...choices, upload: uploadChoices(this.#inputs) }, () => {
        this.#launch = launch;
        for (const part of form.querySelectorAll("[data-until-created]")) part.setAttribute("disabled", "");
      });
    } catch (/** @type {any} */ error) {
      error.field = this.#editor.inputFor(error.field);
      throw error;
    }
  }
}

/** @param {import("./dropped-files.js").Dropped} dropped */
function roleFields({ previews: [preview] }) {
  if (!preview || preview.tool) return null;
  const selects = ROLES.map((role) =>
    columnSelect(`${role}_column`, t(`import-role.${role}`), preview.columns, preview.roles[role] ?? ""),
  );
  const hint = element("p", { class: "hint" }, t("start.columns-hint"));
  return element("div", { class: "stack" }, element("div", { class: "columns" }, selects), hint);
}

/** @type {(text: string, click: () => void) => HTMLElement} */
function quietButton(text, click) {
  return element("button", { class: "button quiet action", type: "button", on: { click } }, text);
}

/** @param {string[]} sentences */
function droppedNotice(sentences) {
  const list = element("ul", { class: "remarks" }, sentences.map((text) => element("li", { dir: "auto" }, text)));
  const content = element("div", { class: "stack tight" }, element("p", {}, t("builder.dropped")), list);
  return sentences.length > 0 && element("div", { class: "notice warn", role: "alert" }, content);
}
