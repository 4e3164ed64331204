import { element } from "../dom.js";

/**
 * Shows where one value lies in relation to a range, on a scale from 0 to `max`. It is decoration, so the numbers must
 * stand beside it.
 *
 * @param {{low: number, high: number}} range
 */
export function rangeStrip(value, { low, high }, max) {
  const percent = (number) => `${(100 * number) / max}%`;
  return element(
    "div",
    { class: "strip", "aria-hidden": "true" },
    element("i", { style: { left: percent(low), width: percent(high - low) } }),
    element("b", { style: { left: percent(value) } }),
  );
}
