// A project's model: what it is doing, what a judge finds, which tasks it may label, and what it costs and saves.

import { byId } from "./dom.js";
import { showComparison } from "./evaluation/compare-section.js";
import { openProjectPage } from "./frame/project-page.js";
import { ModelView } from "./model/model-view.js";
import { showRetraining } from "./model/retraining.js";
import { SavingsView } from "./model/savings.js";
import { FoldedSection } from "./ui/folded-section.js";

await openProjectPage("model", (page) => {
  const model = new ModelView(page, () => refresher.soon());
  const savings = new SavingsView(page.api, page.project, byId("savings"), (models) => model.offerTo(models));
  const retraining = showRetraining(page.api, page.project, byId("retraining"));
  new FoldedSection("compare", () => showComparison(page));
  const refresher = page.keepFresh(model, savings, retraining);
});
