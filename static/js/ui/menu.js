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
    const { left, top, bottom } = button.getBoundingClientRect();
    list.style.left = `${Math.max(Math.min(left, document.body.clientWidth - list.offsetWidth - 8), 0)}px`;
    list.style.top = `${top < innerHeight / 2 ? bottom : top - list.offsetHeight}px`;
  });
  return element("div", { class: "menu-anchor" }, button, list);
}
