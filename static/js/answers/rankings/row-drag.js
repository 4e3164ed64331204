/** @typedef {{row: HTMLElement, side: import("./tiers.js").Side}} Drop */

/** Pixels that a pointer may move during a click. */
const CLICK_SLACK = 4;
/** The share of a row's height, around its middle, where a drop ties. */
const TIE_ZONE = 0.4;

/**
 * Lets a row follow the pointer that has just gone down on it. Esc cancels.
 *
 * @param {PointerEvent} start
 * @param {HTMLElement} row
 * @param {{rows: HTMLElement[], allowsTies: boolean, onDrop: (drop: Drop) => void}} options `rows` from the top
 */
export function dragRow(start, row, { rows, allowsTies, onDrop }) {
  const list = /** @type {HTMLElement} */ (row.parentElement);
  const heightIn = (/** @type {PointerEvent} */ { clientY }) => clientY - list.getBoundingClientRect().top;
  const origin = heightIn(start);
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true };
  /** @type {Drop | null} */
  let drop = null;

  /** @param {PointerEvent} event */
  function move(event) {
    const y = Math.min(Math.max(heightIn(event), 0), list.offsetHeight);
    if (event.pointerId !== start.pointerId || (!drop && Math.abs(y - origin) < CLICK_SLACK)) return;
    drop?.row.removeAttribute("data-drop");
    drop = dropAt(y, rows, allowsTies);
    row.classList.add("dragged");
    row.style.transform = `translateY(${y - origin}px)`;
    if (drop.row === row) return;
    drop.row.dataset.drop = drop.side;
    drop.row.scrollIntoView({ block: "nearest" });
  }

  /** @param {Event} event */
  function end(event) {
    event.preventDefault();
    listening.abort();
    row.classList.remove("dragged");
    row.style.transform = "";
    drop?.row.removeAttribute("data-drop");
    if (event.type === "pointerup" && drop && drop.row !== row && row.isConnected) onDrop(drop);
  }

  addEventListener("pointermove", move, options);
  addEventListener("pointerup", end, options);
  addEventListener("pointercancel", end, options);
  addEventListener("keydown", (event) => event.key === "Escape" && end(event), options);
}

/** @type {(y: number, rows: HTMLElement[], allowsTies: boolean) => Drop} */
function dropAt(y, rows, allowsTies) {
  const row = rows.find(({ offsetTop, offsetHeight }) => y < offsetTop + offsetHeight) ?? rows[rows.length - 1];
  const offCentre = (y - row.offsetTop) / row.offsetHeight - 0.5;
  if (allowsTies && Math.abs(offCentre) < TIE_ZONE / 2) return { row, side: "with" };
  return { row, side: offCentre < 0 ? "before" : "after" };
}
