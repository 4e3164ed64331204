import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { rowAction } from "../ui/row-action.js";
import { line } from "../ui/section.js";

/** Sends the files to caption one after another, and lists those that the server does not have yet. */
export class CaptionUploads {
  element = element("ul", { class: "lines caption-files" });
  /** @type {Map<number, File>} the video of each caption file, which the server does not keep */
  sent = new Map();
  #page;
  #onSent;
  #queue = Promise.resolve();

  /**
   * @param {import("./state.js").Page} page
   * @param {() => Promise<void>} onSent
   */
  constructor(page, onSent) {
    this.#page = page;
    this.#onSent = onSent;
    addEventListener("beforeunload", (event) => this.element.querySelector("progress") && event.preventDefault());
  }

  /**
   * @param {File} file
   * @param {Record<string, string>} options the model and the language, if they are not the default ones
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
    const retry = () => {
      row.remove();
      this.add(file, options, replaced);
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
        progress.replaceWith(rowAction(t("common.try-again"), `${t("common.try-again")}: ${name}`, retry));
        remove.hidden = false;
      }
    });
  }
}
