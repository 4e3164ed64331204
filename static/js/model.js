// A project's model: what it is doing, which tasks it may label, what it costs and saves, and its settings.

import { byId } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { ModelView } from "./model/model-view.js";
import { showRetraining } from "./model/retraining.js";
import { SavingsView } from "./model/savings.js";

await openProjectPage("model", (page) => {
  const model = new ModelView(page, () => refresher.soon());
  const savings = new SavingsView(page.api, page.project, byId("savings"), (models) => model.offerTo(models));
  const retraining = showRetraining(page.api, page.project, byId("retraining"));
  const refresher = page.keepFresh(model, savings, retraining);
});
