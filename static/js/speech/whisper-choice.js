// Choosing the model that writes a project's suggestions, among those that Quorum runs itself.

import { nullOn } from "../api.js";
import { element, folded } from "../dom.js";
import { formatBytes, formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { isLocal } from "../model/local-models.js";
import { confirmed } from "../ui/confirm.js";
import { modelName } from "./parts.js";

/** The three that are offered first, each with the name of its messages. */
const SIZES = new Map([
  ["openai/whisper-tiny", "quick"],
  ["openai/whisper-base", "balanced"],
  ["openai/whisper-small", "thorough"],
]);
const DEFAULT_MODEL = "openai/whisper-base";

/**
 * Radio buttons with the name `name`.
 *
 * @param {import("./state.js").State} state
 */
export function whisperOptions({ local, model, trainings }) {
  const chosen = model && isLocal(model) ? model.name : DEFAULT_MODEL;
  /** @type {(value: string, title: string, caption: string, ...remarks: string[]) => HTMLElement} */
  const option = (value, title, caption, ...remarks) => element(
    "label",
    { class: "option" },
    element("input", { type: "radio", name: "name", value, checked: value === chosen }),
    [element("b", {}, title), " ", element("span", { class: "caption" }, caption)],
    remarks.map((remark) => element("small", {}, remark)),
  );
  const first = [];
  const others = [];
  for (const { name, megabytes, english_only: isEnglish } of local.models.filter(({ training }) => !training)) {
    const size = formatBytes(megabytes * 1e6);
    const key = SIZES.get(name);
    if (key) {
      const remarks = [t(`speech.size.${key}.text`), t("speech.size.download", { size })];
      first.push(option(name, t(`speech.size.${key}`), modelName(name), ...remarks));
    } else {
      others.push(option(name, modelName(name), size, t(isEnglish ? "speech.english" : "speech.multilingual")));
    }
  }
  for (const { model: name, job } of trainings) {
    if (name) first.push(option(name, modelName(name, trainings), job.version, formatDateTime(job.created_at)));
  }
  const grid = (/** @type {HTMLElement[]} */ options) => element("div", { class: "options across" }, options);
  const more = folded(t("speech.more-models"), grid(others));
  more.open = more.querySelector(":checked") !== null;
  return element("div", { role: "radiogroup", "aria-label": t("model.local.size") }, grid(first), more);
}

/**
 * Connects a model and starts its run, which downloads it even if no task is waiting.
 *
 * @param {import("./state.js").Page} page
 * @param {string} name
 */
export async function useForSuggestions({ api, path, project }, name) {
  const { body: { model }, etag } = await api.getWithETag(`${path}/model`);
  const losesServer = model !== null && !isLocal(model);
  const consequences = [t("model.disconnect-text")];
  if (losesServer && !(await confirmed(t("model.disconnect-title"), consequences, t("model.disconnect")))) return;
  /** @type {Record<string, unknown>} */
  const { automatic, limits, prices, prompt } = isLocal(model) ? model : {};
  await api.put(`${path}/model`, { api: "transcriptions", name, automatic, limits, prices, prompt }, etag);
  // A conflict means that a run is already waiting.
  await api.post(`${path}/model/runs`, {}).catch(nullOn(409));
  // The first model turns on prefilling.
  Object.assign(project, await api.get(path));
}
