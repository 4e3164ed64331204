import { actionButton, element, uniqueID } from "../dom.js";
import { t } from "../i18n/messages.js";
import { MOVE_ON_KEY } from "../keys/actions.js";
import { focusChoice } from "./choice-focus.js";
import { option, question } from "./option.js";
import { replaceText } from "./text-editing.js";

const MAX_LENGTH = 50_000;
const MAX_LENGTH_BY_WORD = 10_000;

/** The input for a written text. If others have written theirs, the person may accept or edit one instead. */
export class WrittenAnswer {
  static shape = "text";
  static isTyped = true;

  parts;
  missingMessage = t("answers.missing.text");
  #name = uniqueID("answer-choice");
  #field;
  #list = element("div", { class: "offered-texts" });
  #ownRow = option({ type: "radio", name: this.#name, value: "", text: t("answers.written.own"), code: "0" });
  /** @type {HTMLInputElement[]} */
  #offers = [];
  #onChange;
  #onChosen;

  /**
   * @param {any} project
   * @param {{onChange: () => void, onChosen: () => void}} options
   */
  constructor(project, { onChange, onChosen }) {
    this.#onChange = onChange;
    this.#onChosen = onChosen;
    this.#field = element("textarea", {
      class: "input said written", rows: 2, dir: "auto", autocomplete: "off", "aria-label": project.question,
      maxlength: project.match === "word" ? MAX_LENGTH_BY_WORD : MAX_LENGTH,
      on: { input: () => this.#choose(this.#ownRow.control), keydown: keepEnterOnPhones },
    });
    this.#list.addEventListener("change", onChange);
    const hint = element("p", { class: "note muted digits-hint typing-hint" }, t("answers.written.new-line"));
    this.parts = [question(project, "", this.#list, element("div", {}, this.#field, hint))];
  }

  get value() {
    return this.#ownRow.control.checked ? this.#field.value.trim() : (this.#accepted?.value ?? "");
  }

  /**
   * @param {{offered?: string[], prefill?: string}} task
   * @param {string} value
   */
  show({ offered = [], prefill = "" }, value) {
    const rows = offered.map((text, index) => this.#row(text, index + 1));
    this.#offers = rows.map((row) => row.querySelector("input"));
    this.#list.replaceChildren(element("p", { class: "note muted" }, t("answers.written.offered")), ...rows, this.#ownRow);
    this.#list.hidden = offered.length === 0;
    const accepted = this.#offers[offered.indexOf(value)];
    this.#field.value = (!accepted && value) || prefill;
    (accepted ?? this.#ownRow.control).checked = value !== "" || offered.length === 0;
  }

  focus() {
    if (this.#ownRow.control.checked) this.#field.focus({ preventScroll: true });
    else focusChoice(this.#accepted ?? this.#offers[0]);
  }

  /** @param {string} digit */
  press(digit) {
    const radio = [this.#ownRow.control, ...this.#offers][Number(digit)];
    if (!radio || document.activeElement === this.#field) return false;
    this.#choose(radio);
    this.focus();
    if (this.#accepted) this.#onChosen();
    return true;
  }

  get #accepted() {
    return this.#offers.find((radio) => radio.checked);
  }

  /** @param {HTMLInputElement} radio */
  #choose(radio) {
    radio.checked = true;
    this.#onChange();
  }

  /**
   * @param {string} text
   * @param {number} number
   */
  #row(text, number) {
    const choice = option({ type: "radio", name: this.#name, value: text, text, code: number < 10 ? `${number}` : null });
    choice.querySelector("bdi").classList.add("said");
    const take = () => replaceText(this.#field, text, 0, this.#field.value.length);
    const name = { "aria-label": t("answers.written.edit", { number }) };
    const edit = actionButton("button quiet small", t("answers.written.edit-short"), take, name);
    return element("div", { class: "offered-text" }, choice, edit);
  }
}

/**
 * A phone's keyboard has no Shift+Enter, so there Enter starts a new line.
 *
 * @param {KeyboardEvent} event
 */
function keepEnterOnPhones(event) {
  if (event.key === MOVE_ON_KEY && !event.ctrlKey && matchMedia("(pointer: coarse)").matches) event.stopPropagation();
}
