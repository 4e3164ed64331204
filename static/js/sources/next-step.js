import { byId, element, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";

/**
 * Offers to start labeling once something was added on this page and has become tasks.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {() => boolean} hasAdded
 * @returns {{load: () => Promise<boolean>}}
 */
export function startLabelingStep({ api, path, project }, hasAdded) {
  const link = () =>
    element("a", { class: "button primary", href: pageURL(project, "annotate") }, t("start.label"));
  return {
    async load() {
      const isOffered = hasAdded() && mayOpen(project, "annotate") && (await api.get(`${path}/counts`)).tasks.open > 0;
      byId("next-step").hidden = !isOffered;
      byId("choose-files").classList.toggle("primary", !isOffered);
      renderIfChanged(byId("next-step"), isOffered, () => (isOffered ? link() : []));
      return false;
    },
  };
}
