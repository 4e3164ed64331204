import { element } from "../dom.js";

/** The number of tasks in all states. */
export function totalOf(tasks) {
  return Object.values(tasks).reduce((total, count) => total + count, 0);
}

/** A bar of the settled and the contested tasks. It is decoration, so the numbers must stand beside it. */
export function progressBar(tasks) {
  const total = totalOf(tasks) - tasks.discarded;
  const part = (count) => element("i", { style: { width: `${total > 0 ? (100 * count) / total : 0}%` } });
  return element(
    "div",
    { class: "progress", "aria-hidden": "true" },
    part(tasks.settled),
    tasks.contested > 0 && part(tasks.contested),
  );
}
