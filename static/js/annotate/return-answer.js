import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";
import { showToast } from "../ui/toast.js";

/**
 * Asks an expert for a remark and sends an answer back to its author with it.
 *
 * @param {{id: number, annotator: string}} annotation
 * @returns {Promise<boolean>} whether it was sent
 */
export function returnAnswer(api, project, { id, annotator: name }) {
  const remark = element("textarea", {
    class: "input",
    id: "return-remark",
    name: "remark",
    rows: 3,
    maxlength: 2000,
    dir: "auto",
    required: true,
  });
  const form = element(
    "form",
    { class: "stack", novalidate: true },
    element("p", { class: "muted" }, t("return.explanation")),
    element("div", { class: "field" }, element("label", { for: remark.id }, t("return.remark")), remark),
    element(
      "div",
      { class: "row" },
      element("button", { class: "button primary" }, t("return.submit")),
      element("button", { class: "button", type: "button", on: { click: () => dialog.close() } }, t("common.cancel")),
    ),
  );
  let isSent = false;
  new Form(form, {
    async submit() {
      const { reopened } = await api.post(`/projects/${project.id}/annotations/${id}/return`, { remark: remark.value });
      isSent = true;
      dialog.close();
      showToast(reopened ? t("return.reopened", { name }) : t("return.remarked", { name }));
    },
  });
  const dialog = openDialog(t("return.title", { name }), form);
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(isSent)));
}
