import { toolButton } from "../../dom.js";
import { LabelList } from "../label-list.js";
import { colorAt, digitBadge, labelText } from "../option.js";

/** The labels of spans or relations, each with its colour and digits. */
export class Palette {
  list;
  /** @type {Map<string, HTMLElement>} */
  #buttons = new Map();

  /**
   * @param {{labels: string[], label_descriptions?: Record<string, string>}} project
   * @param {(label: string) => void} onChoose
   */
  constructor({ labels, label_descriptions: descriptions }, onChoose) {
    const row = (/** @type {{label: string, text: string, code: string | null, description?: string}} */ item) => {
      const button = swatch(item, colorAt(labels.indexOf(item.label)), () => onChoose(item.label));
      this.#buttons.set(item.label, button);
      return button;
    };
    this.list = new LabelList(labels, { row, onChoose, descriptions });
    this.list.element.classList.replace("short", "swatches");
  }

  /** @param {string | null} label */
  set pressed(label) {
    for (const [name, button] of this.#buttons) button.ariaPressed = String(name === label);
  }
}

/**
 * A button that gives a label to what is selected. In a long list it is a row.
 *
 * @type {(item: {text: string, code: string | null, description?: string}, color: number, click: () => void) => HTMLElement}
 */
export function swatch({ text, code, description }, color, click) {
  const { content, attributes } = labelText({ text, fullText: text, description });
  const isRow = code?.length !== 1;
  const children = isRow ? [content, digitBadge(code)] : [digitBadge(code), content];
  const button = toolButton(`span-label ${isRow ? "label-choice" : ""} color-${color}`, children, click, attributes);
  // A touch would otherwise clear the browser's selection before the click.
  button.addEventListener("pointerdown", (/** @type {Event} */ event) => event.preventDefault());
  return button;
}
