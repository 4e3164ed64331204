import { element, uniqueID } from "../dom.js";

/**
 * A button, and the list of links and buttons that it opens.
 *
 * @param {Record<string, unknown>} properties the button's
 * @param {unknown} label
 * @param {() => unknown[] | Promise<unknown[]>} entries called each time that it opens
 * @returns {HTMLElement}
 */
export function menu(properties, label, entries) {
  const list = element("div", { class: "pop menu", id: uniqueID("menu"), popover: true });
  const button = element("button", { type: "button", popovertarget: list.id, ...properties }, label);
  list.addEventListener("click", () => list.hidePopover(), { capture: true });
  list.addEventListener("toggle", async (/** @type {{newState: string}} */ { newState }) => {
    list.replaceChildren(...(newState === "open" ? await entries() : []).flat().filter(Boolean));
    placeAt(button, list);
  });
  return element("div", { class: "menu-anchor" }, button, list);
}

/** @type {(button: HTMLElement, popover: HTMLElement) => void} below the button, or above it where there is more room */
export function placeAt(button, popover) {
  const { left, top, bottom } = button.getBoundingClientRect();
  popover.style.left = `${Math.max(Math.min(left, document.body.clientWidth - popover.offsetWidth - 8), 0)}px`;
  popover.style.top = `${top < innerHeight / 2 ? bottom : top - popover.offsetHeight}px`;
}
