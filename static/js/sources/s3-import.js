import { actionButton, byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { importOptions } from "./cutting.js";
import { importOutcome } from "./import-result.js";
import { uploadEntries } from "./upload-form.js";

/**
 * A button that imports everything under a prefix in S3.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {() => void} onImport
 * @returns {HTMLElement}
 */
export function s3ImportButton(page, onImport) {
  const { api, path } = page;
  function open() {
    const text = { name: "from", required: true, dir: "ltr", spellcheck: "false", placeholder: "s3://bucket/corpus" };
    const input = /** @type {HTMLInputElement} */ (element("input", text));
    const hint = /** @type {any} */ (element("p", { class: "hint" }, t("import.s3.hint")));
    openFormDialog({
      title: t("import.s3.title"),
      content: [field(t("import.s3.location"), input, hint)],
      action: t("import.submit"),
      async submit() {
        const from = input.value.trim();
        const filename = from.split("/").filter(Boolean).pop() ?? from;
        const query = new URLSearchParams({ filename, from, ...importOptions(uploadEntries(), true) });
        const result = await api.upload(`${path}/imports?${query}`, new Blob(), () => {});
        byId("import-outcome").replaceChildren(importOutcome(from, result, page));
        onImport();
      },
    });
  }
  return actionButton("button quiet", t("import.s3.title"), open);
}
