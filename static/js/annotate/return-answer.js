import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { showToast } from "../ui/toast.js";

/**
 * Asks an expert for a remark and sends an answer back to its author with it.
 *
 * @param {{id: number, annotator: string}} annotation
 * @returns {Promise<boolean>} whether it was sent
 */
export async function returnAnswer(api, project, { id, annotator: name }) {
  const remark = element("textarea", { name: "remark", rows: 3, maxlength: 2000, dir: "auto", required: true });
  const result = await openFormDialog({
    title: t("return.title", { name }),
    content: [element("p", { class: "muted" }, t("return.explanation")), field(t("return.remark"), remark)],
    action: t("return.submit"),
    draftName: `return-${id}`,
    submit: () => api.post(`/projects/${project.id}/annotations/${id}/return`, { remark: remark.value }),
  });
  if (result) showToast(result.reopened ? t("return.reopened", { name }) : t("return.remarked", { name }));
  return result !== null;
}
