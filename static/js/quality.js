// How far a project's labels can be trusted: agreement, and the accuracy of each person and model.

import { openProjectPage } from "./frame/project-page.js";
import { QualityView } from "./quality/quality-view.js";
import { showSpotChecks } from "./spot-checks/quality-section.js";

await openProjectPage("quality", (page) => {
  page.keepFresh(new QualityView(page), { load: () => showSpotChecks(page) });
});
