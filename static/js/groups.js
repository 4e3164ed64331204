// The page on which an expert finds groups of similar tasks and gives each group one label.

import { ActionHistory } from "./groups/action-history.js";
import { GroupEditor } from "./groups/group-editor.js";
import { GroupList } from "./groups/group-list.js";
import { openProjectPage } from "./frame/project-page.js";

await openProjectPage({ title: "Groups", permission: "adjudicate" }, async ({ api, project, notice }) => {
  const actions = new ActionHistory({ api, project, notice, onUndo: () => refresh() });
  const editor = new GroupEditor({ api, project, notice, actions, onLeave: () => list.show() });
  const list = new GroupList({ api, project, notice, onOpen: (group) => editor.open(group) });
  const refresh = () => (editor.isOpen ? editor.reload() : list.show());
  await list.show();
  await actions.show();
});
