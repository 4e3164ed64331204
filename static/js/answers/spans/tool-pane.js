import { element } from "../../dom.js";

/** @typedef {{widget?: {tools?: HTMLElement}}} Slot */

/** The place in a form's dock for the labels of a span question. Of several such questions, it follows the current one. */
export class ToolPane {
  element = element("div", { class: "tool-pane" });
  /** Stands where the tools belong while they are here. */
  #home = document.createComment("");

  /**
   * The tools stay while another kind of question is current, so that the dock keeps its height.
   *
   * @param {Slot[]} slots those that are asked, or none without a dock
   * @param {Slot | undefined} current
   */
  show(slots, current) {
    const [shown, all] = [this.element.firstChild, slots.flatMap((slot) => slot.widget?.tools ?? [])];
    const own = current?.widget?.tools;
    const tools = all.find((each) => each === own) ?? all.find((each) => each === shown) ?? all[0] ?? null;
    this.element.classList.toggle("current", tools === own);
    if (tools === shown) return;
    if (shown) this.#home.replaceWith(shown);
    if (!tools) return;
    tools.replaceWith(this.#home);
    this.element.append(tools);
  }
}
