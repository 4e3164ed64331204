import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { requestFile } from "./caption-file-request.js";

/** @typedef {import("./state.js").CaptionFile} CaptionFile */

/** Turns a captioned file into tasks, and opens the first of them once the recording has been cut. */
export class CaptionCorrections {
  #page;
  #details;
  #refresh;
  /** @type {number | null} the caption file whose tasks the user is waiting for */
  #awaited = null;

  /**
   * @param {import("./state.js").Page} page
   * @param {import("./caption-details.js").CaptionDetails} details
   * @param {() => Promise<void>} refresh
   */
  constructor(page, details, refresh) {
    this.#page = page;
    this.#details = details;
    this.#refresh = refresh;
  }

  /**
   * @param {CaptionFile} file
   * @param {File} [held] its recording, if the browser still has it
   */
  async start(file, held) {
    try {
      // Also without a kept recording, because the project may have the file, or the server may refuse for another reason.
      return await this.#makeTasks(file);
    } catch (/** @type {any} */ error) {
      if (error.code !== "recording_needed") throw error;
    }
    requestFile({
      title: t("speech.captions.correct-title"),
      reason: t("speech.captions.not-kept", { name: file.filename }),
      consequence: t("speech.captions.becomes-tasks"),
      held,
      use: (recording, onProgress) => this.#makeTasks(file, recording, onProgress),
    });
  }

  /**
   * Joins a file to the tasks that the project has for its recording, without opening them.
   *
   * @param {CaptionFile} file
   */
  async adopt({ id }) {
    await this.#page.api.upload(`${this.#page.path}/captions/${id}/tasks`, new Blob(), () => {});
    await this.#refresh();
  }

  /**
   * Leads to the labeling page as soon as the awaited file has tasks.
   *
   * @param {CaptionFile[]} captions
   */
  follow(captions) {
    const file = captions.find(({ id }) => id === this.#awaited);
    if (!file?.tasks?.all) return;
    this.#awaited = null;
    location.assign(pageURL(this.#page.project, "annotate", { captions: file.id }));
  }

  /**
   * @param {CaptionFile} file
   * @param {Blob} recording empty if the server has it
   * @param {(share: number) => void} onProgress
   */
  async #makeTasks(file, recording = new Blob(), onProgress = () => {}) {
    // The project may have come to require a consent or a licence since the file was captioned.
    const missing = Object.entries(this.#details.values)
      .filter(([name]) => (name === "consent" || name === "licence") && file[name] === null);
    const address = `${this.#page.path}/captions/${file.id}/tasks?${new URLSearchParams(missing)}`;
    await this.#page.api.upload(address, recording, onProgress);
    this.#awaited = file.id;
    await this.#refresh();
  }
}
