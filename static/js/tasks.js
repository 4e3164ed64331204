import { byId } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { useKeysOf } from "./keys/keys.js";
import { Address } from "./tasks/address.js";
import { openDownloadDialog } from "./tasks/download-dialog.js";
import { openFreezeDialog } from "./tasks/freeze-dialog.js";
import { openLookupDialog } from "./tasks/lookup-dialog.js";
import { TasksView } from "./tasks/tasks-view.js";

await openProjectPage("tasks", (page) => {
  useKeysOf(page.session.user);
  const address = new Address();
  const view = new TasksView(page, address);
  page.keepFresh(view);

  byId("lookup").addEventListener("click", () => openLookupDialog(page, address));
  byId("download").addEventListener("click", () => openDownloadDialog(page, address, view.counts));
  byId("freeze").addEventListener("click", () => openFreezeDialog(page, address, view.counts));
  byId("freeze").hidden = !page.may("curate");

  // A recording can be dropped anywhere on the page.
  const hasFiles = (event) => event.dataTransfer.types.includes("Files");
  addEventListener("dragover", (event) => hasFiles(event) && event.preventDefault());
  addEventListener("drop", (event) => {
    if (!hasFiles(event) || event.defaultPrevented) return;
    event.preventDefault();
    if (!document.querySelector("dialog[open]")) openLookupDialog(page, address, event.dataTransfer.files[0]);
  });
});
