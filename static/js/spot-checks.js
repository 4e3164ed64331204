// The page on which reviewers check a random sample of settled labels, and on which the lead sees the error rate.

import { byId } from "./dom.js";
import { pageURL } from "./frame/project-nav.js";
import { openProjectPage } from "./frame/project-page.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { Checker } from "./spot-checks/checker.js";
import { Overview } from "./spot-checks/overview.js";

await openProjectPage("spot-checks", async (page) => {
  usePreferencesOf(page.session.user);
  const overview = new Overview(page);
  // Only the address for checking reserves tasks, so that a look at the results keeps none from other reviewers.
  if (!new URLSearchParams(location.search).has("check")) return overview.show();
  byId("finish").href = pageURL(page.project, "spot-checks");
  await new Checker(page, overview).next();
});
