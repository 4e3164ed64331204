// A narrow screen shows one of the compared texts at a time. The style sheet says when.

import { element, toolButton } from "../dom.js";

/** @param {Element} sides each child is a text that starts with its title */
export function addSideTabs(sides) {
  if (sides.querySelector(".shown-side")) return;
  tabsOf(sides)?.remove();
  // Pictures and recordings are small enough to compare, and a question must not be hidden.
  if (sides.childElementCount < 2 || sides.querySelector("img, audio, .form-slot")) return;
  const tabs = [...sides.children].map((side) => toolButton(null, null, () => showSide(side), { dir: "auto" }));
  sides.before(element("div", { class: "subnav side-tabs" }, tabs));
  nameSideTabs(sides);
  showSide(sides.children[0]);
}

/** @param {Element} sides whose tabs, if they have any, get the titles that the texts have now */
export function nameSideTabs(sides) {
  [...tabsOf(sides)?.children ?? []].forEach((tab, index) => {
    const title = sides.children[index].firstElementChild;
    tab.ariaLabel = [...title?.childNodes ?? []].map(({ textContent }) => textContent).join(" · ");
  });
}

/** @param {Element} side */
export function showSide(side) {
  const sides = /** @type {Element} */ (side.parentElement);
  const tabs = tabsOf(sides);
  if (!tabs || side.matches(".shown-side")) return;
  for (const [index, each] of [...sides.children].entries()) {
    each.classList.toggle("shown-side", each === side);
    tabs.children[index].ariaCurrent = each === side ? "true" : null;
  }
  // The other text is read from its start.
  const hiddenHeight = tabs.getBoundingClientRect().bottom - sides.getBoundingClientRect().top;
  if (tabs.clientHeight > 0 && hiddenHeight > 0) sides.closest(".reading")?.scrollBy({ top: -hiddenHeight });
}

/** @param {Element} sides */
function tabsOf({ previousElementSibling: previous }) {
  return previous?.matches(".side-tabs") ? previous : null;
}
