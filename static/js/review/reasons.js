import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { errorKindName } from "./error-kinds.js";

/** Why an expert decided as they did: the kinds of error and a note. */
export class Reasons {
  element;
  #boxes;
  #note = element("input", { name: "note", maxlength: 2000, dir: "auto", autocomplete: "off" });

  constructor(project) {
    const kinds = project.adjudication.error_kinds;
    this.#boxes = kinds.map((kind) => element("input", { type: "checkbox", name: "error", value: kind }));
    const checks = this.#boxes.map((box) => element("label", { class: "check" }, box, errorKindName(box.value)));
    this.element = element(
      "div",
      { class: "reasons" },
      checks.length > 0 && element("fieldset", {}, element("legend", {}, t("review.what-went-wrong")), checks),
      field(t("review.note"), this.#note),
    );
  }

  /** The fields of a request. */
  get value() {
    return { errors: this.#boxes.filter((box) => box.checked).map((box) => box.value), note: this.#note.value.trim() };
  }

  set value({ errors = [], note = "" }) {
    for (const box of this.#boxes) box.checked = errors.includes(box.value);
    this.#note.value = note;
  }

  get isEmpty() {
    const { errors, note } = this.value;
    return errors.length === 0 && note === "";
  }
}
