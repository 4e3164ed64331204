import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { explainProblem } from "../model/problem.js";
import { standingOf } from "../model/standing.js";

/** Says when the model's run has stopped or is waiting, for a lead who does not watch the Model page. */
export async function showModelAlert({ api, path, project }) {
  const { runs } = await api.get(`${path}/model/runs`);
  const mayHaveProblem = !project.archived_at && runs.some(({ problem }) => problem !== null);
  const { name, run } = standingOf(mayHaveProblem ? (await api.get(`${path}/model`)).model : null, runs);
  const text = run?.problem ? t(`progress.model.${name}`, { reason: explainProblem(run.problem) }) : null;
  const link = element("a", { href: pageURL(project, "model") }, t("progress.model.open"));
  const notice = () => element("div", { class: "notice warn" }, element("p", {}, text), link);
  renderIfChanged(byId("model-problem"), text, () => (text ? notice() : []));
}
