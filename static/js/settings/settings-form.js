import { DEFAULT_OVERLAP, EXACT_OVERLAP } from "../answers/spans/names.js";
import { byId, element, folded } from "../dom.js";
import { t } from "../i18n/messages.js";
import { ALONE } from "../projects/quorums.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { showToast } from "../ui/toast.js";
import { FormDraft } from "../ui/unsaved.js";
import { field, lines, section } from "./controls.js";
import { FormSection, hasAnswers } from "./form-section.js";
import * as fields from "./project-fields.js";

/** The form for a project's settings, which can be changed while annotators are working. */
export class SettingsForm {
  #page;
  #listeners;
  #element = byId("settings-form");
  #inputs = this.#element.elements;
  #form;
  /** Null in a project of one kind. */
  #formSection;
  #draft = null;
  #notice = new Notice(byId("settings-notice"));
  /** The form's values when it was last loaded or saved. */
  #saved = null;
  #etag = null;
  /** The `overlap` that applies unless edges must be exact. */
  #looseOverlap = DEFAULT_OVERLAP;

  /**
   * @param {ProjectPage} page
   * @param {boolean} hasOnlyTexts
   * @param {object} listeners
   * @param {(project: object) => void} listeners.onLoad receives the project whenever it is loaded or saved
   * @param {() => void} listeners.onSave
   * @param {(question: string) => void} listeners.onEditLabels leads to the labels of a question that has answers
   */
  constructor(page, hasOnlyTexts, listeners) {
    const { project } = page;
    this.#page = page;
    this.#listeners = listeners;
    const editsForm = project.answer_shape === "form" || new URLSearchParams(location.search).has("form");
    this.#formSection = editsForm ? new FormSection(page, listeners.onEditLabels) : null;
    byId("settings-fields").append(...sections(project, this.#formSection, hasOnlyTexts));
    byId("settings-fields").disabled = byId("settings-save").disabled = Boolean(project.archived_at);
    this.#form = new Form(this.#element, {
      submit: () => this.#save(),
      check: () => fields.checkSettings(this.#inputs),
      fields: { ...fields.INPUT_OF_FIELD, adjudication: "error_kinds" },
    });
    this.#element.addEventListener("input", () => this.#showUnsaved());
  }

  /** Shows the saved settings. The first time, it also restores a draft. */
  async load() {
    await this.#formSection?.loadLocks();
    if (this.#inputs.overlap) this.#inputs.overlap.disabled = await hasAnswers(this.#page);
    this.#show(await this.#page.api.getWithETag(this.#page.path));
  }

  /** Follows a change of the labels, which changes the project. Unsaved edits stay, and saving them does not undo it. */
  async takeLabels() {
    const response = await this.#page.api.getWithETag(this.#page.path);
    if (!this.#draft?.isChanged) return this.#show(response);
    this.#etag = response.etag;
    if (this.#formSection) this.#saved.form = this.#formSection.takeLabels(response.body.form);
    this.#listeners.onLoad(response.body);
  }

  /** Asks whether to discard unsaved changes, if there are any. Returns whether the page may be left. */
  async confirmDiscard() {
    if (!this.#draft.isChanged) return true;
    const isDiscarded = await this.#draft.confirmDiscard();
    if (isDiscarded) await this.#notice.loading(() => this.load());
    return isDiscarded;
  }

  #show({ body: project, etag }) {
    this.#etag = etag;
    this.#form.clear();
    fields.showSettings(this.#inputs, project);
    this.#inputs.error_kinds.value = project.adjudication.error_kinds.join("\n");
    if (this.#formSection) this.#formSection.showSaved(project.form);
    else this.#inputs.question.value = project.question;
    for (const [end, text] of Object.entries(project.scale_ends ?? {})) this.#inputs[`scale_ends.${end}`].value = text;
    if (this.#inputs.similarity) this.#inputs.similarity.value = project.similarity;
    if (this.#inputs.overlap) {
      this.#inputs.overlap.checked = project.overlap === EXACT_OVERLAP;
      if (project.overlap < EXACT_OVERLAP) this.#looseOverlap = project.overlap;
    }
    this.#saved = this.#settings;
    if (this.#draft === null) this.#draft = new FormDraft(this.#element, "settings");
    else this.#draft.markSaved();
    this.#showUnsaved();
    this.#listeners.onLoad(project);
  }

  #showUnsaved() {
    byId("settings-unsaved").hidden = !this.#draft?.isChanged;
  }

  get #settings() {
    const settings = fields.readSettings(this.#inputs);
    settings.adjudication.error_kinds = lines(this.#inputs.error_kinds.value);
    if (this.#formSection) settings.form = this.#formSection.value;
    else settings.question = this.#form.text("question");
    if (this.#inputs["scale_ends.lowest"]) {
      const words = (end) => this.#form.text(`scale_ends.${end}`);
      settings.scale_ends = { lowest: words("lowest"), highest: words("highest") };
    }
    if (this.#inputs.similarity) settings.similarity = Number(this.#inputs.similarity.value);
    if (this.#inputs.overlap) settings.overlap = this.#inputs.overlap.checked ? EXACT_OVERLAP : this.#looseOverlap;
    return settings;
  }

  async #save() {
    this.#notice.clear();
    const patch = difference(this.#saved, this.#settings);
    if (Object.keys(patch).length === 0) return showToast(t("settings.unchanged"));
    try {
      this.#show(await this.#page.api.patch(this.#page.path, patch, this.#etag));
      this.#listeners.onSave();
      showToast(t("settings.saved"));
    } catch (error) {
      if (this.#formSection) error.field = this.#formSection.editor.inputFor(error.field);
      if (error.status !== 412) throw error;
      this.#notice.show("warn", t("settings.conflict"), [
        { label: t("settings.show-theirs"), onClick: () => this.#notice.loading(() => this.load()) },
        { label: t("settings.save-mine"), onClick: () => this.#notice.attempt(() => this.#saveOverTheirs()) },
      ]);
    }
  }

  /** The patch has only the edited fields, so the other person's changes to the rest are kept. */
  async #saveOverTheirs() {
    this.#etag = (await this.#page.api.getWithETag(this.#page.path)).etag;
    this.#element.requestSubmit();
  }
}

function sections(project, formSection, hasOnlyTexts) {
  const name = fields.nameField("settings-name");
  const question = !formSection && [fields.questionField(), project.scale && fields.scaleEndFields(project.scale)];
  const errorKinds = field("error_kinds", t("settings.error-kinds"), { tag: "textarea", rows: 4, dir: "auto" });
  const chunking = section(t("settings.chunking"), t("settings.chunking-text"), fields.chunkingFields());
  const guidelines = fields.guidelinesField(8);
  chunking.hidden = hasOnlyTexts;
  const similarity = project.match === "overlap" && fields.similarityField();
  const edges = project.match === "overlap" && !formSection && fields.edgesField();
  const grow = !formSection && element("p", {}, element("a", { class: "button", href: "?form" }, t("settings.grow")));
  const forTeams = [
    section(t("settings.quorum"), t("settings.quorum-text"), fields.quorumFields(), edges, similarity),
    section(t("settings.gold"), t("settings.gold-text"), fields.goldFields()),
  ];
  return [
    section(t("settings.about"), t("settings.about-text"), name, question, guidelines, grow),
    ...(formSection ? [formSection.element] : []),
    ...(project.policy === ALONE ? [folded(t("settings.for-teams"), forTeams)] : forTeams),
    section(t("settings.dispatch"), t("settings.dispatch-text"), fields.dispatchFields(), errorKinds),
    chunking,
  ];
}

/** The properties of `next` that differ from `saved`, compared recursively. */
function difference(saved, next) {
  const patch = {};
  for (const [name, value] of Object.entries(next)) {
    if (value !== null && typeof value === "object" && !Array.isArray(value)) {
      const inner = difference(saved[name], value);
      if (Object.keys(inner).length > 0) patch[name] = inner;
    } else if (JSON.stringify(value) !== JSON.stringify(saved[name])) {
      patch[name] = value;
    }
  }
  return patch;
}
