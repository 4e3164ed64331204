import { withoutFormulas } from "./formulas.js";
import { fieldValues, holdsFiles, textOf } from "./values.js";

/** Enough for the held tasks and the recent answers. */
const MAX_TASKS = 25;
/** Characters in one request. A longer text is shown as it was written. */
const MAX_MARKDOWN = 100_000;

/**
 * What a task's fields need from the server. Each part is loaded once, and again after a failure.
 *
 * @typedef {object} Held
 * @property {Map<string, string>} html by Markdown text
 * @property {Promise<void>} rendering
 * @property {Map<string, Promise<string>>} files a local URL for each one of the server
 */

/** @type {Map<number, Held>} by task, the least recently used first */
const tasks = new Map();

/** Holds a task's rendered Markdown, recordings and pictures, so that they show at once and offline. */
export class FieldLoader {
  #api;
  #held;
  /** @type {string[]} */
  #texts = [];
  /** @type {string[]} */
  #urls = [];

  /**
   * @param {any} api
   * @param {import("./values.js").Form} form
   * @param {any} task
   */
  constructor(api, form, task) {
    this.#api = api;
    this.#held = hold(task.id);
    const values = fieldValues(form, task);
    for (const field of form.fields) {
      // What a tool returned is no Markdown.
      const own = [values.get(field.name)].flat(2).filter((item) => item?.role !== "tool");
      const items = own.flatMap((item) => [item, item?.reasoning_content]).map(textOf).filter(Boolean);
      if (holdsFiles(field)) this.#urls.push(...items.filter((url) => url !== task.audio));
      else if (field.type === "markdown" || field.type === "chat") this.#texts.push(...items);
    }
  }

  async prefetch() {
    await Promise.allSettled([this.renderMarkdown(), ...this.#urls.map((url) => this.file(url))]);
  }

  /** @param {string} text */
  html(text) {
    return this.#held.html.get(text);
  }

  /** Never fails, because a text can be read without its formatting. */
  renderMarkdown() {
    return (this.#held.rendering = this.#held.rendering.then(() => this.#renderMissing()).catch(() => {}));
  }

  /** @param {string} url */
  async file(url) {
    if (url.startsWith("blob:")) return url;
    const { files } = this.#held;
    const loading = files.get(url) ?? this.#download(url);
    files.set(url, loading);
    loading.catch(() => files.delete(url));
    return loading;
  }

  /** @param {string} url */
  async #download(url) {
    return URL.createObjectURL(await (await this.#api.file(url)).blob());
  }

  async #renderMissing() {
    const missing = this.#texts.filter((text) => !this.#held.html.has(text) && text.length <= MAX_MARKDOWN);
    while (missing.length > 0) {
      let length = 0;
      const end = missing.findIndex((text) => (length += text.length) > MAX_MARKDOWN);
      const texts = missing.splice(0, end < 0 ? Infinity : end);
      const { html } = await this.#api.post("/markdown", { texts: texts.map((text) => withoutFormulas(text).text) });
      texts.forEach((text, index) => this.#held.html.set(text, html[index]));
    }
  }
}

/**
 * @param {number} task
 * @returns {Held}
 */
function hold(task) {
  const held = tasks.get(task) ?? { html: new Map(), rendering: Promise.resolve(), files: new Map() };
  tasks.delete(task);
  tasks.set(task, held);
  for (const [old, { files }] of [...tasks].slice(0, -MAX_TASKS)) {
    tasks.delete(old);
    for (const file of files.values()) file.then((url) => URL.revokeObjectURL(url), () => {});
  }
  return held;
}
