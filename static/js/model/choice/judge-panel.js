import { element, stack } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { buildForm } from "../../ui/form.js";
import { totalTasks } from "../judge/sample-plan.js";
import { countedTasks } from "../judge/subject.js";
import { judgeFields } from "../settings-fields.js";
import { Trial } from "../trial.js";
import { testPlan } from "./test-plan.js";

/**
 * The form that connects a judge and lets it grade all tasks.
 *
 * @param {import("../../frame/project-page.js").ProjectPage} page
 * @param {import("../judge/judge-actions.js").JudgeActions} actions
 * @returns {import("./model-chooser.js").Panel}
 */
export function judgePanel(page, actions) {
  const { api, path, project } = page;
  const trial = new Trial(api, `${path}/model`);
  const plan = element("p", { class: "note", id: "judge-plan" });
  const form = buildForm([judgeFields(page), plan, trial.element], {
    action: t("judge.start"),
    look: "primary",
    draftName: "judge",
    submit: async (/** @type {HTMLFormElement} */ filled) => actions.connect(await trial.settingsOf(filled)),
  });
  return {
    element: stack(element("h2", {}, t("choice.where")), form.element),
    show(situation) {
      const tasks = countedTasks(project.form, totalTasks(situation.counts));
      plan.textContent = `${t("judge.start.sends", { tasks })} ${testPlan(project, situation)}`;
    },
  };
}
