// How a model's run stands, for the pages that show it.

import { element } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { isLocal } from "./local-models.js";
import { finishedTasks } from "./standing.js";

/** @type {(name: string, model: any, run: any, predictions: number) => string[]} `name` is that of a `Standing` */
export function runHeadline(name, model, run, predictions) {
  if (name === "none") return [t("model.standing.none")];
  const values = { model: model.name, count: predictions };
  const newTasks = t(model.automatic ? "model.sequel.automatic" : "model.sequel.manual");
  if (name === "untried") return [t("model.standing.untried", values), newTasks];
  if (run.state === "done") {
    return [t("model.standing.done", values), name === "partial" ? t("model.sequel.partial") : newTasks];
  }
  if (name === "running" && isDownloading(run)) {
    return [t("model.standing.downloading", values), t("model.sequel.share", { share: formatPercent(run.downloaded) })];
  }
  if (name === "running" && isLocal(model) && run.tasks === null) return [t("model.standing.loading", values)];
  const sequel = run.tasks && t("model.sequel.progress", { finished: finishedTasks(run), count: run.tasks });
  return [t(`model.standing.${name}`, values), sequel];
}

/** @param {any} run */
export function runProgress(run) {
  const tasks = { value: run.tasks ? finishedTasks(run) : 0, max: run.tasks || 1 };
  const state = isDownloading(run) ? { value: run.downloaded, max: 1 } : tasks;
  return element("progress", { ...state, "aria-label": t("model.progress") });
}

/** @param {object} project one that does not show its model's suggestions */
export function prefillNotice(project) {
  const href = pageURL(project, "settings");
  const link = mayOpen(project, "settings") && element("a", { href }, t("model.prefill-on"));
  return element("div", { class: "notice warn" }, element("p", {}, t("model.prefill-off")), link);
}

/** @param {{downloaded: number | null}} run */
function isDownloading({ downloaded }) {
  return downloaded !== null && downloaded < 1;
}
