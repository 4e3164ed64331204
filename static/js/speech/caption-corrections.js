import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { requestFile } from "./caption-file-request.js";

/** @typedef {import("./state.js").CaptionFile} CaptionFile */

/** Turns a captioned file into tasks, and opens the first of them once the recording has been cut. */
export class CaptionCorrections {
  #page;
  #refresh;
  /** @type {number | null} the caption file whose tasks the user is waiting for */
  #awaited = null;

  /**
   * @param {import("./state.js").Page} page
   * @param {() => Promise<void>} refresh
   */
  constructor(page, refresh) {
    this.#page = page;
    this.#refresh = refresh;
  }

  /**
   * @param {CaptionFile} file
   * @param {File} [held] its recording, if the browser still has it
   */
  async start({ id, filename: name, keeps_recording: isKept, source }, held) {
    if (isKept || source !== null) {
      try {
        return await this.#makeTasks(id);
      } catch (/** @type {any} */ error) {
        if (error.code !== "recording_needed") throw error;
      }
    }
    requestFile({
      title: t("speech.captions.correct-title"),
      reason: t("speech.captions.not-kept", { name }),
      consequence: t("speech.captions.becomes-tasks"),
      held,
      use: (recording, onProgress) => this.#makeTasks(id, recording, onProgress),
    });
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
   * @param {number} id
   * @param {Blob} recording empty if the server has it
   * @param {(share: number) => void} onProgress
   */
  async #makeTasks(id, recording = new Blob(), onProgress = () => {}) {
    await this.#page.api.upload(`${this.#page.path}/captions/${id}/tasks`, recording, onProgress);
    this.#awaited = id;
    await this.#refresh();
  }
}
