import { element } from "../../dom.js";
import { columnName, formWithDataNames } from "../../tasks/data-names.js";
import { nameSideTabs } from "../side-tabs.js";

/** Adds the names of their columns to the titles of compared texts. A name would sway a decision, so it starts hidden. */
export class ColumnNames {
  isShown = false;
  #page;
  #root;
  /** @type {Promise<import("../../fields/values.js").Form> | undefined} */
  #form;

  /**
   * @param {any} api
   * @param {any} project
   * @param {HTMLElement} root of an input
   */
  constructor(api, project, root) {
    this.#page = /** @type {any} */ ({ api, project, path: `/projects/${project.id}` });
    this.#root = root;
  }

  async draw() {
    if (this.isShown) this.#form ??= formWithDataNames(this.#page).catch(() => this.#page.project.form);
    const form = this.isShown ? await this.#form : undefined;
    for (const name of this.#root.querySelectorAll(".column-name")) name.remove();
    for (const sides of this.#root.querySelectorAll(".sides, .pair")) {
      for (const title of sides.querySelectorAll(":scope > * > [data-field]")) {
        const name = this.isShown && form && columnName(form, title.getAttribute("data-field") ?? "");
        if (name && name !== title.textContent) title.append(element("bdi", { class: "column-name" }, name));
      }
      nameSideTabs(sides);
    }
  }
}
