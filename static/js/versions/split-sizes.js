import { t } from "../i18n/messages.js";

/** @param {Record<string, number>} sizes the number of rows by split */
export function describeSplits({ train = 0, validation = 0, test = 0 }) {
  return t("versions.splits", { count: train + validation + test, train, validation, test });
}
