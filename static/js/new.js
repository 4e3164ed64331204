// Starts a project from its files or from a job of the gallery. One button creates the project and fills it.

import { isFormFile, readFormFile } from "./builder/form-file.js";
import { galleryItems, loadJob } from "./builder/gallery.js";
import { byId } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { pageURL } from "./frame/project-nav.js";
import { Session } from "./frame/session.js";
import { formatList } from "./i18n/format.js";
import { t } from "./i18n/messages.js";
import { useKeysOf } from "./keys/keys.js";
import { lacksRecordings, readFiles } from "./new/dropped-files.js";
import { FormStep } from "./new/form-step.js";
import { Launch } from "./new/launch.js";
import { freeName, propose } from "./new/proposal.js";
import { ProposalForm } from "./new/proposal-form.js";
import { contentOf, jobFor, needsForm, proposeForm } from "./new/proposed-form.js";
import { ProjectForm } from "./projects/project-form.js";
import { ALONE } from "./projects/quorums.js";
import { dropZone } from "./ui/drop-zone.js";
import { shownName } from "./ui/folders.js";
import { Notice } from "./ui/notice.js";

/** @typedef {import("./new/dropped-files.js").Dropped} Dropped */
/** @typedef {import("./new/form-step.js").Start} Start */

const session = await Session.open();
const { api } = session;
const notice = new Notice(byId("notice"));
if (!session.isAdmin) location.replace("/");
setTitle(t("projects.new"));
useKeysOf(session.user);
/** @type {string[]} */
let takenNames = [];

const texts = { title: t("upload.drop"), hint: t("start.formats"), button: t("upload.choose") };
const onFiles = (/** @type {File[]} */ files) => whileReading(() => open(files));
byId("choosing").prepend(dropZone({ ...texts, folderButton: t("upload.choose-folder"), onFiles }));
byId("gallery").append(...galleryItems((job) => whileReading(() => openJob(job))));
byId("own-form").addEventListener("click", () => whileReading(() => openJob("")));
const emptyProject = new ProjectForm(api, (project) => location.assign(pageURL(project, "sources")));
byId("empty-project").addEventListener("click", () => emptyProject.open());
byId("main").classList.remove("waiting");

/** @param {() => Promise<void>} work */
async function whileReading(work) {
  notice.clear();
  byId("reading").textContent = t("start.reading");
  byId("reading").hidden = false;
  try {
    takenNames = (await api.get("/projects")).projects.map((/** @type {{name: string}} */ { name }) => name);
    await work();
  } catch (error) {
    notice.showError(error);
    byId("notice").scrollIntoView({ block: "nearest" });
  } finally {
    byId("reading").hidden = true;
  }
}

/**
 * @param {File[]} files data, a form's file, or both
 * @param {Start | null} start the form so far
 * @param {Dropped | null} dropped the data so far
 */
async function open(files, start = null, dropped = null) {
  // Among recordings, a JSON file is a transcript, and there may be thousands.
  const candidates = files.filter(({ name }) => /\.(json|ya?ml|xml)$/i.test(name)).slice(0, 2);
  const formFile = candidates[(await Promise.all(candidates.map(isFormFile))).indexOf(true)];
  if (formFile) {
    const { name, policy, ...plan } = await readFormFile(api, formFile);
    const quorum = policy && policy !== ALONE ? { policy, isTeam: true } : {};
    start = { ...plan, ...quorum, name: name || formFile.name.replace(/\.\w+$/, "") };
  }
  const data = files.filter((file) => file !== formFile);
  if (data.length > 0) dropped = await readData(data);
  if (start) showForm(dropped, start);
  else if (dropped && jobFor(dropped)) await openJob(jobFor(dropped), dropped);
  else if (dropped && !needsForm(dropped)) showProposal(dropped);
  else await openJob("", dropped);
}

/** @param {File[]} files */
async function readData(files) {
  const { dropped, leftOut, remark } = await readFiles(api, files);
  const names = formatList(leftOut.map(shownName));
  if (dropped === null) throw new Error(t("start.unreadable", { names }));
  if (lacksRecordings(dropped)) throw new Error(t("start.no-recordings", { name: dropped.files[0].name }));
  const remarks = [leftOut.length > 0 && t(`start.left-out.${dropped.sort}`, { names }), remark].filter(Boolean);
  if (remarks.length > 0) notice.show("warn", remarks.join(" "));
  return dropped;
}

/**
 * @param {string} job one of the gallery's, or "" for a form of one's own
 * @param {Dropped | null} dropped
 */
async function openJob(job, dropped = null) {
  const wasChoosing = document.activeElement?.matches("[name='job']");
  showForm(dropped, job ? await loadJob(job) : proposeForm(dropped, dropped ? propose(dropped, takenNames) : {}));
  if (wasChoosing) document.getElementsByName("job")[0].focus();
}

/** @param {Dropped} dropped */
function showProposal(dropped) {
  showStep(headlineOf(dropped));
  new ProposalForm(api, dropped, propose(dropped, takenNames), {
    launch: new Launch(api, dropped),
    onForm: ({ settings, isAlone }) =>
      showForm(dropped, { ...proposeForm(dropped, settings), policy: settings.policy, isTeam: !isAlone }),
    onCancel: () => showStep(null),
  });
}

/** @type {(dropped: Dropped | null, start: Start) => void} */
function showForm(dropped, start) {
  showStep(dropped ? headlineOf(dropped) : start.name || t("builder.build"));
  const fitsOneKind = dropped && contentOf(dropped).fields.every(({ type }) => type !== "image");
  new FormStep(api, dropped, { ...start, name: freeName(start.name ?? "", takenNames) }, {
    onFiles: (files, current) => whileReading(() => open(files, current, dropped)),
    onJob: (job) => whileReading(() => openJob(job, dropped)),
    onOneQuestion: fitsOneKind ? () => showProposal(dropped) : null,
    onCancel: () => showStep(null),
  });
}

/** @param {Dropped} dropped */
function headlineOf({ previews, sort, files }) {
  if (previews[0]?.tool === "picture") return t("start.found.pictures");
  const found = previews[0]?.tool ? "work" : sort;
  return t(`start.found.${found}`, { count: files.length, name: shownName(files[0]) });
}

/** @param {string | null} headline null to ask for files */
function showStep(headline) {
  if (headline === null) {
    notice.clear();
    for (const id of ["settings", "first-task"]) byId(id).replaceChildren();
  }
  byId("choosing").hidden = headline !== null;
  byId("proposal").hidden = headline === null;
  byId("headline").textContent = headline ?? t("start.title");
  byId("headline").focus();
}
