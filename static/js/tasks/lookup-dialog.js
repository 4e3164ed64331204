import { kindOf } from "../answers/kinds.js";
import { actionButton, element, flexRow } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatList, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { field } from "../ui/field.js";
import { Notice } from "../ui/notice.js";
import { saidInOneLine } from "../ui/said.js";
import { taskState } from "../ui/status.js";
import { label } from "./columns.js";

const MAX_TEXT_LENGTH = 20_000;
const MAX_MEGABYTES = 100;

/**
 * "Is this in the data?": looks for copies of a text or a recording, and names the versions and splits that have them.
 *
 * @param {File} [droppedFile] a recording to look for at once
 */
export function openLookupDialog({ api, path, project }, address, droppedFile) {
  const text = element("textarea", { class: "said", rows: 3, dir: "auto", maxlength: MAX_TEXT_LENGTH, required: true });
  const file = element("input", { type: "file", hidden: true, on: { change: () => findRecording(file.files[0]) } });
  const onlyMatches = element("input", { type: "checkbox" });
  const notice = new Notice();
  const result = element("div", { class: "stack", role: "status" });
  const takesAudio = kindOf(project).medium !== "text";
  const form = element(
    "form",
    { class: "stack", novalidate: true, "data-query": true, on: { submit: findText } },
    field(t("tasks.lookup.text"), text),
    address.isFiltered && element("label", { class: "check" }, onlyMatches, t("tasks.lookup.only-matches")),
    flexRow(
      element("button", { class: "button primary" }, t("tasks.lookup.submit")),
      takesAudio && [actionButton("button", t("tasks.lookup.choose"), () => file.click()), file],
      actionButton("button", t("common.close"), () => dialog.close()),
    ),
    takesAudio && element("p", { class: "hint" }, t("tasks.lookup.drop")),
  );
  const dialog = openDialog(t("tasks.lookup.title"), form, notice.element, result);
  dialog.classList.add("lookup");
  dialog.addEventListener("drop", (event) => {
    if (event.dataTransfer.files.length === 0) return;
    event.preventDefault();
    findRecording(event.dataTransfer.files[0]);
  });
  let latest = null;
  findRecording(droppedFile);

  function url(kind) {
    return `${path}/lookups/${kind}?${onlyMatches.checked ? address.query() : ""}`;
  }

  function findText(event) {
    event.preventDefault();
    if (text.value.trim() === "") return notice.show("warn", t("tasks.lookup.missing"));
    run(api.post(url("text"), { text: text.value }), t("tasks.lookup.comparing-text"));
  }

  function findRecording(recording) {
    if (!recording) return;
    if (recording.size > MAX_MEGABYTES * 1e6) notice.show("bad", t("tasks.lookup-too-large", { max: MAX_MEGABYTES }));
    else run(api.upload(url("recording"), recording, () => {}), t("tasks.lookup.comparing", { name: recording.name }));
    file.value = "";
  }

  async function run(request, progress) {
    latest = request;
    notice.clear();
    result.replaceChildren(element("p", { class: "muted" }, progress));
    try {
      const found = await request;
      if (latest === request) result.replaceChildren(...report(project, found));
    } catch (error) {
      if (latest !== request) return;
      result.replaceChildren();
      notice.showError(error);
    }
  }
}

function report(project, { matches, more, compared, unreadable }) {
  const splits = new Set(matches.flatMap(({ versions }) => versions.map(({ split }) => t(`split.${split}`))));
  const count = matches.length;
  const headline = count === 0 ? t("tasks.lookup.no") : t(more ? "tasks.lookup.many" : "tasks.lookup.yes", { count });
  const where =
    splits.size > 0 ? t("tasks.lookup.splits", { splits: formatList([...splits]) }) : t("tasks.lookup.no-version");
  return [
    element("h3", {}, headline),
    element("p", {}, count > 0 ? where : t("tasks.lookup.compared", { count: compared })),
    unreadable > 0 && element("p", { class: "notice warn" }, t("tasks.lookup.unreadable", { count: unreadable })),
    count > 0 && element("ol", { class: "matches" }, matches.map((match) => matchItem(project, match))),
  ].filter(Boolean);
}

function matchItem(project, { task, similarity, containment, versions }) {
  const href = pageURL(project, "tasks", { task: task.id });
  const places = versions.map(({ version, split }) =>
    t("tasks.lookup.place", { version, split: t(`split.${split}`) }),
  );
  return element(
    "li",
    {},
    flexRow(
      element("a", { href }, t("tasks.task", { task: String(task.number) })),
      taskState(task.state),
      element("span", { class: "push muted" }, likeness(similarity, containment)),
    ),
    task.chunk.text ? saidInOneLine(task.chunk.text.slice(0, 300)) : label(project, task),
    element("p", { class: "note muted" }, places.length > 0 ? places.join(" · ") : t("tasks.lookup.in-no-version")),
  );
}

function likeness(similarity, containment) {
  if (containment === null) return t("tasks.lookup.sounds-alike", { share: formatPercent(similarity) });
  if (similarity === 1) return t("tasks.lookup.same");
  if (containment === 1) return t("tasks.lookup.contains");
  return t("tasks.lookup.contains-part", { share: formatPercent(containment) });
}
