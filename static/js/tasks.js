import { actionButton, byId, element } from "./dom.js";
import { pageURL } from "./frame/project-nav.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { hasTranscripts } from "./model/protocols.js";
import { icon } from "./player/icons.js";
import { Address } from "./tasks/address.js";
import { formWithDataNames } from "./tasks/data-names.js";
import { openDownloadDialog } from "./tasks/download-dialog.js";
import { openLookupDialog } from "./tasks/lookup-dialog.js";
import { splitLabel, votedQuestions } from "./tasks/questions.js";
import { TasksView } from "./tasks/tasks-view.js";
import { openViewDialog } from "./tasks/view-dialog.js";
import { menu } from "./ui/menu.js";
import { askToFreeze } from "./versions/freeze-dialog.js";

await openProjectPage("tasks", async (page) => {
  page.project.form = await formWithDataNames(page);
  usePreferencesOf(page.session.user);
  const address = new Address();
  nameQuestion(address, votedQuestions(page.project));
  const view = new TasksView(page, address);
  page.keepFresh(view);

  const more = { class: "button icon small", "aria-label": t("tasks.more") };
  byId("tools").append(menu(more, icon("more"), () => menuEntries(page, address, view)));

  // A recording can be dropped anywhere on the page.
  const hasFiles = (event) => event.dataTransfer.types.includes("Files");
  addEventListener("dragover", (event) => hasFiles(event) && event.preventDefault());
  addEventListener("drop", (event) => {
    if (!hasFiles(event) || event.defaultPrevented) return;
    event.preventDefault();
    if (!document.querySelector("dialog[open]")) openLookupDialog(page, address, event.dataTransfer.files[0]);
  });
});

/** A bookmark may be from when the project had only its first question, or may name a label as "safe/yes". */
function nameQuestion(address, questions) {
  const label = address.get("label");
  if (questions.length === 0 || label === "" || address.get("question") !== "") return;
  const parts = splitLabel(label);
  const isQualified = parts.label !== "" && questions.some(({ name }) => name === parts.question);
  address.change({ ...(isQualified ? parts : { question: questions[0].name }), task: address.get("task") }, { replace: true });
}

function menuEntries(page, address, view) {
  const entry = (key, run) => actionButton(null, t(key), () => page.notice.attempt(async () => run()));
  const hasRows = view.rows.length > 0;
  const mayDecide = page.may("adjudicate");
  const mayReveal = view.reveals || view.rows.some((row) => row.hidden) || (page.may("label") && address.get("verdict") !== "");
  return [
    entry("tasks.view.open", () => openViewDialog(page.project, address, view.choices)),
    mayReveal && entry(view.reveals ? "tasks.reveal.stop" : "tasks.reveal.open", () => view.toggleReveal()),
    element("hr"),
    mayDecide && hasRows && entry("tasks.review.open", () => view.review()),
    mayDecide && hasTranscripts(page.project) && entry("spelling.title", () => view.replaceSpelling()),
    mayDecide && entry("tasks.action.recent", () => view.showActions()),
    entry("tasks.lookup.title", () => openLookupDialog(page, address)),
    hasRows && entry("tasks.download.open", () => openDownloadDialog(page, address, view.counts)),
    hasRows && page.may("curate") && entry("tasks.freeze.open", () => freeze(page, address, view.counts)),
  ];
}

async function freeze(page, address, counts) {
  const explanation = counts ? t("tasks.freeze.count", { count: counts.settled ?? 0 }) : t("tasks.freeze.explanation");
  const filter = { ...address.filter, state: undefined };
  const frozen = await askToFreeze(page, { title: t("tasks.freeze.title"), explanation, filter });
  if (!frozen) return;
  const { outcome, version: { notes } } = frozen;
  const open = { label: t("tasks.freeze.show"), onClick: () => location.assign(pageURL(page.project, "export")) };
  page.notice.show(notes ? "warn" : "good", [outcome, ...(notes ?? [])].join(" "), [open]);
}
