// One file in the list of captions: how it stands, what needs a look, and what can be done with it.

import { element, flexRow } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { waitingState } from "../jobs/waiting.js";
import { placeWording } from "../player/places.js";
import { languageName } from "../sources/languages.js";
import { rowAction } from "../ui/row-action.js";
import { line } from "../ui/section.js";
import { isActive } from "../versions/verdict.js";
import { warningsOf, whyEmpty } from "./caption-warnings.js";
import { modelName, paragraph, roughTime } from "./parts.js";
import { hasCaptions, isBeingCut, openPlaces } from "./state.js";

/**
 * @typedef {import("./state.js").CaptionFile} CaptionFile
 * @typedef {(text: string, run: () => any) => HTMLElement} Action returns a button that acts on the file
 * @typedef {object} Commands
 * @property {() => unknown} read
 * @property {() => unknown} correct
 * @property {() => unknown} addCorrections
 * @property {() => unknown} download
 * @property {() => unknown} remove
 * @property {() => unknown} useAllChunks
 * @property {(language: string) => unknown} useLanguage
 * @property {(track: number) => unknown} useTrack
 */

/** The dialog for reading shows all places. */
const MAX_LISTED_PLACES = 5;

/**
 * @param {CaptionFile} file
 * @param {{name: string, project: object, trainings: import("./state.js").Training[]}} context `name` is the download's
 * @param {Commands} commands
 */
export function captionRow(file, { name, project, trainings }, commands) {
  const { id, job } = file;
  const title = hasCaptions(file) ? name : file.filename;
  /** @type {Action} */
  const action = (text, run) => rowAction(text, `${text}: ${title}`, run);
  const download = action(t("speech.captions.download"), commands.download);
  download.classList.remove("quiet");
  const mayCorrect = hasCaptions(file) || file.places.length > 0;
  const isEmpty = job.state === "done" && !mayCorrect;
  const buttons = flexRow(
    job.state === "running" && element("progress", { id: `caption-${id}`, "aria-label": title }),
    hasCaptions(file) && action(t("speech.captions.read"), commands.read),
    isEmpty && !file.all_chunks && action(t("speech.captions.try-anyway"), commands.useAllChunks),
    mayCorrect && correctButton(file, project, action, commands),
    hasCaptions(file) && download,
    action(t(isActive(job) ? "common.cancel" : "speech.remove"), commands.remove),
  );
  const notes = [correctionsNote, warningNote, placeNote, trackNote].map((noteOn) => noteOn(file, action, commands));
  return line(element("bdi", {}, title), remark(file, trainings), buttons, notes);
}

/** @type {(file: CaptionFile, trainings: import("./state.js").Training[]) => unknown} */
function remark(file, trainings) {
  const { job, filename: name, model, tasks } = file;
  if (job.state === "failed") return element("bdi", { class: "error" }, job.failure ?? t("jobs.failed"));
  if (job.state === "queued") return waitingState(job);
  if (job.state !== "done") return t(`job-state.${job.state === "running" ? "transcribing" : job.state}`);
  if (file.cutFailure) return element("bdi", { class: "error", role: "alert" }, t("speech.captions.not-cut", { reason: file.cutFailure }));
  if (isBeingCut(file)) return element("b", { role: "status" }, t("speech.captions.cutting"));
  if (tasks) return element("b", {}, progressText(tasks));
  if (!hasCaptions(file)) return element("b", { class: "needs-look" }, whyEmpty(file));
  const origin = t("speech.captions.from", { name, model: modelName(model, trainings) });
  return file.keeps_recording ? `${origin} · ${t("speech.captions.has-recording")}` : origin;
}

/** @param {{all: number, settled: number}} tasks */
function progressText({ all, settled }) {
  const progress = t("speech.captions.corrected", { settled, count: all });
  return settled > 0 ? `${progress} ${t("speech.captions.has-corrections")}` : progress;
}

/** @type {(file: CaptionFile, project: object, action: Action, commands: Commands) => HTMLElement | false} */
function correctButton(file, project, action, { correct }) {
  const { tasks, source } = file;
  if (isBeingCut(file)) return false;
  if (!tasks) return action(t("speech.captions.correct"), correct);
  if (tasks.settled < tasks.all) return action(t("speech.captions.continue"), correct);
  const href = pageURL(project, "tasks", { source });
  return element("a", { class: "button quiet small", href }, t("speech.captions.see-tasks"));
}

/** @type {(file: CaptionFile, action: Action, commands: Commands) => HTMLElement | false} */
function correctionsNote(file, action, { addCorrections }) {
  if (!file.lacks_corrections) return false;
  const add = action(t("speech.captions.add-corrections"), addCorrections);
  return note("warn", paragraph(t("speech.captions.lacks-corrections")), flexRow(add));
}

/** @type {(file: CaptionFile, action: Action, commands: Commands) => HTMLElement | false} */
function warningNote(file, action, { useLanguage }) {
  const [texts, detected] = [warningsOf(file), file.detected_language];
  const redo = detected && action(t("speech.captions.redo", { language: languageName(detected) }), () => useLanguage(detected));
  return texts.length > 0 && note("warn", texts.map((text) => paragraph(text)), redo && flexRow(redo));
}

/** @param {CaptionFile} file */
function placeNote(file) {
  const places = openPlaces(file);
  const count = places.length - MAX_LISTED_PLACES;
  const items = places.slice(0, MAX_LISTED_PLACES).map((place) => element("li", {}, placeWording(place)));
  return places.length > 0 && note(
    "warn",
    paragraph(element("b", {}, t("speech.captions.places", { count: places.length }))),
    element("ul", {}, items),
    count > 0 && paragraph(t("speech.captions.more-places", { count })),
  );
}

/** @type {(file: CaptionFile, action: Action, commands: Commands) => HTMLElement | false} */
function trackNote({ job, track, tracks }, action, { useTrack }) {
  if (isActive(job) || tracks.length < 2) return false;
  const items = tracks.map(({ index, title, language, speech_seconds: seconds }) => {
    const number = index + 1;
    const speech = seconds > 0 ? t("speech.track.speech", { time: roughTime(Math.max(seconds, 1)) }) : t("speech.track.no-speech");
    const facts = [t("speech.track.name", { number }), title, language && languageName(language), speech].filter(Boolean);
    const choice = index === track
      ? element("b", {}, t("speech.track.used"))
      : action(t("speech.track.use", { number }), () => useTrack(index));
    const text = facts.map((fact, position) => [position > 0 && " · ", element("bdi", {}, fact)]);
    return element("li", { class: "row" }, element("span", {}, text), choice);
  });
  const leavesSpeechOut = tracks.some(({ index, speech_seconds: seconds }) => index !== track && seconds > 0);
  const heading = leavesSpeechOut && paragraph(element("b", {}, t("speech.track.more-speech")));
  return note(leavesSpeechOut ? "warn" : "", heading, element("ul", { class: "tracks", "aria-label": t("speech.track.list") }, items));
}

/** @type {(tone: string, ...content: unknown[]) => HTMLElement} */
function note(tone, ...content) {
  return element("div", { class: `notice note ${tone}` }, element("div", { class: "stack tight" }, content));
}
