import { FormEditor } from "../builder/form-editor.js";
import { saveFormFile } from "../builder/form-file.js";
import { FormPreview } from "../builder/form-preview.js";
import { Outline } from "../builder/outline.js";
import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { section } from "./controls.js";

/**
 * From then on, the settings by which answers are compared cannot change.
 *
 * @param {{api: import("../api.js").API, path: string}} page
 */
export async function hasAnswers({ api, path }) {
  const { annotations, tasks } = await api.get(`${path}/progress`);
  return annotations > 0 || tasks.settled > 0;
}

/** A project's form among its settings. One hidden input holds all of it, so it is kept and discarded with them. */
export class FormSection {
  editor = new FormEditor(() => this.#store(), "h3");
  #input = element("input", { type: "hidden", name: "form", on: { change: () => this.show(this.value) } });
  #page;
  #preview;
  #hasAnswers = false;
  /** @type {any} */
  #saved = null;

  /**
   * @param {{api: import("../api.js").API, path: string, project: Record<string, any>}} page
   * @param {(question: string) => void} onEditLabels
   */
  constructor(page, onEditLabels) {
    this.#page = page;
    this.editor.onEditLabels = onEditLabels;
    this.#preview = new FormPreview(page.api);
    const click = () => saveFormFile({ ...page.project, form: this.value });
    const task = element("div", { class: "first-task" }, this.#preview.element);
    const content = element(
      "div",
      { class: "stack", "data-transient": true },
      this.editor.element,
      element("details", {}, element("summary", {}, t("builder.preview")), task),
      element("p", {}, actionButton("button", t("builder.save"), click)),
    );
    this.element = section(t("builder.form"), t("builder.form-text"), this.#input, content);
  }

  /** @returns {import("../builder/outline.js").FormJSON} */
  get value() {
    return JSON.parse(this.#input.value);
  }

  async loadLocks() {
    this.#hasAnswers = await hasAnswers(this.#page);
  }

  /** @param {any} form as the server has it */
  showSaved(form) {
    this.#saved = form;
    this.show(form);
  }

  /**
   * Takes over the labels that have changed on the server, and keeps all other edits.
   *
   * @param {any} form as the server has it now
   * @returns {import("../builder/outline.js").FormJSON} the value that the section would have without edits
   */
  takeLabels(form) {
    const labelsIn = (/** @type {any} */ { questions }, /** @type {string} */ name) => {
      const question = questions.find((/** @type {any} */ each) => each.name === name);
      return { labels: question?.labels, label_descriptions: question?.label_descriptions };
    };
    const edited = this.value;
    for (const question of edited.questions) {
      const [before, now] = [this.#saved, form].map((each) => labelsIn(each, question.name));
      if (JSON.stringify(before) !== JSON.stringify(now)) Object.assign(question, now);
    }
    this.showSaved(form);
    const unedited = this.value;
    this.show(edited);
    this.#store();
    return unedited;
  }

  /** @param {import("../builder/outline.js").FormJSON} form */
  show(form) {
    const outline = new Outline(form);
    // The main field of a project of one kind may have to become a recording.
    const saved = [...this.#saved.questions, ...(this.#page.project.answer_shape === "form" ? this.#saved.fields : [])];
    const isSaved = (/** @type {any} */ { name }) => saved.some((part) => part.name === name);
    this.editor.locked = new Set(this.#hasAnswers ? outline.parts.filter(isSaved) : []);
    this.editor.show(outline);
    this.#update();
  }

  #update() {
    this.#input.value = JSON.stringify(this.editor.outline.form());
    this.#preview.show(this.editor.outline);
  }

  #store() {
    this.#update();
    this.#input.dispatchEvent(new Event("input", { bubbles: true }));
  }
}
