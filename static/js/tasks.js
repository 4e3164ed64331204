import { byId } from "./dom.js";
import { pageURL } from "./frame/project-nav.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { Address } from "./tasks/address.js";
import { votedQuestions } from "./tasks/questions.js";
import { TasksView } from "./tasks/tasks-view.js";
import { withAction } from "./ui/row-action.js";

/** Defers loading a dialog's modules until it is opened, so that the table appears sooner. */
const onDemand = (path, name) => async (...args) => (await import(path))[name](...args);
const openDownloadDialog = onDemand("./tasks/download-dialog.js", "openDownloadDialog");
const askToFreeze = onDemand("./versions/freeze-dialog.js", "askToFreeze");
const openLookupDialog = onDemand("./tasks/lookup-dialog.js", "openLookupDialog");

await openProjectPage("tasks", (page) => {
  usePreferencesOf(page.session.user);
  const address = new Address();
  // A bookmark may be from when the project had only its first question.
  const [label, [first]] = [address.get("label"), votedQuestions(page.project)];
  if (first && label && !label.includes("/")) address.change({ label: `${first.name}/${label}` }, { replace: true });
  const view = new TasksView(page, address);
  page.keepFresh(view);

  byId("lookup").addEventListener("click", () => openLookupDialog(page, address));
  byId("download").addEventListener("click", () => openDownloadDialog(page, address, view.counts));
  withAction(byId("freeze"), () => freeze(page, address, view.counts));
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

async function freeze(page, address, counts) {
  const explanation = counts ? t("tasks.freeze.count", { count: counts.settled ?? 0 }) : t("tasks.freeze.explanation");
  const filter = { ...address.filter, state: undefined };
  const frozen = await askToFreeze(page, { title: t("tasks.freeze.title"), explanation, filter });
  if (!frozen) return;
  const { outcome, version: { notes } } = frozen;
  const open = { label: t("tasks.freeze.show"), onClick: () => location.assign(pageURL(page.project, "versions")) };
  page.notice.show(notes ? "warn" : "good", [outcome, ...(notes ?? [])].join(" "), [open]);
}
