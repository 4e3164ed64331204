import { element } from "../dom.js";
import { hasMessage, t } from "../i18n/messages.js";

const IS_OPEN = "quorum.review.shows-error-kinds";

/**
 * The name of a kind of error. The default kinds are translated, and a project's own are shown as they are.
 *
 * @param {string} kind
 */
export function errorKindName(kind) {
  const key = `review.error.${kind.replaceAll(" ", "-")}`;
  return hasMessage(key) ? t(key) : kind;
}

/** What the annotators got wrong. Most teams do not record that, so the boxes open on request, and then stay open. */
export class ErrorKinds {
  element = element("fieldset", { class: "error-kinds", hidden: true });
  /** @type {HTMLInputElement[]} */
  #boxes;
  #isAsked = true;

  /** @param {{adjudication: {error_kinds: string[]}}} project */
  constructor(project) {
    const kinds = project.adjudication.error_kinds;
    this.#boxes = kinds.map((value) => element("input", { type: "checkbox", name: "error", value }));
    const checks = this.#boxes.map((box) => element("label", { class: "check" }, box, errorKindName(box.value)));
    this.element.append(element("legend", {}, t("review.what-went-wrong")), ...checks);
  }

  /** @returns {import("../task-screen/action-row.js").Command[]} those that open and close the boxes */
  get commands() {
    const canOpen = () => this.#isAsked && this.#boxes.length > 0 && this.element.hidden;
    const canClose = () => !this.element.hidden && this.value.length === 0;
    return [
      { id: "show-errors", look: "menu", label: t("review.errors.show"), run: () => this.#open(), when: canOpen },
      { id: "hide-errors", look: "menu", label: t("review.errors.hide"), run: () => this.#close(), when: canClose },
    ];
  }

  /** @returns {string[]} */
  get value() {
    return this.#boxes.filter((box) => box.checked).map((box) => box.value);
  }

  set value(kinds) {
    for (const box of this.#boxes) box.checked = kinds.includes(box.value);
    this.#render();
  }

  /** @param {boolean} isAsked */
  set isAsked(isAsked) {
    this.#isAsked = isAsked;
    this.#render();
  }

  #open() {
    localStorage.setItem(IS_OPEN, "");
    this.#render();
    this.#boxes[0].focus();
  }

  #close() {
    localStorage.removeItem(IS_OPEN);
    this.#render();
  }

  #render() {
    const isWanted = localStorage.getItem(IS_OPEN) !== null || this.value.length > 0;
    this.element.hidden = !this.#isAsked || this.#boxes.length === 0 || !isWanted;
  }
}
