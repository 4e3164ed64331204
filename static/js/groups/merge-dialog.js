import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { saidInOneLine } from "../ui/said.js";
import { taskSummary } from "./task-summary.js";

/**
 * Lets the expert choose other groups to merge into this one.
 *
 * @param {ProjectPage} page
 * @param {(groups: number[]) => Promise<void>} merge
 */
export async function askForMerge({ api, project, path }, id, merge) {
  const load = (state) => api.get(`${path}/groups?state=${state}&limit=100`);
  const pages = await Promise.all(["proposed", "confirmed"].map(load));
  const others = pages.flatMap(({ groups }) => groups).filter(({ group }) => group.id !== id);
  if (others.length === 0) {
    openDialog(t("groups.merge"), element("p", {}, t("groups.merge-none")), closeButton());
    return;
  }
  const option = ({ group, example }) =>
    element(
      "label",
      { class: "merge-option" },
      element("input", { type: "checkbox", value: group.id }),
      saidInOneLine(taskSummary(example, group.basis, project)),
      element("span", { class: "muted nowrap" }, t("groups.tasks", { count: group.tasks })),
    );
  openFormDialog({
    title: t("groups.merge"),
    content: [element("div", { class: "dense merge-options" }, others.map(option))],
    action: t("groups.merge-submit"),
    submit: (form) => merge([...form.querySelectorAll(":checked")].map(({ value }) => Number(value))),
  });
}
