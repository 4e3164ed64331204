// Downloads a project's labels in one step: the user says what they train, and Quorum freezes, checks and exports.

import { showOriginNotice } from "./check/origin-notice.js";
import { byId, element, renderIfChanged } from "./dom.js";
import { Delivery } from "./download/delivery.js";
import { purposesFor, purposeTitle } from "./download/purposes.js";
import { showVersions } from "./download/versions-section.js";
import { questionTitle } from "./fields/values.js";
import { openProjectPage } from "./frame/project-page.js";
import { pageURL } from "./frame/project-nav.js";
import { t } from "./i18n/messages.js";
import { radio } from "./settings/controls.js";
import { languageButton } from "./sources/language-button.js";
import { Form } from "./ui/form.js";
import { showHeadline } from "./ui/headline.js";

await openProjectPage("download", (page) => {
  const { api, path, project } = page;
  const form = /** @type {HTMLFormElement} */ (byId("download-form"));
  const delivery = new Delivery(page, () => refresher.now());
  /** @type {import("./download/purposes.js").Purpose[]} */
  let purposes = [];
  byId("more").setAttribute("href", pageURL(project, "versions"));
  showOriginNotice(page);
  byId("blanks").append(...blankQuestionNotices(project));
  new Form(form, { submit: () => delivery.start(purposes[Number(new FormData(form).get("purpose"))]) });

  async function load() {
    const [{ tasks }, options] = await Promise.all([api.get(`${path}/counts`), api.get(`${path}/export-options`)]);
    const waiting = tasks.open + tasks.contested;
    purposes = purposesFor(project, options);
    renderIfChanged(byId("purposes"), purposes, () => [
      element("legend", {}, t("download.purpose")),
      ...purposes.map((purpose, index) =>
        radio("purpose", index, purposeTitle(purpose), t(`download.for.${purpose.name}.text`), index === 0),
      ),
    ]);
    const answer = tasks.settled > 0 ? t("download.ready", { count: tasks.settled }) : t("download.nothing");
    showHeadline(byId("headline"), answer, waiting > 0 ? t("download.waiting", { count: waiting }) : null);
    form.hidden = tasks.settled === 0;
    byId("next-step").hidden = tasks.settled > 0;
    if (purposes.some(({ name }) => name === "whisper")) await showMissingLanguages();
    await showVersions(page);
  }

  async function showMissingLanguages() {
    const { recordings_without_language: number } = await api.get(`${path}/source-search?limit=1`);
    byId("no-language").hidden = number === 0;
    renderIfChanged(byId("no-language"), number, () =>
      [element("p", {}, t("download.no-language", { number })), languageButton(page, () => refresher.now())]);
  }

  const progress = { class: "button primary", href: pageURL(project, "progress") };
  byId("next-step").append(element("a", progress, t("versions.see-progress")));
  const refresher = page.keepFresh({ load }, delivery);
});

/** @param {{id: number, form: import("./fields/values.js").Form}} project */
function blankQuestionNotices(project) {
  return project.form.questions.filter((each) => each.earlier_tasks === "blank" && !each.retired).map((question) => {
    const text = t("download.added-later", { question: questionTitle(project.form, question) });
    const link = element("a", { href: pageURL(project, "settings") }, t("download.ask-earlier"));
    // A comment cannot be asked on its own.
    return element("div", { class: "notice warn" }, element("p", {}, text), question.match !== "none" && link);
  });
}
