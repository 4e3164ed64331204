import { element } from "../dom.js";
import { t } from "../i18n/messages.js";

/** A form that shows client-side and server-side validation errors next to their fields. */
export class Form {
  #form;
  #fields;
  #check;

  /**
   * @param {HTMLFormElement} form each input must be inside a `.field` element
   * @param {object} options
   * @param {(form: HTMLFormElement) => Promise<void>} options.submit
   * @param {() => [string, string] | null} [options.check] cross-field validation; returns an input name and a message
   * @param {Record<string, string>} [options.fields] maps API field names to input names, where they differ
   */
  constructor(form, { submit, check = () => null, fields = {} }) {
    this.#form = form;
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
    return this.#form.elements[name].value.trim();
  }

  number(name) {
    return Number(this.#form.elements[name].value);
  }

  clear() {
    this.#form.reset();
    for (const input of this.#inputs()) this.#setError(input, "");
    this.#form.querySelector(".form-error")?.remove();
  }

  async #submit(submit) {
    this.#form.querySelector(".form-error")?.remove();
    const invalid = this.#inputs().filter((input) => !this.#validate(input));
    if (invalid.length > 0) return invalid[0].focus();
    const crossFieldError = this.#check();
    if (crossFieldError) return this.reject(...crossFieldError);
    const button = this.#form.querySelector("button:not([type='button'])");
    button.disabled = true;
    try {
      await submit(this.#form);
    } catch (error) {
      const path = error.field ?? "";
      const field = this.#form.elements.namedItem(path) ? path : path.split(".")[0];
      this.reject(this.#fields[field] ?? field, error.message);
    } finally {
      button.disabled = false;
    }
  }

  /** Shows an error next to the named input, or above the buttons if there is no such input. */
  reject(name, message) {
    this.#form.querySelector(".form-error")?.remove();
    const input = this.#inputs().find((input) => input.name === name);
    if (input) {
      this.#setError(input, message);
      unfold(input);
      input.focus();
    } else {
      const button = this.#form.querySelector("button:not([type='button'])");
      const notice = element("p", { class: "notice bad form-error", role: "alert" }, message);
      (button.closest(".row") ?? button).before(notice);
      // Centred, because a long dialog's buttons cover its lower edge.
      notice.scrollIntoView({ block: "center" });
    }
  }

  #inputs() {
    return [...this.#form.elements].filter((input) => input.matches(".field .input") && !input.closest("[hidden]"));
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

function unfold(input) {
  for (let fold; (fold = input.closest("details:not([open])")); ) fold.open = true;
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
