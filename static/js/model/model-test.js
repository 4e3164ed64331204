import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field, labeledBox, select } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { modelTitle } from "./model-names.js";

/** @typedef {{model: string, may_know_sample: boolean}} Candidate */

/**
 * The form that tests a model on the sample, where the page cannot do so by itself.
 *
 * @param {Candidate[]} models
 * @param {import("./learning-view.js").Change} change
 */
export function modelTestForm(models, change) {
  const choice = select("model", models.map(({ model }) => [model, modelTitle(model)]), models[0].model);
  const declaration = labeledBox({ name: "independent" }, t("budget.independent"));
  const showDeclaration = () => (declaration.hidden = !models[choice.selectedIndex].may_know_sample);
  choice.addEventListener("change", showDeclaration);
  showDeclaration();
  const modelField = field(t("quality.model"), choice);
  modelField.hidden = models.length === 1;
  return buildForm([modelField, declaration], {
    action: t("takeover.test"),
    buttons: element("p", { class: "caption" }, t("takeover.test.hint")),
    submit: (/** @type {any} */ { elements }) =>
      change("post", "offer-choices", { model: choice.value, independent: elements.independent.checked }),
    // These errors are about the request as a whole.
    fields: { model: "" },
  }).element;
}
