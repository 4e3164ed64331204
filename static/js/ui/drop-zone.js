import { actionButton, element, flexRow } from "../dom.js";
import { chosenFolder, droppedFiles } from "./folders.js";

/**
 * An area that takes dropped files, with a button that opens the file chooser.
 *
 * @param {object} options
 * @param {string} options.title
 * @param {string} options.hint says which files are welcome
 * @param {string} options.button
 * @param {string} [options.folderButton] if given, folders are taken too, each as one tar file
 * @param {(files: File[]) => void} options.onFiles
 * @returns {HTMLElement}
 */
export function dropZone({ title, hint, button, folderButton, onFiles }) {
  const input = /** @type {HTMLInputElement} */ (element("input", { type: "file", multiple: true, hidden: true }));
  const zone = element(
    "div",
    { class: "drop" },
    element("h2", {}, title),
    element("p", { class: "muted" }, hint),
    flexRow(
      actionButton("button primary", button, () => input.click()),
      folderButton && actionButton("button", folderButton, chooseFolder),
    ),
    input,
  );
  /** @param {FileList | File[] | null} files */
  const take = (files) => files?.length && onFiles([...files]);
  function chooseFolder() {
    const chooser = /** @type {HTMLInputElement} */ (element("input", { type: "file", webkitdirectory: true }));
    chooser.addEventListener("change", () => chooser.files?.length && onFiles([chosenFolder([...chooser.files])]));
    chooser.click();
  }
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
  zone.addEventListener("drop", async (/** @type {DragEvent} */ event) => {
    event.preventDefault();
    zone.classList.remove("over");
    if (event.dataTransfer) take(folderButton ? await droppedFiles(event.dataTransfer) : event.dataTransfer.files);
  });
  return zone;
}
