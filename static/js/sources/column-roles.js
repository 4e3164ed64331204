import { kindOf } from "../answers/kinds.js";
import { byId, element } from "../dom.js";
import { titleOf } from "../fields/values.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field as labeled, select as selectOf } from "../ui/field.js";
import { formOf, takesSegments } from "./form-sources.js";
import { formatName } from "./import-result.js";
import { CONTENT_ROLES, previewTable } from "./preview-table.js";

/** The tools whose records have fields that users name themselves, so the text may have to be chosen. */
const FREE_FIELDS = ["label-studio", "argilla", "mturk", "toloka"];

/** Shows the first rows of a table, and lets the user say what the rows are and which column has which role. */
export class ColumnRoles {
  #kind;
  #form;
  #inputs = byId("import-form").elements;
  #author = element("input", { class: "input", maxlength: 200, dir: "auto" });
  #preview;
  /** The column for each role, or "" for none. It outlasts a change of what the rows are. */
  #chosen;
  /** The columns that were chosen for a form's fields and questions, by their names. */
  #formColumns = new Map();

  constructor(project) {
    this.#kind = kindOf(project);
    this.#form = formOf(project);
    this.#inputs.as.addEventListener("change", () => this.#render());
    this.#inputs.format.addEventListener("change", () => this.#render());
  }

  /**
   * @param {object} preview the response of `POST /projects/:project/import-previews`
   * @param {string} [subject] what the user has already said that the rows are
   * @param {string} [author] and whose
   */
  show(preview, subject, author = "") {
    const { as, format } = this.#inputs;
    this.#preview = this.#form ? withoutOwnColumns(preview, this.#form) : preview;
    this.#chosen = { ...this.#preview.roles };
    this.#formColumns.clear();
    const formats = preview.format === null ? ["table", "prodigy", "doccano"] : [preview.format];
    format.replaceChildren(...formats.map((value) => element("option", { value }, formatName(value, preview.read_as))));
    for (const option of as.options) option.disabled = !preview.subjects.includes(option.value);
    // A plain table has no recordings, only what was said about them.
    as.options[0].disabled ||= this.#isAudio && preview.format === null;
    as.disabled = preview.subjects.length === 1;
    as.value = preview.subjects.includes(subject) ? subject : this.#likelyContent();
    byId("import-roles").replaceChildren();
    this.#author.value = author;
    this.#render();
  }

  /** The options of the import. Only choices that differ from what the importer infers are sent. */
  get query() {
    const { roles: inferred } = this.#preview;
    const query = { as: this.#inputs.as.value };
    const offered = this.#roles().map(([role]) => role);
    const columnOf = (role) => (offered.includes(role) && this.#chosen[role]) || undefined;
    for (const role of offered) {
      if (columnOf(role) && columnOf(role) !== inferred[role]) query[`${role}_column`] = columnOf(role);
    }
    const ignored = Object.keys(inferred).filter((role) => !columnOf(role));
    if (offered.length > 0 && ignored.length > 0) query.ignore = ignored.join(",");
    const filled = this.#unmatched.map(({ name }) => [name, this.#formColumns.get(name)]).filter(([, own]) => own);
    if (filled.length > 0) query.form_columns = JSON.stringify(Object.fromEntries(filled));
    if (this.#tool !== null && this.#tool !== this.#preview.format) query.format = this.#tool;
    if (this.#tool === null && query.as === "items") query.keep_table = "true";
    for (const name of ["model", "label_column", "cut", "author"]) {
      const input = this.#inputs[name];
      if (input?.value.trim() && !input.closest("[hidden]")) query[name] = input.value.trim();
    }
    return query;
  }

  get #isAudio() {
    const main = this.#form?.fields[0];
    return main ? main.type === "audio" && !main.list : this.#kind.medium === "audio";
  }

  /** Only timed transcripts cannot hold items. */
  get #isTranscript() {
    return !this.#preview.subjects.includes("items");
  }

  /** The format that the file is read as, or null for a plain table. */
  get #tool() {
    const { as, format } = this.#inputs;
    return this.#preview.format ?? (as.value === "items" && format.value !== "table" ? format.value : null);
  }

  #likelyContent() {
    const { format, roles, columns, subject, subjects } = this.#preview;
    if (format !== null) return subjects.includes(subject) ? subject : subjects[0];
    // What `quorum predict` writes repeats the texts, so it would pass for items.
    if (roles.model && roles.label && columns.includes("source_sha256")) return "predictions";
    if (subject === "annotations") return subject;
    const hasContent = CONTENT_ROLES.some((role) => role in roles) || columns.includes(this.#form?.fields[0].name);
    return this.#isAudio || (!hasContent && (roles.scores || (roles.label && roles.score))) ? "predictions" : "items";
  }

  /** The roles that apply, as `[role, isRequired]`. */
  #roles() {
    const required = (...roles) => roles.map((role) => [role, true]);
    const optional = (...roles) => roles.map((role) => [role, false]);
    if (this.#form) return this.#tool === null ? optional(...this.#formRoles) : [];
    const content = (isRequired) => {
      if (this.#isAudio) return [];
      const texts = this.#kind.hasTextPair ? [["a", isRequired], ["b", isRequired]] : [];
      return [...texts, ["text", isRequired && texts.length === 0], ["group", false]];
    };
    if (this.#tool !== null) {
      return FREE_FIELDS.includes(this.#tool) && this.#preview.media === "text" ? content(true) : [];
    }
    const reference = [...optional("id", "task_number", "task"), ...content(false)];
    // Votes with a column for each annotator need neither.
    const isWide = this.#preview.subject === "annotations" && !this.#preview.roles.annotator;
    const answers = (isWide ? optional : required)("label", "annotator");
    switch (this.#inputs.as.value) {
      case "items": return [...content(true), ...optional("id", "prediction", "score", "scores", "model")];
      case "predictions": return [...optional("label", "score", "scores", "model"), ...reference];
      case "annotations": return [...answers, ...optional("at"), ...reference];
      default: return [...required("label"), ...reference];
    }
  }

  /** The role `text` stands for a main field without a column of its name. */
  get #formRoles() {
    const has = ({ name }) => this.#preview.columns.includes(name);
    const main = this.#isAudio || has(this.#form.fields[0]) ? [] : ["text"];
    const answer = [...(this.#form.questions.some(has) ? [] : ["label"]), "task_number", "task"];
    const own = {
      items: ["prediction", "score", "model"],
      predictions: [...answer, "score", "model"],
      annotations: [...answer, "annotator", "at"],
      gold: answer,
    };
    return [...main, "id", "group", ...own[this.#inputs.as.value]];
  }

  /** The fields and questions that the rows fill. */
  get #formParts() {
    const { fields = [], questions = [] } = this.#form ?? {};
    return this.#inputs.as.value === "items" ? fields : questions;
  }

  /** The further fields, and the questions, that have no column of their name. */
  get #unmatched() {
    if (!this.#form || this.#tool !== null) return [];
    const questions = this.#inputs.as.value === "items" ? [] : this.#form.questions;
    return [...this.#form.fields.slice(1), ...questions].filter(({ name }) => !this.#preview.columns.includes(name));
  }

  #render() {
    const { as, format, model } = this.#inputs;
    const { columns, controls } = this.#preview;
    const selects = this.#roles().map(([role, isRequired]) => this.#roleField(role, isRequired, columns));
    selects.push(...this.#unmatched.map((part) => this.#partField(part, columns)));
    if (controls.length > 1 && !this.#form) {
      selects.push(field(t("import.control"), "label_column", select(controls, "", true)));
    }
    if (this.#isTranscript && !takesSegments(this.#form)) {
      const cuts = ["segments", "speakers"].map((value) => element("option", { value }, t(`cut.${value}`)));
      const cut = element("select", { class: "input" }, element("option", { value: "" }, t("cut.unchanged")), cuts);
      selects.push(field(t("cut.label"), "cut", cut));
    }
    const mayLackAnnotators =
      this.#isTranscript || (this.#isAudio && this.#tool !== null && !FREE_FIELDS.includes(this.#tool));
    if (as.value === "annotations" && mayLackAnnotators) selects.push(field(t("import.author"), "author", this.#author));
    const modelInput = element("input", { class: "input", maxlength: 200, dir: "auto", value: model?.value });
    modelInput.required = this.#tool === null;
    format.closest(".field").hidden = as.value !== "items" && this.#preview.format === null;
    const names = formatList(this.#formParts.map(({ name }) => name));
    byId("import-hint").textContent = t(`import-hint.${this.#hint}`, { names });
    byId("import-roles").replaceChildren(...selects, field(t("import.model-name"), "model", modelInput));
    this.#update();
  }

  get #hint() {
    if (this.#form && this.#tool === null) return this.#inputs.as.value === "items" ? "fields" : "questions";
    if (this.#tool === null) return this.#inputs.as.value;
    return this.#isTranscript ? "transcript" : this.#preview.recordings > 0 ? "corpus" : "tool";
  }

  #roleField(role, isRequired, columns) {
    const choice = select(columns, this.#chosen[role], isRequired);
    choice.addEventListener("change", () => {
      this.#chosen[role] = choice.value;
      this.#update();
    });
    const label = this.#form && role === "text" ? titleOf(this.#form.fields[0]) : t(`import-role.${role}`);
    return field(label, `column-${role}`, choice);
  }

  #partField(part, columns) {
    const choice = select(columns, this.#formColumns.get(part.name), false);
    choice.addEventListener("change", () => {
      this.#formColumns.set(part.name, choice.value);
      this.#update();
    });
    return field(titleOf(part), `part-${part.name}`, choice);
  }

  /** Marks the chosen columns in the preview, and asks for the model's name if no column has it. */
  #update() {
    const roles = this.#roles().map(([role]) => role).filter((role) => this.#chosen[role]);
    const chosen = Object.fromEntries(roles.map((role) => [role, this.#chosen[role]]));
    const titles = new Map(this.#formParts.map((part) => [this.#formColumns.get(part.name) || part.name, titleOf(part)]));
    byId("import-preview").replaceChildren(previewTable(this.#preview, chosen, undefined, titles));
    const hasPredictions =
      this.#inputs.as.value === "predictions" || roles.includes("prediction") || roles.includes("scores");
    const needsName = this.#tool === "label-studio" || (hasPredictions && !roles.includes("model"));
    this.#inputs.model.closest(".field").hidden = !needsName;
  }
}

/** A column that a form names has no role, even if it is called `model` or `score`. */
function withoutOwnColumns(preview, { fields, questions }) {
  const own = [...fields, ...questions].map(({ name }) => name);
  const isKept = ([role, column]) => !CONTENT_ROLES.includes(role) && !own.includes(column);
  return { ...preview, roles: Object.fromEntries(Object.entries(preview.roles).filter(isKept)) };
}

function field(label, name, control) {
  return labeled(label, Object.assign(control, { name, id: `import-${name}` }));
}

function select(names, selected, required) {
  const options = [["", t(required ? "import.choose" : "import.no-column")], ...names.map((name) => [name, name])];
  return Object.assign(selectOf(null, options, selected), { required });
}
