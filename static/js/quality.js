// How far a project's labels can be trusted: agreement, and the accuracy of each person and model.

import { openProjectPage } from "./frame/project-page.js";
import { QualityView } from "./quality/quality-view.js";
import { SpotCheckSection } from "./quality/spot-checks.js";

await openProjectPage("quality", (page) => {
  const views = [new QualityView(page), new SpotCheckSection(page)];
  // The browser looks for the address's section too early, before those above it are filled.
  let linked = document.getElementById(location.hash.slice(1));
  const load = async () => {
    await Promise.all(views.map((view) => view.load()));
    linked?.scrollIntoView();
    linked = null;
  };
  page.keepFresh({ load });
});
