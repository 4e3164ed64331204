import { byId } from "../dom.js";
import { Form } from "../ui/form.js";

/** Lets an admin set the project's storage quota. */
export class QuotaForm {
  element = byId("quota-form");
  #form;

  /** @param {StorageSettings} settings */
  constructor(settings) {
    settings.add(this);
    this.#form = new Form(this.element, {
      submit: () => settings.save(this, "quota", { bytes: this.#bytes }),
    });
  }

  /** @returns {number | null} null for no limit */
  get #bytes() {
    if (this.#form.text("bytes") === "") return null;
    return Math.round(this.#form.number("bytes") * Number(byId("quota-unit").value));
  }

  /** Shows the quota in the largest unit that it reaches. Without a quota, the second unit is preselected. */
  show({ quota }) {
    const units = Array.from(byId("quota-unit").options, (option) => Number(option.value));
    const unit = units.findLast((unit) => quota >= unit) ?? units[quota === null ? 1 : 0];
    byId("quota-unit").value = String(unit);
    byId("quota-amount").value = quota === null ? "" : String(quota / unit);
    byId("quota").hidden = false;
  }
}
