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
    const content = ["form", "pairwise"].includes(kind)
      ? new FieldsView(this.#api, form, task).element
      : element("div", { class: "passage" }, said(task.chunk.text ?? "", { language: task.language, tag: "p" }));
    this.#content.replaceChildren(content);
    this.dock = task.audio ? null : { reading: this.#reading };
    this.#root.classList.toggle("docked", this.dock !== null);
  }

  focus() {
    this.#reading.focus({ preventScroll: true });
  }
}
