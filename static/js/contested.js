// The first page under Review: the contested tasks, what they are contested on, and the way into the queue.

import { openProjectPage } from "./frame/project-page.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { ContestedList } from "./review/contested-list.js";

await openProjectPage("contested", (page) => {
  usePreferencesOf(page.session.user);
  page.keepFresh(new ContestedList(page));
});
