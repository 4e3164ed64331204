import { formatList } from "../i18n/format.js";
import { t, translateServerMessage } from "../i18n/messages.js";
import { translateOmissions } from "./omissions.js";

/** The counts of an import's result that also have a `…_present` count. */
const ROW_KINDS = ["items", "predictions", "annotations", "gold"];

/**
 * Says what an import added, found present and left out.
 *
 * @param {string} name the file's
 * @param {Record<string, any>} result the server's response
 * @returns {string}
 */
export function describeImport(name, result) {
  const list = (/** @type {string} */ suffix) =>
    formatList(
      ROW_KINDS.filter((kind) => result[kind + suffix] > 0).map((kind) =>
        t(`import-count.${kind}`, { count: result[kind + suffix] }),
      ),
    );
  const reasons = translateOmissions(result.left_out.map(translateServerMessage).join("; "));
  const [added, present] = [list(""), list("_present")];
  return [
    added ? t("import.added", { name, rows: added }) : t("import.nothing-added", { name }),
    present && t("import.present", { rows: present }),
    result.people > 0 && t("import.accounts", { count: result.people }),
    result.settled > 0 && t("import.settled", { count: result.settled }),
    reasons !== "" && t("import.left-out", { reasons }),
  ].filter(Boolean).join(" ");
}
