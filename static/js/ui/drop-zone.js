import { element } from "../dom.js";

/**
 * An area that takes dropped files, with a button that opens the file chooser.
 *
 * @param {object} options
 * @param {string} options.title
 * @param {string} options.hint says which files are welcome
 * @param {string} options.button
 * @param {(files: File[]) => void} options.onFiles
 * @returns {HTMLElement}
 */
export function dropZone({ title, hint, button, onFiles }) {
  const input = /** @type {HTMLInputElement} */ (element("input", { type: "file", multiple: true, hidden: true }));
  const zone = element(
    "div",
    { class: "drop" },
    element("h2", {}, title),
    element("p", { class: "muted" }, hint),
    element("button", { class: "button primary", type: "button", on: { click: () => input.click() } }, button),
    input,
  );
  /** @param {FileList | null | undefined} files */
  const take = (files) => files?.length && onFiles([...files]);
  input.addEventListener("change", () => {
    take(input.files);
    // Lets the same file be chosen again.
    input.value = "";
  });
  zone.addEventListener("dragover", (/** @type {DragEvent} */ event) => {
    event.preventDefault();
    zone.classList.add("over");
  });
  zone.addEventListener("dragleave", (/** @type {DragEvent} */ event) => {
    if (!zone.contains(/** @type {Node | null} */ (event.relatedTarget))) zone.classList.remove("over");
  });
  zone.addEventListener("drop", (/** @type {DragEvent} */ event) => {
    event.preventDefault();
    zone.classList.remove("over");
    take(event.dataTransfer?.files);
  });
  return zone;
}
