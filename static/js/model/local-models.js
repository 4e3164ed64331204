// The models that Quorum runs itself.

import { formatUnit } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field } from "../settings/controls.js";

/** @typedef {{name: string, megabytes: number, english_only: boolean, training: number | null}} LocalModel */

/** @param {{url: string} | null} model */
export function isLocal(model) {
  return model?.url === "";
}

/** @param {string} name that of a model's suggestions */
export function isBuiltIn(name) {
  return name.startsWith("built-in@");
}

/** @param {LocalModel[]} models */
export function sizeField(models) {
  /** @type {[string, string][]} */
  const options = models.map(({ name, megabytes, english_only: isEnglish }) => {
    const values = { name, size: formatUnit(megabytes, "megabyte") };
    return [name, t(isEnglish ? "model.local.option-english" : "model.local.option", values)];
  });
  return field("name", t("model.local.size"), { options, hint: t("model.local.size-hint") });
}
