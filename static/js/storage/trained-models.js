import { byId, renderIfChanged } from "../dom.js";
import { mayOpen } from "../frame/project-nav.js";
import { modelList } from "../speech/model-list.js";

/**
 * Lists the speech models that were trained on the project's data, if there are any.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {() => Promise<unknown>} onDelete reloads the list and the page's figures
 */
export async function showTrainedModels(page, onDelete) {
  if (!mayOpen(page.project, "speech")) return;
  const { trainings } = await page.api.get(`${page.path}/trainings`);
  renderIfChanged(byId("model-list"), trainings, () => {
    const list = modelList(page, trainings, onDelete);
    byId("trained-models").hidden = list.childElementCount === 0;
    return list;
  });
}
