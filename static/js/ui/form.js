import { element, flexRow, unfold } from "../dom.js";
import { t } from "../i18n/messages.js";
import { FormDraft } from "./unsaved.js";

/** A form that shows client-side and server-side validation errors next to their fields. */
export class Form {
  /** @type {FormDraft | null} */
  draft = null;
  element;
  #fields;
  #check;

  /**
   * @param {HTMLFormElement} form each input must be inside a `.field` element
   * @param {object} options
   * @param {(form: HTMLFormElement) => Promise<void>} options.submit
   * @param {() => [string, string] | null} [options.check] cross-field validation; returns an input name and a message
   * @param {Record<string, string>} [options.fields] maps API field names to input names, where they differ
   * @param {string} [options.draftName] keeps what was entered under this name, until it has been submitted
   */
  constructor(form, { submit, check = () => null, fields = {}, draftName }) {
    if (draftName) this.draft = new FormDraft(form, draftName);
    this.element = form;
    this.#fields = fields;
    this.#check = check;
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#submit(submit);
    });
    // Revalidate on input, not on blur: removing a message on blur would shift the button in the middle of a click.
    form.addEventListener("input", (event) => {
      if (event.target.getAttribute("aria-invalid") === "true") this.#validate(event.target);
    });
  }

  /** The trimmed text of an input. */
  text(name) {
    return this.element.elements[name].value.trim();
  }

  number(name) {
    return Number(this.element.elements[name].value);
  }

  clear() {
    this.element.reset();
    for (const input of this.#inputs()) this.#setError(input, "");
    this.element.querySelector(".form-error")?.remove();
  }

  async #submit(submit) {
    this.element.querySelector(".form-error")?.remove();
    const invalid = this.#inputs().filter((input) => !this.#validate(input));
    if (invalid.length > 0) return invalid[0].focus();
    const crossFieldError = this.#check();
    if (crossFieldError) return this.reject(...crossFieldError);
    const button = this.element.querySelector("button:not([type='button'])");
    button.disabled = true;
    try {
      await submit(this.element);
      this.draft?.markSaved();
    } catch (error) {
      const path = error.field ?? "";
      const field = this.element.elements.namedItem(path) ? path : path.split(".")[0];
      this.reject(this.#fields[field] ?? field, error.message);
    } finally {
      button.disabled = false;
    }
  }

  /** Shows an error next to the named input, or above the buttons if there is no such input. */
  reject(name, message) {
    this.element.querySelector(".form-error")?.remove();
    const input = this.#inputs().find((input) => input.name === name);
    if (input) {
      this.#setError(input, message);
      unfold(input);
      input.focus();
    } else {
      const button = this.element.querySelector("button:not([type='button'])");
      const notice = element("p", { class: "notice bad form-error", role: "alert" }, message);
      (button.closest(".row") ?? button).before(notice);
      // Centred, because a long dialog's buttons cover its lower edge.
      notice.scrollIntoView({ block: "center" });
    }
  }

  #inputs() {
    return [...this.element.elements].filter((input) => input.matches(".field .input") && !input.closest("[hidden]"));
  }

  #validate(input) {
    this.#setError(input, validationMessage(input));
    if (!input.validity.valid) unfold(input);
    return input.validity.valid;
  }

  #setError(input, message) {
    const field = input.closest(".field");
    const id = `${input.id}-error`;
    field.querySelector(".error")?.remove();
    input.setAttribute("aria-invalid", message ? "true" : "false");
    if (!message) return input.removeAttribute("aria-describedby");
    input.setAttribute("aria-describedby", id);
    field.append(element("p", { class: "error", id, role: "alert" }, message));
  }
}

/** What is wrong with an input, or "". The browser's own message would be in the browser's language. */
function validationMessage(input) {
  const { validity } = input;
  if (validity.valueMissing) return t("form.missing");
  if (validity.badInput) return t("form.not-a-number");
  if (validity.rangeUnderflow && input.type === "number") return t("form.too-small", { min: Number(input.min) });
  if (validity.rangeOverflow && input.type === "number") return t("form.too-large", { max: Number(input.max) });
  if (validity.tooShort) return t("form.too-short", { min: input.minLength });
  if (validity.stepMismatch && ["", "1"].includes(input.step)) return t("form.not-whole");
  return validity.valid || validity.customError ? input.validationMessage : t("form.invalid");
}

/**
 * Builds a `Form` with a submit button below its content.
 *
 * @param {unknown[]} content
 * @param {{action: string, look?: string, buttons?: unknown} & ConstructorParameters<typeof Form>[1]} options `action`
 *   and `look` are the button's text and class, and other `buttons` follow it
 */
export function buildForm(content, { action, look = "", buttons, ...options }) {
  const actions = flexRow(element("button", { class: `button ${look}` }, action), buttons);
  return new Form(element("form", { class: "stack", novalidate: true, autocomplete: "off" }, content, actions), options);
}
