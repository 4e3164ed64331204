// Review: one inbox for contested tasks, flags, similar tasks and spot checks.

import { openProjectPage } from "./frame/project-page.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { Inbox } from "./review/inbox.js";
import { VIEWS } from "./review/views.js";

await openProjectPage("review", (page) => {
  usePreferencesOf(page.session.user);
  return new Inbox(page, VIEWS).start();
});
