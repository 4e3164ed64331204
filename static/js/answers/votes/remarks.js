import { element, toolButton } from "../../dom.js";
import { said } from "../../ui/said.js";

/** @typedef {{text: string, annotator: string, facts: string[]}} Remark a comment, and what is needed to understand it */

/**
 * Annotators' comments. Each is clipped until it is clicked.
 *
 * @param {Remark[]} remarks
 * @param {boolean} showsWho
 */
export function remarkList(remarks, showsWho) {
  return element("div", { class: "remark-list" }, remarks.map(({ text, annotator, facts }) => {
    const caption = [showsWho && annotator, ...facts].filter(Boolean).join(" · ");
    const content = [said(text), caption && element("bdi", { class: "caption" }, caption)];
    const toggle = () => (button.ariaExpanded = String(button.ariaExpanded !== "true"));
    const button = toolButton("remark", content, toggle, { "aria-expanded": "false" });
    return button;
  }));
}
