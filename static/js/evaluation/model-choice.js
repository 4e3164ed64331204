import { byId, element } from "../dom.js";
import { TABLE_TITLES } from "../file-extensions.js";
import { formatBytes, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { dropZone } from "../ui/drop-zone.js";
import { tar } from "../ui/tar.js";

/** Which of the project's models and the dropped files to compare, and which of them is the baseline. */
export class ModelChoice {
  /** @type {{name: string, box: HTMLInputElement, file?: File}[]} */
  #models = [];
  #baseline = /** @type {HTMLSelectElement} */ (byId("baseline"));

  /** @param {{name: string, examples: number}[]} held oldest first; the last two are chosen */
  constructor(held) {
    for (const [index, { name, examples: count }] of held.entries()) {
      this.#add(name, t("versions.examples", { count }), index >= held.length - 2);
    }
    const onFiles = (/** @type {File[]} */ files) => {
      for (const file of files) this.#add(this.#unusedName(file.name), formatBytes(file.size), true, file);
      this.#update();
    };
    const hint = t("evaluation.drop-hint", { formats: formatList(TABLE_TITLES, "disjunction") });
    const texts = { title: t("evaluation.drop"), hint, button: t("evaluation.choose") };
    byId("files").append(dropZone({ ...texts, onFiles }));
    byId("models").addEventListener("change", () => this.#update());
    this.#update();
  }

  /** The names, with the baseline first, and the files among them in one archive. */
  get chosen() {
    const files = this.#checked.flatMap(({ name, file }) => (file ? [{ path: name, file }] : []));
    const names = new Set([this.#baseline.value, ...this.#checked.map(({ name }) => name)]);
    return { names: [...names].filter(Boolean), archive: files.length > 0 ? tar("files.tar", files) : null };
  }

  get #checked() {
    return this.#models.filter(({ box }) => box.checked);
  }

  /**
   * Two training runs often name their files alike.
   *
   * @param {string} wanted
   */
  #unusedName(wanted) {
    const used = new Set(this.#models.map(({ name }) => name));
    let name = wanted;
    for (let number = 2; used.has(name); number += 1) name = `${number}-${wanted}`;
    return name;
  }

  /**
   * @param {string} name
   * @param {string} size
   * @param {boolean} checked
   * @param {File} [file]
   */
  #add(name, size, checked, file) {
    const box = /** @type {HTMLInputElement} */ (element("input", { type: "checkbox", checked }));
    const text = element("span", {}, element("bdi", {}, name), " ", element("span", { class: "muted" }, size));
    this.#models.push({ name, box, file });
    byId("models").append(element("label", { class: "check" }, box, text));
  }

  #update() {
    const current = this.#baseline.value;
    this.#baseline.replaceChildren(...this.#checked.map(({ name }) => new Option(name, name, false, name === current)));
    byId("baseline-field").hidden = this.#checked.length < 2;
    byId("models").closest("fieldset")?.toggleAttribute("hidden", this.#models.length === 0);
  }
}
