import { byId, element, stack } from "../../dom.js";
import { pageURL } from "../../frame/project-nav.js";
import { formatList } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { field } from "../../settings/controls.js";
import { importOutcome } from "../../sources/import-result.js";
import { buildForm } from "../../ui/form.js";
import { gradedQuestions } from "../judge/subject.js";
import { testPlan } from "./test-plan.js";

/**
 * The form that imports a model's answers, and prepares their test.
 *
 * @param {import("../../frame/project-page.js").ProjectPage} page
 * @param {import("../judge/judge-actions.js").JudgeActions} actions
 * @returns {import("./model-chooser.js").Panel}
 */
export function filePanel(page, actions) {
  const { api, path, project } = page;
  const columns = formatList(gradedQuestions(project).map(({ name }) => `“${name}”`));
  const plan = element("p", { class: "note" });
  const fields = [
    field("file", t("choice.file.table"), { type: "file", required: true, hint: t("choice.file.columns", { columns }) }),
    field("model", t("import.model-name"), { required: true, maxlength: 200, dir: "auto" }),
    plan,
  ];
  const submit = async (/** @type {any} */ { elements }) => {
    const [file] = elements.file.files;
    const query = new URLSearchParams({ filename: file.name, as: "predictions", model: elements.model.value.trim() });
    const result = await api.upload(`${path}/imports?${query}`, file, () => {});
    // Without the page, the outcome has no button that would show the verdicts to annotators.
    byId("import-outcome").replaceChildren(importOutcome(file.name, result));
    form.clear();
    await actions.startTest();
  };
  const buttons = element("a", { class: "note", href: pageURL(project, "sources") }, t("choice.file.other-columns"));
  const form = buildForm(fields, { action: t("choice.file.upload"), look: "primary", buttons, submit });
  return {
    element: stack(element("h2", {}, t("choice.which-file")), form.element),
    show: (situation) => void (plan.textContent = testPlan(project, situation)),
  };
}
