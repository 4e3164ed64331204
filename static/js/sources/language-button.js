import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field, labeledBox } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { showToast } from "../ui/toast.js";
import { languageOptions } from "./languages.js";

/**
 * A button that sets the language of many files.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {() => Promise<void>} reload
 * @param {() => string} search proposes which files
 */
export function languageButton({ api, path }, reload, search = () => "") {
  const title = t("sources.set-language");
  const text = { maxlength: 200, dir: "auto" };
  return actionButton("button", title, () => void openFormDialog({
    title,
    action: t("common.save"),
    content: [
      field(t("sources.language"), element("input", { ...text, name: "language", required: true, list: "spoken" }),
        element("p", { class: "hint" }, t("start.language-hint"))),
      element("datalist", { id: "spoken" }, languageOptions()),
      field(t("sources.set-language.matching"), element("input", { ...text, name: "q", value: search() })),
      labeledBox({ name: "replace" }, t("sources.set-language.replace")),
    ],
    async submit(form) {
      const { language, q, replace } = Object.fromEntries(new FormData(form));
      const { changed } = await api.post(`${path}/source-language`, { language, q, only_missing: !replace });
      showToast(t("sources.set-language.done", { number: changed }));
      await reload();
    },
  }));
}
