import { element } from "../dom.js";

/**
 * A table of text or elements. It scrolls sideways, also by keyboard, where the screen is too narrow.
 *
 * @param {string} label names the table for screen readers
 * @param {string[]} headers
 * @param {(string | Node | (string | Node)[])[][]} rows
 * @param {number[]} numericColumns their indices
 */
export function table(label, headers, rows, numericColumns = []) {
  const classOf = (index) => (numericColumns.includes(index) ? "end nowrap" : null);
  const head = headers.map((text, index) => element("th", { scope: "col", class: classOf(index) }, text));
  const body = rows.map((row) =>
    element("tr", {}, row.map((cell, index) => element("td", { class: classOf(index) }, cell))),
  );
  return element(
    "div",
    { class: "table-frame", role: "group", "aria-label": label, tabindex: 0 },
    element("table", { class: "table" }, element("thead", {}, element("tr", {}, head)), element("tbody", {}, body)),
  );
}

/** Like `table`, with a sentence in its place while there are no rows. */
export function tableOr(emptyText, label, headers, rows, numericColumns) {
  return rows.length > 0 ? table(label, headers, rows, numericColumns) : element("p", { class: "muted" }, emptyText);
}
