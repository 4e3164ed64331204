import { element } from "../dom.js";
import { formatBytes, formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { rowAction } from "../ui/row-action.js";
import { line } from "../ui/section.js";
import { modelName } from "./parts.js";

/** @typedef {import("./state.js").Training} Training */
/** @typedef {import("./state.js").Page} Page */

/** @type {(page: Page, training: Training, look?: string) => HTMLElement} */
export function modelDownload({ api, path }, { id, megabytes }, look = "") {
  const link = { class: `button ${look}`, href: api.url(`${path}/trainings/${id}/model`), download: true };
  return element("a", link, t("speech.download-model", { size: formatBytes((megabytes ?? 0) * 1e6) }));
}

/**
 * The stored models, each with the version that it learned from.
 *
 * @param {Page} page
 * @param {Training[]} trainings
 * @param {() => Promise<unknown>} onDelete
 * @param {(training: Training) => unknown} [moreActions]
 */
export function modelList(page, trainings, onDelete, moreActions = () => null) {
  return element("ul", { class: "lines" }, trainings.map((training) => {
    const { id, model: name, base_model: base, job } = training;
    if (name === null) return null;
    const title = t("speech.delete-named", { name });
    const remove = async () => {
      if (!(await confirmed(title, [t("speech.delete-text")], t("speech.delete")))) return;
      await page.api.deleteIfPresent(`${page.path}/trainings/${id}/model`);
      await onDelete();
    };
    return line(
      element("bdi", {}, name),
      t("speech.origin", { model: modelName(base), version: job.version, date: formatDateTime(job.created_at) }),
      moreActions(training),
      modelDownload(page, training, "small quiet"),
      rowAction(t("speech.delete"), title, remove),
    );
  }));
}
