// Compares models on a version's test split.

import { byId, element } from "./dom.js";
import { ModelChoice } from "./evaluation/model-choice.js";
import { conclusion, resultSections } from "./evaluation/result-view.js";
import { pageURL } from "./frame/project-nav.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { questionTitle, votedQuestions } from "./tasks/questions.js";
import { field, select } from "./ui/field.js";
import { Notice } from "./ui/notice.js";

/** @typedef {import("./frame/project-page.js").ProjectPage} ProjectPage */

await openProjectPage("evaluation", (page) =>
  open(page).catch((error) => page.notice.showError(error, () => location.reload())),
);

/** @param {ProjectPage} page */
async function open({ api, path, project, may }) {
  const name =
    new URLSearchParams(location.search).get("version") ?? (await api.get(`${path}/versions`)).versions.at(-1)?.name;
  const versions = element("a", { href: pageURL(project, "versions") }, t("report.to-versions"));
  byId("subject").append(name ? t("evaluation.subject", { name }) : t("evaluation.needs-version"), " ", versions);
  if (!name) return;
  const version = `${path}/versions/${encodeURIComponent(name)}`;
  const choice = new ModelChoice((await api.get(`${version}/models`)).models);
  const form = /** @type {HTMLFormElement} */ (byId("choice"));
  const status = new Notice(byId("status"));
  if (project.kind === "form") form.prepend(questionField(project));
  form.hidden = false;
  byId("reveals").hidden = !may("label");
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const { names, archive } = choice.chosen;
    const options = { missing: "skip", ...Object.fromEntries(new FormData(form)) };
    const query = new URLSearchParams({ ...options, models: JSON.stringify(names), filename: archive?.name ?? "" });
    byId("compare").toggleAttribute("disabled", true);
    status.show("good", t("evaluation.running"));
    try {
      show(await api.upload(`${version}/evaluation?${query}`, archive, () => {}));
      status.clear();
    } catch (error) {
      show(null);
      status.showError(error);
    } finally {
      byId("compare").toggleAttribute("disabled", false);
    }
  });
}

/** @param {import("./evaluation/result-view.js").Evaluation | null} result */
function show(result) {
  byId("headline").replaceChildren(...(result ? conclusion(result) : [t("evaluation.question")]));
  byId("result").replaceChildren(...(result ? resultSections(result) : []));
  byId("result").hidden = !result;
  if (result) byId("headline").focus();
}

/** @param {import("./tasks/questions.js").Project} project */
function questionField(project) {
  return field(t("export.question"), select("question", votedQuestions(project).map(({ name }) => [name, questionTitle(project, name)]), null));
}
