import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { closeButton, openDialog } from "../../ui/dialog.js";
import { openFormDialog } from "../../ui/form-dialog.js";
import { saidInOneLine } from "../../ui/said.js";
import { fetchItems, itemTitle } from "../inbox/source.js";

/**
 * Lets the reviewer choose other groups to merge into this one. Like the inbox, it shows none of their answers.
 *
 * @param {import("../../frame/project-page.js").ProjectPage} page
 * @param {number} id
 * @returns {Promise<number[] | null>} their ids, or null if there are none or the reviewer went back
 */
export async function askForMerge(page, id) {
  const others = (await fetchItems(page, { kind: "group" }, null)).items.filter((item) => item.id !== id);
  if (others.length === 0) {
    openDialog(t("groups.merge"), element("p", {}, t("groups.merge-none")), closeButton());
    return null;
  }
  const option = (/** @type {import("../inbox/source.js").Item} */ item) =>
    element(
      "label",
      { class: "merge-option" },
      element("input", { type: "checkbox", name: "groups", value: item.id }),
      saidInOneLine(itemTitle(page.project, item)),
      element("span", { class: "muted nowrap" }, t("groups.tasks", { count: item.tasks ?? 0 })),
    );
  return openFormDialog({
    title: t("groups.merge"),
    content: [element("div", { class: "dense merge-options" }, others.map(option))],
    action: t("groups.merge-submit"),
    submit: (form) => new FormData(form).getAll("groups").map(Number),
  });
}
