import { byId, element, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { noticeBox } from "../ui/notice.js";

/**
 * Returns the caption file that the user came to correct, or null.
 *
 * @param {any} project
 */
export function chosenCaptions(project) {
  return (mayOpen(project, "speech") && Number(new URLSearchParams(location.search).get("captions"))) || null;
}

/** Says how far the corrections of a caption file are, and leads back to its download. */
export class CaptionProgress {
  #parts;
  #latestLoad = 0;

  /**
   * @param {object} parts
   * @param {import("../api.js").API} parts.api
   * @param {any} parts.project
   * @param {EventTarget} parts.outbox
   * @param {import("./task-queue.js").TaskQueue} parts.queue
   * @param {number} parts.captions
   */
  constructor(parts) {
    this.#parts = parts;
    parts.outbox.addEventListener("drained", () => this.#load());
  }

  /**
   * The file's name must not stand above an earlier answer, which may be of another file.
   *
   * @param {{id: number} | null} task the one that is shown
   */
  follow(task) {
    byId("goal").hidden = task !== null && !this.#parts.queue.served.has(task.id);
  }

  async #load() {
    const { api, project, captions } = this.#parts;
    const load = ++this.#latestLoad;
    // The queue and the outbox report a lost connection.
    const list = await api.get(`/projects/${project.id}/captions`).catch(() => null);
    if (!list || load !== this.#latestLoad) return;
    const file = list.captions.find((/** @type {{id: number}} */ each) => each.id === captions);
    const progress = file?.tasks ? { name: file.filename, ...file.tasks } : null;
    renderIfChanged(byId("goal"), progress, () => progress && progressNotice(project, progress));
  }
}

/** @type {(project: any, progress: {name: string, all: number, settled: number}) => HTMLElement} */
function progressNotice(project, { name, all, settled }) {
  const isDone = settled >= all;
  const text = isDone ? t("desk.captions.done", { name }) : t("desk.captions.progress", { name, settled, count: all });
  const href = `${pageURL(project, "speech")}#captions`;
  const back = element("a", { class: `button small ${isDone ? "primary" : "quiet"}`, href }, t("desk.captions.back"));
  return noticeBox(isDone ? "good" : "note", "status", element("p", {}, text), back);
}
