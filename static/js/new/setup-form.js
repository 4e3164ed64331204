import { describePolicy } from "../answers/kinds.js";
import { columnsOf, matchColumns } from "../builder/columns.js";
import { FormEditor } from "../builder/form-editor.js";
import { saveFormFile } from "../builder/form-file.js";
import { FormPreview } from "../builder/form-preview.js";
import { TEMPLATES } from "../builder/gallery.js";
import { Outline } from "../builder/outline.js";
import { actionButton, byId, columns, element, folded } from "../dom.js";
import { t } from "../i18n/messages.js";
import { mayUseWhisper } from "../model/protocols.js";
import { ALONE, TEAM } from "../projects/quorums.js";
import { checkbox, field, radio } from "../settings/controls.js";
import { guidelinesField, nameField } from "../settings/project-fields.js";
import { marksSpeakers, updateCuttingFields } from "../sources/cutting.js";
import { formatName } from "../sources/import-result.js";
import { previewTable } from "../sources/preview-table.js";
import { dropZone } from "../ui/drop-zone.js";
import { labeledBox } from "../ui/field.js";
import { filesIn, shownName } from "../ui/folders.js";
import { Form } from "../ui/form.js";
import { noticeBox } from "../ui/notice.js";
import { confirmedDiscard } from "../ui/unsaved.js";
import { readFiles } from "./dropped-files.js";
import { Launch } from "./launch.js";
import { isPlain, projectRequest } from "./project-request.js";
import { answersIn, bringsAnswers } from "./proposal.js";
import { contentOf, templateFor } from "./proposed-form.js";
import { keepChoices } from "./setup-draft.js";
import { uploadChoices, uploadFields } from "./upload-fields.js";

/**
 * @typedef {import("../builder/gallery.js").Start & {isEdited?: boolean, values?: Record<string, any>}} Start
 *   `values` are those of the inputs outside the questions, by name
 *
 * @typedef {object} Ways how the user leaves this screen without a project
 * @property {(files: File[], start: Start) => void} onFiles takes data for the questions as they are now, or others
 * @property {(template: string, kept: Partial<Start>) => void} onTemplate `kept` replaces the template's own choices
 * @property {() => void} onCancel
 */

/** The decisions of a new project: what to show, what to ask and who labels. Its first task stands beside them. */
export class SetupForm {
  #api;
  #dropped;
  #start;
  #preview;
  #isEdited;
  /** @type {any} */
  #inputs;
  /** @type {Launch | null} the one that has created the project */
  #launch = null;
  #hint = element("p", { class: "hint" });
  #peopleHint = element("p", { class: "hint", id: "people-hint" });
  #typist = typistField();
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
      matchColumns(outline, contentOf(dropped), dropped.previews[0]?.columns);
    }
    for (const question of outline.questions) if (question.overlap === undefined) outline.openEdges.add(question);
    outline.proposeEdges();
    this.#editor.show(outline);
    // The user has not chosen a template that the files suggest, and so needs to see that its labels can be changed.
    if (dropped && start.template && start.template === templateFor(dropped)) this.#editor.unfold(outline.questions[0]);
    const form = this.#render(ways);
    this.#inputs = form.elements;
    const { name, template, guidelines } = start;
    for (const [key, value] of Object.entries({ ...start.values, name, template, guidelines })) {
      if (this.#inputs[key]) this.#inputs[key][typeof value === "boolean" ? "checked" : "value"] = value ?? "";
    }
    byId("settings").replaceChildren(form);
    byId("first-task").replaceChildren(this.#preview.element, this.#hint);
    this.#inputs.cut?.addEventListener("input", () => this.#showTask());
    this.#showTask();
    this.#update();
    if (outline.questions[0].labels?.length === 0) this.#inputs["form.questions.0.labels"].focus({ preventScroll: true });
    new Form(form, { submit: () => this.#create(form) });
  }

  get #teamPolicy() {
    const { policy = ALONE } = this.#start;
    return policy === ALONE ? TEAM : policy;
  }

  get #plan() {
    const { name, guidelines, people } = this.#inputs;
    const policy = people.value === "team" ? this.#teamPolicy : ALONE;
    return { name: name.value.trim(), policy, guidelines: guidelines.value, form: this.#editor.outline.form() };
  }

  get #wantsWhisper() {
    return !this.#typist.hidden && this.#inputs.typist.value === "whisper";
  }

  get #values() {
    const own = [...this.#inputs].filter((input) => input.name && !this.#editor.element.contains(input));
    return Object.fromEntries(own.map(({ name, type, checked }) =>
      [name, type === "checkbox" ? checked : this.#inputs[name].value]));
  }

  /** @returns {Start} */
  get #current() {
    const { template, policy } = this.#start;
    return { ...this.#plan, template, policy, values: this.#values, isEdited: this.#isEdited };
  }

  /** @returns {Partial<Start>} the choices that outlast a change of template, without the name of an earlier template */
  get #keptChoices() {
    const { name, policy } = this.#plan;
    const { template } = this.#start;
    const isTemplateName = template && name.replace(/ \d+$/, "") === t(`gallery.name.${template}`);
    return { ...(name && !isTemplateName && { name }), ...(policy !== ALONE && { values: { people: "team" } }) };
  }

  /** @param {Ways} ways */
  #render({ onFiles, onTemplate, onCancel }) {
    const settings = (/** @type {unknown[]} */ ...children) =>
      element("fieldset", { class: "stack", role: "none", "data-until-created": true }, children);
    const change = () => {
      const chosen = this.#inputs.template.value;
      this.#inputs.template.value = this.#start.template ?? "";
      this.#leave(() => onTemplate(chosen, this.#keptChoices));
    };
    const templates = Object.values(TEMPLATES).flat().map((name) => [name, t(`gallery.name.${name}`)]);
    /** @type {any[]} */
    const options = [["", t("builder.own")], ...templates];
    const load = () => {
      const chooser = element("input", { type: "file", accept: ".json,.yaml,.yml,.xml" });
      chooser.addEventListener("change", () => this.#leave(() => onFiles([...chooser.files], this.#current)));
      chooser.click();
    };
    const save = () => saveFormFile(this.#plan);
    const files = [actionButton("button", t("builder.load"), load), actionButton("button", t("builder.save"), save)];
    const back = actionButton("button", t("builder.back"), () => this.#leave(onCancel));
    return element(
      "form",
      { class: "stack loose", novalidate: true, autocomplete: "off", on: { input: () => this.#update() } },
      settings(
        columns(nameField("new-project-name"), field("template", t("builder.template"), { options, on: { change } })),
        droppedNotice(this.#start.dropped ?? []),
        this.#dataFields(onFiles),
      ),
      this.#editor.element,
      this.#typist,
      this.#dropped && uploadFields(this.#dropped),
      folded(t("start.more"), this.#columnFields(), settings(guidelinesField(3), element("div", { class: "row" }, files))),
      element("div", { class: "launch" }, settings(peopleField(this.#peopleHint)), element("div", { class: "row" }, this.#button, settings(back))),
    );
  }

  /** @param {Ways["onFiles"]} onFiles */
  #dataFields(onFiles) {
    if (this.#dropped) {
      const { previews, files } = this.#dropped;
      const tables = previews.map((preview, index) => previewTable(preview, {}, shownName(files[index])));
      const format = previews[0]?.tool && `${formatName(previews[0].tool, previews[0].read_as)}: `;
      const count = previews.reduce((sum, { records }) => sum + records, 0);
      const size = t(previews.every(({ complete }) => complete) ? "start.rows" : "start.more-rows", { count });
      const note = !format && element("span", { class: "muted" }, `(${size})`);
      return tables.length > 0 && folded([format, t("import.first-rows"), " ", note], tables);
    }
    const texts = { title: t("upload.drop"), hint: t("builder.drop-hint"), button: t("upload.choose") };
    const take = (/** @type {File[]} */ files) => onFiles(files, this.#current);
    const zone = dropZone({ ...texts, folderButton: t("upload.choose-folder"), onFiles: take });
    zone.querySelector(".primary")?.classList.remove("primary");
    return [zone, this.#start.samples && checkbox("samples", t("builder.samples"), true)];
  }

  #columnFields() {
    const preview = this.#dropped?.previews[0];
    if (!preview || preview.tool) return null;
    const roles = ["id", "group"].map((role) =>
      columnSelect(`${role}_column`, t(`import-role.${role}`), preview.columns, preview.roles[role]));
    const labels = columnSelect("label_column", t("start.label-column"), Object.keys(preview.values));
    labels.addEventListener("input", (/** @type {any} */ { target: { value } }) =>
      value && this.#editor.replaceFirstQuestion(answersIn(preview.values[value])));
    return [
      columns(roles),
      element("p", { class: "hint" }, t("start.columns-hint")),
      !bringsAnswers(preview) && Object.keys(preview.values).length > 0 && [labels, checkbox("suggests", t("start.suggest"))],
    ];
  }

  /** @param {() => void} way */
  async #leave(way) {
    if (!this.#isEdited || (await confirmedDiscard())) way();
  }

  #showTask() {
    const dropped = this.#dropped;
    const cut = this.#inputs.cut?.value || (dropped?.sort === "recording" && marksSpeakers(this.#start.form) ? "whole" : "");
    const unit = dropped?.previews[0]?.tool ? "work" : ["whole", "lines"].includes(cut) ? cut : dropped?.sort;
    this.#hint.replaceChildren(t("builder.try"), " ", unit ? t(`start.cut.${unit}`) : "");
    const own = dropped && { row: contentOf(dropped, cut).first, files: dropped.files.flatMap(filesIn) };
    this.#preview.show(this.#editor.outline, own ?? this.#start.samples);
  }

  #update() {
    const { form, policy } = this.#plan;
    const { samples, suggests, label_column: labels } = this.#inputs;
    this.#typist.hidden = !mayUseWhisper({ kind: "form", form });
    this.#peopleHint.textContent = policy === ALONE ? t("start.alone-text") : describePolicy({ policy, form });
    updateCuttingFields(this.#inputs, form);
    if (suggests) {
      suggests.disabled = labels.value === "" || !isPlain(form, this.#dropped);
      suggests.checked &&= !suggests.disabled;
    }
    const preview = this.#dropped?.previews[0];
    const hasWork = (this.#dropped || samples?.checked) && !(bringsAnswers(preview) && isPlain(form, this.#dropped));
    const next = !hasWork ? "start.import" : policy === ALONE ? "start.label" : "start.invite";
    this.#button.textContent = t(this.#wantsWhisper ? "speech.choose" : next);
    if (!this.#launch) keepChoices(this.#current);
  }

  /** @param {HTMLFormElement} form */
  async #create(form) {
    const samples = this.#inputs.samples?.checked ? this.#start.samples?.files : null;
    const dropped = samples ? (await readFiles(this.#api, samples)).dropped : this.#dropped;
    const launch = this.#launch ?? new Launch(this.#api, dropped);
    const request = projectRequest(this.#plan, dropped, this.#values);
    try {
      // If a table is refused, the questions can still be changed, but the project is there.
      await launch.run({ ...request, upload: uploadChoices(this.#inputs), wantsWhisper: this.#wantsWhisper }, () => {
        this.#launch = launch;
        keepChoices(null);
        for (const part of form.querySelectorAll("[data-until-created]")) part.setAttribute("disabled", "");
      });
    } catch (/** @type {any} */ error) {
      error.field = this.#editor.inputFor(error.field?.replace(/^(?=labels|scale|kind|tolerance)/, "form.questions.0."));
      throw error;
    }
  }
}

/** @param {HTMLElement} hint describes the chosen option */
function peopleField(hint) {
  const option = (/** @type {string} */ value, /** @type {string} */ text) =>
    labeledBox({ type: "radio", name: "people", value, checked: value === "alone" }, text);
  return element("div", { class: "row", role: "radiogroup", "aria-labelledby": "people-title", "aria-describedby": hint.id }, [
    element("h2", { id: "people-title" }, t("start.people")),
    option("alone", t("start.alone")),
    option("team", t("start.team")),
    hint,
  ]);
}

function typistField() {
  return element("fieldset", {}, element("legend", {}, element("h2", {}, t("start.typist"))), element(
    "div",
    { class: "cards wide" },
    radio("typist", "people", t("start.by-hand"), t("start.by-hand-text"), true),
    radio("typist", "whisper", t("start.whisper"), t("start.whisper-text"), false),
  ));
}

/** @type {(name: string, label: string, names: string[], chosen?: string) => HTMLElement} */
function columnSelect(name, label, names, chosen = "") {
  /** @type {any[]} */
  const options = [["", t("import.no-column")], ...names.map((each) => [each, each])];
  const result = field(name, label, { options });
  result.querySelector("select").value = chosen;
  return result;
}

/** @param {string[]} sentences */
function droppedNotice(sentences) {
  const list = element("ul", { class: "remarks" }, sentences.map((text) => element("li", { dir: "auto" }, text)));
  return sentences.length > 0 && noticeBox("warn", "alert", [element("p", {}, t("builder.dropped")), list]);
}
