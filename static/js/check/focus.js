// Changing a cleaning option checks the files again and redraws the report, which would lose the reader's place.

import { unfold } from "../dom.js";

const BOXES = ".cleaning-options input";

/** @param {Element} box */
const nameOf = (box) => `${box.closest("article")?.ariaLabel} ${box.parentElement?.textContent}`;

/** Returns a function that focuses the option that has the focus now, or null if none has it. */
export function placeOfFocus() {
  if (!document.activeElement?.matches(BOXES)) return null;
  const name = nameOf(document.activeElement);
  return () => unfold([...document.querySelectorAll(BOXES)].find((box) => nameOf(box) === name))?.focus();
}
