import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { consentField, detailField, licenceField } from "../sources/detail-fields.js";
import { languageOptions } from "../sources/languages.js";
import { showUploadRequirements } from "../sources/upload-requirements.js";
import { labeledBox } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { warnBeforeLeaving } from "../ui/unsaved.js";

/** @typedef {Record<string, string>} Details the options of an upload that are stated, by their names in the API */

/** Asks for the language and speaker of the files to caption, whether to keep them, and what the project requires. */
export class CaptionDetails {
  #page;
  #requirements = element("ul", { class: "note", hidden: true });
  #fields = { consent: consentField(), licence: licenceField() };
  #form;
  #button;
  /** @type {((details: Details) => void)[]} the uploads that wait for a required field */
  #held = [];

  /** @param {import("./state.js").Page} page */
  constructor(page) {
    this.#page = page;
    const hint = t("speech.captions.speaker-hint");
    const speaker = detailField("group", { label: t("speech.captions.speaker"), hint });
    const language = detailField("language", {
      label: t("speech.captions.language"), hint: t("speech.captions.language-hint"), suggestions: languageOptions(),
    });
    const fields = element("div", { class: "columns" }, language, speaker, Object.values(this.#fields));
    const keep = element(
      "div",
      {},
      labeledBox({ name: "keep_recording", "aria-describedby": "keep-hint" }, t("speech.captions.keep")),
      element("p", { class: "hint", id: "keep-hint" }, t("speech.captions.keep-hint")),
    );
    this.#form = buildForm([this.#requirements, fields, keep], { action: "", submit: async () => this.#release() });
    this.element = this.#form.element;
    this.element.classList.add("caption-details", "dense");
    this.#button = /** @type {HTMLElement} */ (this.element.querySelector("button"));
    this.#require({ consent: false, licence: false });
    this.#showButton();
    warnBeforeLeaving(() => this.#held.length > 0);
  }

  /** Loads the project's rules and its remaining quota. */
  async load() {
    const storage = await showUploadRequirements(this.#page, this.#requirements);
    this.#require({ consent: storage.needs_consent, licence: storage.needs_licence });
  }

  /** @returns {Details} */
  get values() {
    const entries = ["language", "group", ...Object.keys(this.#fields)].map((name) => [name, this.#form.text(name)]);
    if (new FormData(this.element).has("keep_recording")) entries.push(["keep_recording", "true"]);
    return Object.fromEntries(entries.filter(([, value]) => value !== ""));
  }

  /**
   * Uploads the files at once if no required field is empty. Otherwise they wait until the user submits the form.
   *
   * @param {File[]} files
   * @param {(file: File, details: Details) => void} upload
   */
  startWhenComplete(files, upload) {
    if (files.length === 0) return;
    for (const file of files) this.#held.push((details) => upload(file, details));
    this.#showButton();
    this.element.requestSubmit();
  }

  #release() {
    for (const upload of this.#held.splice(0)) upload(this.values);
    this.#showButton();
  }

  #showButton() {
    this.#button.textContent = t("speech.captions.send", { count: this.#held.length });
    /** @type {HTMLElement} */ (this.#button.parentElement).hidden = this.#held.length === 0;
  }

  /** @param {Record<string, boolean>} isRequired by the field's name */
  #require(isRequired) {
    for (const [name, field] of Object.entries(this.#fields)) {
      field.hidden = !isRequired[name];
      field.querySelector("input")?.toggleAttribute("required", isRequired[name]);
    }
  }
}
