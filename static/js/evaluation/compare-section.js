import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { questionTitle, votedQuestions } from "../tasks/questions.js";
import { field, select } from "../ui/field.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { ModelChoice } from "./model-choice.js";
import { conclusion, resultSections } from "./result-view.js";

/**
 * Fills the section that compares models on a version's test split.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 */
export async function showComparison({ api, path, project, may }) {
  const name =
    new URLSearchParams(location.search).get("version") ?? (await api.get(`${path}/versions`)).versions.at(-1)?.name;
  const versions = element("a", { href: pageURL(project, "export") }, t("report.to-versions"));
  byId("subject").append(name ? t("evaluation.subject", { name }) : t("evaluation.needs-version"), " ", versions);
  if (!name) return;
  const version = `${path}/versions/${encodeURIComponent(name)}`;
  const choice = new ModelChoice((await api.get(`${version}/models`)).models);
  const form = /** @type {HTMLFormElement} */ (byId("choice"));
  const status = new Notice(byId("status"));
  if (project.kind === "form") form.prepend(questionField(project));
  form.hidden = false;
  byId("reveals").hidden = !may("label");
  const submit = async () => {
    const { names, archive } = choice.chosen;
    const options = { missing: "skip", ...Object.fromEntries(new FormData(form)) };
    const query = new URLSearchParams({ ...options, models: JSON.stringify(names), filename: archive?.name ?? "" });
    status.show("good", t("evaluation.running"));
    if (await status.attempt(() => api.upload(`${version}/evaluation?${query}`, archive, () => {}).then(show))) status.clear();
    else show(null);
  };
  new Form(form, { submit });
}

/** @param {import("./result-view.js").Evaluation | null} result */
function show(result) {
  byId("conclusion").replaceChildren(...(result ? conclusion(result) : []));
  byId("result").replaceChildren(...(result ? resultSections(result) : []));
  byId("conclusion").hidden = byId("result").hidden = !result;
  if (result) byId("conclusion").focus();
}

/** @param {import("../tasks/questions.js").Project} project */
function questionField(project) {
  const choice = select("question", votedQuestions(project).map(({ name }) => [name, questionTitle(project, name)]), null);
  return field(t("export.question"), choice);
}
