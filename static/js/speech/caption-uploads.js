import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { rowAction } from "../ui/row-action.js";
import { line } from "../ui/section.js";

/** Sends the files to caption one after another, and lists those that the server does not have yet. */
export class CaptionUploads {
  element = element("ul", { class: "lines caption-files" });
  /** @type {Map<number, File>} the recording behind each caption file */
  sent = new Map();
  #page;
  #details;
  #onSent;
  #queue = Promise.resolve();

  /**
   * @param {import("./state.js").Page} page
   * @param {import("./caption-details.js").CaptionDetails} details
   * @param {() => Promise<void>} onSent
   */
  constructor(page, details, onSent) {
    this.#page = page;
    this.#details = details;
    this.#onSent = onSent;
    addEventListener("beforeunload", (event) => this.element.querySelector("progress") && event.preventDefault());
  }

  /**
   * @param {File} file
   * @param {Record<string, string>} options the upload's query, without the file's name
   * @param {number} [replaced] a caption file to remove once the server has the video
   */
  add(file, options, replaced) {
    const { api, path } = this.#page;
    const { name } = file;
    const progress = element("progress", { value: 0, "aria-label": name });
    const remove = rowAction(t("speech.remove"), t("speech.remove-named", { name }), () => row.remove());
    const status = element("span", {}, t("speech.captions.uploading"));
    const row = line(element("bdi", {}, name), status, progress, remove);
    this.element.append(row);
    /** @param {string} refused the only option to take anew, because the form may describe other files by now */
    const retry = (refused) => {
      const correction = this.#details.values[refused];
      row.remove();
      this.add(file, correction ? { ...options, [refused]: correction } : options, replaced);
    };
    this.#queue = this.#queue.then(async () => {
      if (!row.isConnected) return;
      remove.hidden = true;
      try {
        const address = `${path}/captions?${new URLSearchParams({ filename: name, ...options })}`;
        const { id } = await api.upload(address, file, (/** @type {number} */ share) => (progress.value = share));
        this.sent.set(id, file);
        if (replaced) await api.deleteIfPresent(`${path}/captions/${replaced}`);
        await this.#onSent();
        row.remove();
      } catch (/** @type {any} */ error) {
        status.replaceChildren(element("span", { class: "error", role: "alert" }, error.message));
        const again = t("common.try-again");
        progress.replaceWith(rowAction(again, `${again}: ${name}`, () => retry(error.field)));
        remove.hidden = false;
        // The project's rules may have changed since the page was opened.
        if (!error.isTemporary) await this.#page.notice.attempt(() => this.#details.load());
      }
    });
  }
}
