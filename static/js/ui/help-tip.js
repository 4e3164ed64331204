import { element, uniqueID } from "../dom.js";
import { t } from "../i18n/messages.js";
import { placeAt } from "./menu.js";

/**
 * A question mark that opens an explanation. It belongs after a heading or a sentence.
 *
 * @param {string} subject what is explained, which names the button
 * @param {string} text
 * @returns {HTMLElement}
 */
export function helpTip(subject, text) {
  const popover = element("span", { class: "pop tip-text", id: uniqueID("tip"), role: "status", popover: true });
  const button = element("button", {
    class: "tip", type: "button", popovertarget: popover.id, "aria-label": t("terms.explain", { subject }),
  });
  popover.addEventListener("toggle", (/** @type {{newState: string}} */ { newState }) => {
    button.ariaExpanded = String(newState === "open");
    popover.textContent = newState === "open" ? text : "";
    placeAt(button, popover);
  });
  return element("span", {}, button, popover);
}
