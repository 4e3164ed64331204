import { element } from "../dom.js";
import { FieldsView } from "../fields/fields-view.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";

/** Takes the place of `AnswerInput` on a screen that asks no question about its task. */
export class TaskReader {
  isLocked = false;
  #api;
  #project;
  #content = element("div", { class: "reading-content" });
  #reading = element("div", { class: "reading", tabindex: 0, role: "region", "aria-label": t("fields.all") }, this.#content);
  #root = element("div", { class: "answer-input", "data-length": "medium" }, this.#reading);
  /** @type {{reading: HTMLElement, questions?: HTMLElement} | null} */
  dock = null;
  /** @type {HTMLElement | null} */
  outline = null;

  /**
   * @param {import("../api.js").API} api
   * @param {any} project
   * @param {HTMLElement} container
   */
  constructor(api, project, container) {
    this.#api = api;
    this.#project = project;
    container.replaceChildren(this.#root);
  }

  /** @param {any} task */
  show(task) {
    const { kind, form } = this.#project;
    const fields = ["form", "pairwise"].includes(kind) ? new FieldsView(this.#api, form, task) : null;
    const text = said(task.chunk.text ?? "", { language: task.language, tag: "p" });
    this.#content.replaceChildren(fields?.element ?? element("div", { class: "passage" }, text));
    this.outline = fields?.outline ?? null;
    this.dock = task.audio ? null : { reading: this.#reading };
    this.#root.classList.toggle("docked", this.dock !== null);
  }

  focus() {
    this.#reading.focus({ preventScroll: true });
  }
}
