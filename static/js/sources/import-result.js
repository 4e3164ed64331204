import { element } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { noticeBox } from "../ui/notice.js";
import { noteItems } from "./import-notes.js";

/** The counts of an import's result that also have a `…_present` count. */
const ROW_KINDS = ["items", "predictions", "annotations", "gold"];

/** @typedef {{name: string, taken_as?: string, reason?: string}} Field */

/**
 * The name of a file's format, such as "A Label Studio export".
 *
 * @param {string} format
 * @param {string} readAs the server's words for it
 */
export function formatName(format, readAs) {
  const key = `import-format.${format}`;
  return hasMessage(key) ? t(key) : readAs.charAt(0).toUpperCase() + readAs.slice(1);
}

/**
 * Says what an import added, what it took each field as, and what it left out.
 *
 * @param {string} name the file's
 * @param {Record<string, any>} result the server's response
 * @param {import("../frame/project-page.js").ProjectPage} [page]
 * @returns {HTMLElement}
 */
export function importOutcome(name, result, page) {
  /** @type {Field[]} */
  const fields = result.fields;
  const taken = fields.flatMap(({ name: field, taken_as: use }) =>
    use ? [t("import.field-taken", { field, use })] : [],
  );
  const leftOut = result.left_out;
  const lines = [
    t("import.read-as", { format: formatName(result.format, result.read_as), count: result.records }),
    ...(taken.length > 0 ? [t("import.taken", { fields: formatList(taken) })] : []),
  ];
  const items = (/** @type {string[]} */ texts) => texts.map((text) => element("li", { dir: "auto" }, text));
  const list = element("ul", { class: "remarks" }, items(lines), noteItems(result.notes, page), items(leftOut));
  const [tone, role] = leftOut.length > 0 ? ["warn", "alert"] : ["good", "status"];
  return noticeBox(tone, role, [element("p", {}, summary(name, result)), list]);
}

/**
 * @param {string} name
 * @param {Record<string, any>} result
 */
function summary(name, result) {
  const list = (/** @type {string} */ suffix) =>
    formatList(
      ROW_KINDS.filter((kind) => result[kind + suffix] > 0).map((kind) =>
        t(`import-count.${kind}`, { count: result[kind + suffix] }),
      ),
    );
  const [added, present] = [list(""), list("_present")];
  return [
    added ? t("import.added", { name, rows: added }) : t("import.nothing-added", { name }),
    present && t("import.present", { rows: present }),
    result.people > 0 && t("import.accounts", { count: result.people }),
    result.settled > 0 && t("import.settled", { count: result.settled }),
  ].filter(Boolean).join(" ");
}
