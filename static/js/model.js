// A project's model: what it is doing, what it costs and saves, and its settings.

import { openProjectPage } from "./frame/project-page.js";
import { ModelView } from "./model/model-view.js";

await openProjectPage("model", (page) => {
  page.keepFresh(new ModelView(page));
});
