import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";

/** Keeps the chosen labels of a long list in view. A click on one removes it. */
export class ChosenLabels {
  #chips = element("div", {
    class: "chips", role: "group", "aria-label": t("answers.chosen"), "aria-live": "polite",
  });
  #onRemove;
  element = element(
    "div",
    { class: "chosen-labels" },
    element("p", { class: "muted", "aria-hidden": "true" }, t("answers.chosen")),
    this.#chips,
  );

  /** @param {(label: string) => void} onRemove */
  constructor(onRemove) {
    this.#onRemove = onRemove;
  }

  show(labels) {
    this.#chips.replaceChildren(...labels.map((label) => chip(label, () => this.#onRemove(label))));
  }
}

/** A part of an answer as a button that removes it. */
export function chip(text, onRemove, className = "") {
  const name = t("answers.remove", { text });
  return actionButton(`chip ${className}`, element("bdi", {}, text), onRemove, { "aria-label": name });
}
