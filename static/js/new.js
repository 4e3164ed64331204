// Starts a project from its files or from a template. One button creates the project and fills it.

import { isFormFile, readFormFile } from "./builder/form-file.js";
import { galleryItems, loadTemplate } from "./builder/gallery.js";
import { freeName } from "./builder/outline.js";
import { byId } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { Session } from "./frame/session.js";
import { formatList } from "./i18n/format.js";
import { t } from "./i18n/messages.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { lacksRecordings, readFiles } from "./new/dropped-files.js";
import { propose } from "./new/proposal.js";
import { proposeForm, templateFor, withTools } from "./new/proposed-form.js";
import { keepChoices, keepFiles, keptSetup } from "./new/setup-draft.js";
import { SetupForm } from "./new/setup-form.js";
import { ALONE } from "./projects/quorums.js";
import { redirect } from "./readiness.js";
import { dropZone } from "./ui/drop-zone.js";
import { shownName } from "./ui/folders.js";
import { Notice } from "./ui/notice.js";

/** @typedef {import("./new/dropped-files.js").Dropped} Dropped */
/** @typedef {import("./new/setup-form.js").Start} Start */

const SETUP = "?setup";

const session = await Session.open();
const { api } = session;
const notice = new Notice(byId("notice"));
if (!session.isAdmin) redirect("/");
setTitle(t("projects.new"));
usePreferencesOf(session.user);
/** @type {string[]} */
let takenNames = [];

const texts = { title: t("upload.drop"), hint: t("start.formats"), button: t("upload.choose") };
const onFiles = (/** @type {File[]} */ files) => whileReading(() => open(files));
byId("choosing").prepend(dropZone({ ...texts, folderButton: t("upload.choose-folder"), onFiles }));
byId("gallery").append(...galleryItems((template) => whileReading(() => openTemplate(template))));
byId("own-form").addEventListener("click", () => whileReading(() => openTemplate("")));
addEventListener("popstate", () => location.hash === "#main" || followAddress());
await followAddress();
byId("main").classList.remove("waiting");

/** Back leads from the set-up to the gallery. Forward and a reload bring the set-up back. */
async function followAddress() {
  const kept = location.search === SETUP ? await keptSetup() : null;
  if (!kept?.start) return showStep(null);
  const { start, dropped, lostFiles } = kept;
  await whileReading(async () => {
    const samples = start.template && !lostFiles ? (await loadTemplate(start.template)).samples : undefined;
    await showSetup(dropped, { ...start, samples });
  });
  if (lostFiles) notice.show("warn", t("start.drop-again"));
}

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
    const quorum = policy && policy !== ALONE ? { policy, values: { people: "team" } } : {};
    start = { ...plan, ...quorum, name: name || formFile.name.replace(/\.\w+$/, "") };
  }
  const data = files.filter((file) => file !== formFile);
  if (data.length > 0) dropped = await readData(data);
  if (start) await showSetup(dropped, start);
  else if (dropped) await openTemplate(templateFor(dropped), dropped, { name: propose(dropped).name });
  else await openTemplate("");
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
 * @param {string} template one of the gallery's, or "" for what the files suggest
 * @param {Dropped | null} dropped
 * @param {Partial<Start>} kept the choices that the user has already made
 */
async function openTemplate(template, dropped = null, kept = {}) {
  const wasChoosing = document.activeElement?.matches("[name='template']");
  /** @type {Start} */
  const start = template ? withTools(await loadTemplate(template), dropped) : proposeForm(dropped);
  await showSetup(dropped, { ...start, ...kept, values: { ...start.values, ...kept.values } });
  if (wasChoosing) document.getElementsByName("template")[0].focus();
}

/** @type {(dropped: Dropped | null, start: Start) => Promise<void>} */
async function showSetup(dropped, start) {
  await keepFiles(dropped);
  if (location.search !== SETUP) history.pushState(null, "", SETUP);
  showStep(dropped ? headlineOf(dropped) : start.name || t("projects.new"));
  new SetupForm(api, dropped, { ...start, name: freeName(start.name ?? "", takenNames, " ") }, {
    onFiles: (files, current) => whileReading(() => open(files, current, dropped)),
    onTemplate: (template, kept) => whileReading(() => openTemplate(template, dropped, kept)),
    onCancel() {
      keepChoices(null);
      history.replaceState(null, "", location.pathname);
      showStep(null);
    },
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
