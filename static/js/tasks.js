import { byId } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { useKeysOf } from "./keys/keys.js";
import { Address } from "./tasks/address.js";
import { votedQuestions } from "./tasks/questions.js";
import { TasksView } from "./tasks/tasks-view.js";

/** Defers loading a dialog's modules until it is opened, so that the table appears sooner. */
const onDemand = (path, name) => async (...args) => (await import(path))[name](...args);
const openDownloadDialog = onDemand("./tasks/download-dialog.js", "openDownloadDialog");
const openFreezeDialog = onDemand("./tasks/freeze-dialog.js", "openFreezeDialog");
const openLookupDialog = onDemand("./tasks/lookup-dialog.js", "openLookupDialog");

await openProjectPage("tasks", (page) => {
  useKeysOf(page.session.user);
  const address = new Address();
  // A bookmark may be from when the project had only its first question.
  const [label, [first]] = [address.get("label"), votedQuestions(page.project)];
  if (first && label && !label.includes("/")) address.change({ label: `${first.name}/${label}` }, { replace: true });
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
