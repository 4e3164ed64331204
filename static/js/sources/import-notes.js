import { byId, element } from "../dom.js";
import { mayOpen } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { serverMessage } from "../i18n/server-messages.js";
import { busyButton } from "../ui/row-action.js";
import { showToast } from "../ui/toast.js";

const NOT_PREFILLED = serverMessage(
  "annotators do not see the predictions, because the project does not prefill answers; " +
    'turn on "Prefill answers" in its settings',
);

/**
 * The importer's notes as list items. The one about hidden suggestions gets a button, and goes once they are shown.
 *
 * @param {string[]} notes
 * @param {import("../frame/project-page.js").ProjectPage} [page]
 * @returns {HTMLElement[]}
 */
export function noteItems(notes, page) {
  return notes.flatMap((note) => {
    if (note !== NOT_PREFILLED) return [element("li", { dir: "auto" }, note)];
    if (page?.project.dispatch.prefill) return [];
    const button = page && mayOpen(page.project, "settings") && prefillButton(page);
    return [element("li", { "data-prefill-offer": true }, element("p", {}, t("model.prefill-off")), button)];
  });
}

/** @param {import("../frame/project-page.js").ProjectPage} page */
function prefillButton({ api, path, project }) {
  return busyButton("button small", t("sources.prefill"), async () => {
    const { etag } = await api.getWithETag(path);
    await api.patch(path, { dispatch: { prefill: true } }, etag);
    project.dispatch.prefill = true;
    for (const offer of document.querySelectorAll("[data-prefill-offer]")) offer.remove();
    byId("main").focus({ preventScroll: true });
    showToast(t("sources.prefilled"));
  });
}
