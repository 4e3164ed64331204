// The page on which an expert finds groups of similar tasks and gives each group one label.

import { byId } from "./dom.js";
import { pageURL } from "./frame/project-nav.js";
import { openProjectPage } from "./frame/project-page.js";
import { ActionHistory } from "./groups/action-history.js";
import { GroupEditor } from "./groups/group-editor.js";
import { GroupList } from "./groups/group-list.js";
import { bindKey, openShortcuts } from "./keys/keys.js";
import { usePreferencesOf } from "./keys/preferences.js";

await openProjectPage("groups", async (page) => {
  usePreferencesOf(page.session.user);
  await warnAboutReading(page);

  /** Shows what the address says. */
  function show() {
    const query = new URLSearchParams(location.search);
    if (query.has("group")) {
      list.hide();
      return editor.open(query.get("group"));
    }
    editor.hide();
    return list.show(query.get("state") ?? "");
  }
  function navigate(query) {
    history.pushState(null, "", pageURL(page.project, "groups", query));
    return show();
  }
  const actions = new ActionHistory(page, show);
  const editor = new GroupEditor(page, { actions, navigate });
  const list = new GroupList(page, navigate);
  addEventListener("popstate", show);
  bindKey("undo", () => actions.undoLast());
  bindKey("shortcuts", openShortcuts);
  await Promise.all([show(), actions.load()]);
});

/** Groups show the answers to open tasks, which bars the reader from labeling them. Says so once per project. */
async function warnAboutReading({ project, session, may }) {
  const key = `quorum.groups.warned.${session.user.id}.${project.id}`;
  if (!may("label") || localStorage.getItem(key) !== null) return;
  byId("label-first").href = pageURL(project, "annotate");
  byId("warning").hidden = false;
  await new Promise((resolve) => byId("accept").addEventListener("click", resolve));
  localStorage.setItem(key, "");
  byId("warning").hidden = true;
}
