import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t, translateServerMessage } from "../i18n/messages.js";
import { describeImport } from "../sources/import-result.js";
import { translateOmissions } from "../sources/omissions.js";
import { UploadQueue } from "../sources/upload-queue.js";

const POLL_INTERVAL_MS = 500;
/** Files that take longer to cut go on in the background, once one of them has become tasks. */
const PATIENCE_MS = 10_000;

/** @typedef {import("./proposal-form.js").Choices} Choices */

/** Creates the project, adds the files, and goes on to the next page unless there is something to tell. */
export class Launch {
  #api;
  #dropped;
  /** @type {{id: number} | null} */
  #project = null;

  /**
   * @param {import("../api.js").API} api
   * @param {import("./dropped-files.js").Dropped} dropped
   */
  constructor(api, dropped) {
    this.#api = api;
    this.#dropped = dropped;
  }

  get #path() {
    return `/projects/${this.#project?.id}`;
  }

  /**
   * Can be called again after an error, and then continues with the same project.
   *
   * @param {Choices} choices
   * @param {() => void} onCreate
   */
  async run(choices, onCreate) {
    const project = (this.#project ??= await this.#api.post("/projects", choices.settings));
    onCreate();
    const adding = this.#dropped.sort === "table" ? this.#import(choices) : this.#upload(choices);
    const { remarks, hasTasks, isComplete } = await adding;
    byId("proposal").hidden = true;
    const page = !hasTasks ? "sources" : choices.isAlone ? "annotate" : "people";
    if (isComplete) return location.assign(pageURL(project, page));
    const names = { sources: t("progress.next.action.sources"), annotate: t("start.label"), people: t("start.invite") };
    const link = element("a", { class: "button primary", href: pageURL(project, page) }, names[page]);
    const notices = remarks.map((remark) => element("p", { class: "notice warn", role: "alert" }, remark));
    byId("outcome").replaceChildren(...notices, element("div", { class: "row" }, link));
    link.focus();
  }

  /** @param {Choices} choices */
  async #import({ columns }) {
    const remarks = [];
    try {
      for (const [index, file] of this.#dropped.files.entries()) {
        const { roles, tool } = this.#dropped.previews[index];
        const query = new URLSearchParams({ filename: file.name, keep_table: "true" });
        for (const [role, column] of Object.entries(columns)) query.set(`${role}_column`, column);
        if (!tool) query.set("ignore", Object.keys(roles).filter((role) => !(role in columns)).join(","));
        showStatus(t("start.importing", { name: file.name }));
        const result = await this.#api.upload(`${this.#path}/imports?${query}`, file, () => {});
        if (result.left_out.length > 0 || result.items_present > 0) remarks.push(describeImport(file.name, result));
      }
    } catch (/** @type {any} */ error) {
      error.message = translateOmissions(error.message);
      throw error;
    } finally {
      showStatus("");
    }
    return { remarks, hasTasks: true, isComplete: remarks.length === 0 };
  }

  /** @param {Choices} choices */
  async #upload({ language }) {
    const { files } = this.#dropped;
    const queue = new UploadQueue({ api: this.#api, path: this.#path }, () => {});
    byId("proposal").hidden = true;
    queue.add(files, language === "" ? {} : { language });
    const uploaded = await queue.finished();
    showStatus(t("progress.next.cutting.title"));
    const sources = await this.#waitForTasks();
    showStatus("");
    const remarks = sources
      .filter(({ state }) => state === "failed")
      .map(({ failure }) => translateServerMessage(failure));
    const hasTasks = sources.some(({ state }) => state === "ready");
    return { remarks, hasTasks, isComplete: remarks.length === 0 && uploaded === files.length };
  }

  /** @returns {Promise<{state: string, failure: string}[]>} */
  async #waitForTasks() {
    const deadline = Date.now() + PATIENCE_MS;
    for (;;) {
      const response = await this.#api.get(`${this.#path}/sources`).catch((error) => {
        if (!error.isTemporary) throw error;
      });
      const states = new Set(response?.sources.map((/** @type {{state: string}} */ { state }) => state));
      const isCutting = !response || states.has("queued") || states.has("chunking");
      if (!isCutting || (states.has("ready") && Date.now() > deadline)) return response.sources;
      await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    }
  }
}

/** @param {string} text what is going on, or "" */
function showStatus(text) {
  const status = element("p", { role: "status" }, text);
  byId("outcome").replaceChildren(...(text === "" ? [] : [status, element("progress", { "aria-label": text })]));
  byId("outcome").scrollIntoView({ block: "nearest" });
}
