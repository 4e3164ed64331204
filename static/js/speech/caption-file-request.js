import { actionButton, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { Notice } from "../ui/notice.js";
import { muted, paragraph } from "./parts.js";

/**
 * Asks for the recording of a caption file once more. The dialog stays open and shows the error if `use` throws.
 *
 * @param {object} request
 * @param {string} request.title
 * @param {string} request.reason says why the file is needed
 * @param {string} [request.consequence] says what becomes of the file
 * @param {File} [request.held] the file, if the browser still has it
 * @param {(file: File, onProgress: (share: number) => void) => unknown} request.use
 */
export function requestFile({ title, reason, consequence, held, use }) {
  const notice = new Notice();
  const progress = element("progress", { value: 0, "aria-label": t("speech.captions.uploading"), hidden: true });
  const input = element("input", { type: "file", hidden: true });
  const action = t(held ? "speech.captions.send-again" : "speech.captions.choose-again");
  const choose = actionButton("button primary", action, () => (held ? send(held) : input.click()));
  const cancel = actionButton("button quiet", t("common.cancel"), () => dialog.close());
  const text = [paragraph(reason), consequence && muted(consequence)];
  const dialog = openDialog(title, text, progress, notice.element, flexRow(choose, cancel), input);
  dialog.classList.add("file-request");
  // An upload cannot be called back, so the dialog stays until it has ended.
  dialog.addEventListener("cancel", (/** @type {Event} */ event) => progress.hidden || event.preventDefault());
  input.addEventListener("change", () => {
    const [file] = input.files;
    // Lets the same file be chosen again.
    input.value = "";
    if (file) send(file);
  });

  /** @param {File} file */
  async function send(file) {
    notice.clear();
    showBusy(true);
    const isUsed = await notice.attempt(() => use(file, (share) => (progress.value = share)));
    showBusy(false);
    if (isUsed) dialog.close();
    else choose.focus();
  }

  /** @param {boolean} isBusy */
  function showBusy(isBusy) {
    progress.hidden = !isBusy;
    choose.disabled = cancel.disabled = isBusy;
  }
}
