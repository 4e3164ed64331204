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
  let hasLabels = false;
  byId("more").setAttribute("href", pageURL(project, "versions"));
  showOriginNotice(page);
  const chosen = (/** @type {string} */ name) => String(new FormData(form).get(name));
  const chosenPurpose = () => purposes[Number(chosen("purpose"))];
  const showFileType = () => (byId("file-type").hidden = chosenPurpose().request !== null);
  form.addEventListener("change", showFileType);
  new Form(form, { submit: () => delivery.start(chosenPurpose(), hasLabels, chosen("file_type")) });

  async function load() {
    const [{ tasks }, options] = await Promise.all([api.get(`${path}/counts`), api.get(`${path}/export-options`)]);
    const waiting = tasks.open + tasks.contested;
    const added = project.form.questions.filter((/** @type {any} */ { earlier_tasks: earlier, retired }) =>
      !retired && (earlier === "blank" || (earlier === "ask" && waiting > 0)));
    const asksAgain = added.some((/** @type {any} */ question) => question.earlier_tasks === "ask");
    renderIfChanged(byId("blanks"), added, () => added.map((/** @type {any} */ each) => addedNotice(project, each)));
    hasLabels = tasks.settled > 0;
    purposes = purposesFor(project, options).filter(({ request }) => hasLabels || request === null);
    renderIfChanged(byId("purposes"), purposes, () => [
      element("legend", {}, t("download.purpose")),
      ...purposes.map((purpose, index) =>
        radio("purpose", index, purposeTitle(purpose), t(`download.for.${purpose.name}.text`), index === 0),
      ),
    ]);
    showFileType();
    const answer = t(hasLabels ? "download.ready" : asksAgain ? "download.kept" : "download.nothing", { count: tasks.settled });
    const rest = t(asksAgain ? "download.unfinished" : "download.waiting", { count: waiting });
    showHeadline(byId("headline"), answer, waiting > 0 ? rest : null);
    form.hidden = !hasLabels && !asksAgain;
    byId("next-step").hidden = !form.hidden;
    if (purposes.some(({ name }) => name === "whisper")) await showMissingLanguages();
    await showVersions(page);
  }

  async function showMissingLanguages() {
    const { recordings_without_language: number } = await api.get(`${path}/source-search?limit=1`);
    byId("no-language").hidden = number === 0;
    renderIfChanged(byId("no-language"), number, () =>
      [element("p", {}, t("download.no-language", { count: number })), languageButton(page, () => refresher.now())]);
  }

  const progress = { class: "button primary", href: pageURL(project, "progress") };
  byId("next-step").append(element("a", progress, t("versions.see-progress")));
  const refresher = page.keepFresh({ load }, delivery);
});

/** @type {(project: {id: number, form: import("./fields/values.js").Form}, question: any) => HTMLElement} */
function addedNotice(project, question) {
  const values = { question: questionTitle(project.form, question) };
  if (question.earlier_tasks === "ask") return element("p", { class: "notice" }, t("download.asked-again", values));
  const href = `${pageURL(project, "settings")}#form.questions.${project.form.questions.indexOf(question)}.earlier_tasks`;
  // A comment cannot be asked on its own.
  const link = question.match !== "none" && element("a", { href }, t("download.ask-earlier"));
  return element("div", { class: "notice warn" }, element("p", {}, t("download.added-later", values)), link);
}
