import { KINDS } from "../answers/kinds.js";
import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { WorkerNotice } from "../jobs/waiting.js";
import { ALONE } from "../projects/quorums.js";
import { importOptions, uploadOptions, waitUntilCut } from "../sources/cutting.js";
import { takesSegments } from "../sources/form-sources.js";
import { importOutcome } from "../sources/import-result.js";
import { sourceRemarks } from "../sources/source-remarks.js";
import { UploadQueue } from "../sources/upload-queue.js";
import { shownName, withShownName } from "../ui/folders.js";
import { noticeBox } from "../ui/notice.js";
import { bringsAnswers } from "./proposal.js";

const POLL_INTERVAL_MS = 500;
/** Files that take longer to cut go on in the background, once one of them has become tasks. */
const PATIENCE_MS = 10_000;
/** A form's fields of these names are filled through the roles of the same names. */
const FIELD_ROLES = ["text", "a", "b"];

/** @typedef {import("./project-request.js").Request} Request */
/** @typedef {Request & {upload: Record<string, string>, wantsWhisper: boolean}} Choices */
/** @typedef {{notices: HTMLElement[], isComplete: boolean, hasFailures?: boolean, isEmpty?: boolean}} Outcome */

/** Creates the project, adds the files, and goes on to the next page unless there is something to tell. */
export class Launch {
  #api;
  /** @type {import("./dropped-files.js").Dropped} */
  #dropped;
  /** @type {{id: number, name: string} | null} */
  #project = null;
  #settings = "";

  /**
   * @param {import("../api.js").API} api
   * @param {import("./dropped-files.js").Dropped | null} dropped null for a project without files
   */
  constructor(api, dropped) {
    this.#api = api;
    this.#dropped = dropped ?? { sort: "table", files: [], companions: [], previews: [], sample: "" };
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
    // The questions may have been edited since the last attempt.
    if (this.#project && JSON.stringify(choices.settings) !== this.#settings) {
      const { etag } = await this.#api.getWithETag(this.#path);
      await this.#api.patch(this.#path, choices.settings.form ? { form: choices.settings.form } : choices.settings, etag);
    }
    const project = (this.#project ??= await this.#api.post("/projects", choices.settings));
    this.#settings = JSON.stringify(choices.settings);
    onCreate();
    const adding = this.#dropped.sort === "table" ? this.#import(choices) : this.#upload(choices);
    const { notices, isComplete, hasFailures, isEmpty } = await adding;
    if (isEmpty) return this.#abandon(notices);
    const { tasks } = await this.#api.get(`${this.#path}/counts`);
    byId("proposal").hidden = true;
    const work = choices.settings.policy === ALONE ? "annotate" : "people";
    const rest = tasks.contested > 0 ? "review" : tasks.settled > 0 ? "export" : "sources";
    const page = choices.wantsWhisper ? "speech" : tasks.open > 0 ? work : rest;
    const href = pageURL(project, page, page === "review" ? { show: "contested" } : {}) + (page === "people" ? "#team" : "");
    if (isComplete) return location.assign(href);
    const names = {
      sources: t("progress.next.action.sources"),
      review: t("progress.next.action.contested"),
      export: t("nav.export"),
      annotate: t("start.label"),
      speech: t("speech.choose"),
      people: t("start.invite"),
    };
    const link = element("a", { class: "button primary", href }, names[page]);
    const sources = element("a", { class: "button", href: pageURL(project, "sources") }, t("nav.sources"));
    const links = element("div", { class: "row" }, link, hasFailures && page !== "sources" && sources);
    byId("outcome").replaceChildren(...notices, links);
    link.focus();
  }

  /** @param {HTMLElement[]} notices why no file could be read, which leaves no use for the new project */
  async #abandon(notices) {
    const confirmation = { name: this.#project?.name };
    await this.#api.post(`${this.#path}/deletion`, confirmation);
    await this.#api.post(`/deleted-projects/${this.#project?.id}/purge`, confirmation);
    byId("uploads").hidden = true;
    const again = element("a", { class: "button primary", href: "/new" }, t("start.other-files"));
    byId("outcome").replaceChildren(...notices, element("p", {}, t("start.not-created")), element("p", {}, again));
    again.focus();
  }

  /**
   * @param {Choices} choices
   * @returns {Promise<Outcome>}
   */
  async #import(choices) {
    const notices = [];
    try {
      for (const [index, file] of this.#dropped.files.entries()) {
        const preview = this.#dropped.previews[index];
        const details = importOptions(choices.upload, preview.subjects.includes("annotations"));
        const query = new URLSearchParams({ filename: file.name, ...details, ...columnOptions(preview, choices) });
        const name = shownName(file);
        showStatus(t("start.importing", { name }));
        const result = await this.#api.upload(`${this.#path}/imports?${query}`, file, () => {});
        if (bringsAnswers(preview) || isRemarkable(result, choices)) notices.push(importOutcome(name, result));
      }
    } catch (/** @type {any} */ error) {
      error.message = this.#dropped.files.reduce(withShownName, error.message);
      throw error;
    } finally {
      showStatus("");
    }
    return { notices, isComplete: notices.length === 0 };
  }

  /**
   * @param {Choices} choices
   * @returns {Promise<Outcome>}
   */
  async #upload({ upload, settings }) {
    const files = [...this.#dropped.files, ...this.#dropped.companions];
    const project = { api: this.#api, path: this.#path };
    const queue = new UploadQueue(project, () => {});
    byId("proposal").hidden = true;
    const isTranscribing =
      takesSegments(settings.form) || KINDS[/** @type {keyof typeof KINDS} */ (settings.kind)]?.medium === "audio";
    queue.add(files, (file) => uploadOptions(file, upload, isTranscribing, settings.form));
    const uploaded = await queue.finished();
    showStatus(t("progress.next.cutting.title"));
    // A transcript may have its recording cut again, so nobody should start on it before.
    const deadline = this.#dropped.companions.length > 0 ? Infinity : Date.now() + PATIENCE_MS;
    const workerNotice = new WorkerNotice(this.#api);
    workerNotice.watch(["chunk"]);
    await waitUntilCut(project, ({ ready }) => ready > 0 && Date.now() > deadline)
      .finally(() => workerNotice.watch([]));
    const sources = await this.#appliedSources();
    showStatus("");
    const notices = sources.flatMap(sourceNotice);
    const hasFailures = sources.some(({ state }) => state === "failed");
    const isEmpty = uploaded === files.length && sources.every(({ state }) => state === "failed");
    return { notices, hasFailures, isEmpty, isComplete: notices.length === 0 && uploaded === files.length };
  }

  /** @returns {Promise<Record<string, any>[]>} the project's files, once no transcript is being applied */
  async #appliedSources() {
    for (;;) {
      const { sources } = await this.#api.get(`${this.#path}/sources`);
      if (!sources.some((/** @type {any} */ { companion }) => companion?.state === "applying")) return sources;
      await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    }
  }
}

/**
 * @param {import("./dropped-files.js").TablePreview} preview
 * @param {Choices} choices
 * @returns {Record<string, string>}
 */
function columnOptions({ tool, roles, subject, questions }, { columns, labelColumn, suggests, settings }) {
  if (tool) return questions.some(({ name }) => name === labelColumn) ? { label_column: labelColumn } : {};
  const chosen = suggests ? { ...columns, prediction: labelColumn } : columns;
  const options = Object.fromEntries(Object.entries(chosen).map(([role, column]) => [`${role}_column`, column]));
  if (subject === "annotations") return { ...options, as: subject };
  const used = [...Object.keys(chosen), ...(settings.form ? FIELD_ROLES : [])];
  const ignore = Object.keys(roles).filter((role) => !used.includes(role)).join(",");
  return { ...options, ignore, keep_table: "true", ...(suggests && { model: labelColumn }) };
}

/**
 * Whether a plain table's import did anything but what the form said, which includes keeping the labels as a column.
 *
 * @param {Record<string, any>} result
 * @param {Choices} choices
 */
function isRemarkable({ left_out: leftOut, fields, items_present: present }, { labelColumn }) {
  const announced = fields.filter((/** @type {any} */ { name, reason }) => reason && name === labelColumn);
  return leftOut.length > announced.length || present > 0;
}

/**
 * @param {Record<string, any>} source
 * @returns {HTMLElement[]} none if there is nothing to say
 */
function sourceNotice(source) {
  const { filename, state, failure, companion } = source;
  if (state === "failed") return [element("p", { class: "notice warn", role: "alert" }, failure)];
  const remarks = sourceRemarks(source);
  if (remarks.length === 0) return [];
  const content = [element("p", {}, element("bdi", {}, filename)), element("ul", { class: "remarks" }, remarks)];
  return [noticeBox(companion?.state === "applied" ? "good" : "warn", "status", content)];
}

/** @param {string} text what is going on, or "" */
function showStatus(text) {
  const status = element("p", { role: "status" }, text);
  byId("outcome").replaceChildren(...(text === "" ? [] : [status, element("progress", { "aria-label": text })]));
  byId("outcome").scrollIntoView({ block: "nearest" });
}
