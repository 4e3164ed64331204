import { byId, element, renderIfChanged, stack } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { waitingState } from "../jobs/waiting.js";
import { isLocal } from "../model/local-models.js";
import { sortOf } from "../sources/file-sorts.js";
import { confirmed } from "../ui/confirm.js";
import { dropZone } from "../ui/drop-zone.js";
import { filesIn } from "../ui/folders.js";
import { Notice } from "../ui/notice.js";
import { isActive } from "../versions/verdict.js";
import { CaptionCorrections } from "./caption-corrections.js";
import { CaptionDetails } from "./caption-details.js";
import { CaptionDownloads } from "./caption-downloads.js";
import { requestFile } from "./caption-file-request.js";
import { readCaptions } from "./caption-reader.js";
import { captionRow } from "./caption-row.js";
import { CaptionUploads } from "./caption-uploads.js";
import { warningsOf } from "./caption-warnings.js";
import { modelName, muted } from "./parts.js";
import { hasCaptions, openPlaces } from "./state.js";

/** @typedef {import("./state.js").State} State */
/** @typedef {import("./state.js").CaptionFile} CaptionFile */

const MAX_SKIPPED_NAMES = 5;

/** The third step: videos go in, and a caption file comes out for each. */
export class CaptionsStep {
  #page;
  #refresh;
  #details;
  #uploads;
  #downloads;
  #corrections;
  /** @type {string | null} the caption files for which the remaining quota was last loaded */
  #countedFiles = null;
  #entry = stack();
  #skipped = new Notice();
  #list = element("ul", { class: "lines caption-files" });

  /**
   * @param {import("./state.js").Page} page
   * @param {import("./state.js").Refresh} refresh
   */
  constructor(page, refresh) {
    this.#page = page;
    this.#refresh = () => refresh("captions");
    this.#details = new CaptionDetails(page);
    this.#uploads = new CaptionUploads(page, this.#details, this.#refresh);
    this.#downloads = new CaptionDownloads(page, this.#refresh);
    this.#corrections = new CaptionCorrections(page, this.#details, this.#refresh);
    const files = [this.#skipped.element, this.#list, this.#uploads.element];
    this.element = stack(this.#details.element, this.#entry, files, this.#downloads.element);
  }

  /** @type {(state: State) => any[]} */
  headline({ captions }) {
    const count = captions.length;
    const ready = captions.filter(hasCaptions).length;
    if (count === 0) return [t("speech.captions.title"), t("speech.captions.no-tasks")];
    const key = ready === count ? "speech.captions.all-ready" : "speech.captions.some-ready";
    if (ready > 0) return [t(key, { count, ready }), adviceOn(captions)];
    if (captions.some(({ job }) => job.state === "running")) return [t("speech.captions.writing")];
    return [t(captions.some(({ job }) => isActive(job)) ? "speech.captions.queued" : "speech.captions.none")];
  }

  /** @type {(state: State, isLeading: boolean) => void} */
  show(state, isLeading) {
    const { captions, trainings, local } = state;
    const model = captioningModel(state);
    const takesFiles = model !== null && !local.install_command;
    renderIfChanged(this.#entry, model, () =>
      (takesFiles ? this.#dropZone(model, trainings) : muted(t("speech.captions.later"))));
    this.#details.element.hidden = !takesFiles;
    // The page reloads every second while it is busy, and only the files can change the room that is left.
    const files = captions.map(({ id, job }) => [id, isActive(job)]).join();
    if (takesFiles && files !== this.#countedFiles) {
      this.#countedFiles = files;
      this.#page.notice.attempt(() => this.#details.load());
    }
    // Progress alone must not replace a button that is being pressed.
    const rows = captions.map((file) =>
      ({ ...file, job: [file.job.state, waitingState(file.job)], name: this.#downloads.nameOf(file) }));
    renderIfChanged(this.#list, rows, () => captions.map((file) => this.#row(file, trainings)));
    for (const { id, job } of captions.filter((file) => file.job.state === "running")) {
      byId(`caption-${id}`).setAttribute("value", String(job.progress));
    }
    this.#downloads.element.hidden = !captions.some(hasCaptions);
    this.#downloads.allButton.classList.toggle("primary", isLeading);
    this.#corrections.follow(captions);
  }

  /** @type {(model: string, trainings: State["trainings"]) => HTMLElement} */
  #dropZone(model, trainings) {
    const zone = dropZone({
      title: t("speech.captions.drop"),
      hint: t("speech.captions.hint", { model: modelName(model, trainings) }),
      button: t("speech.captions.choose"),
      folderButton: t("upload.choose-folder"),
      onFiles: (dropped) => this.#add(dropped.flatMap(filesIn), model),
    });
    zone.querySelector(".primary")?.classList.remove("primary");
    return zone;
  }

  /** @type {(files: File[], model: string) => void} */
  #add(files, model) {
    const recordings = files.filter((file) => sortOf(file) === "recording");
    this.#details.startWhenComplete(recordings, (file, details) => this.#uploads.add(file, { model, ...details }));
    const skipped = files.filter((file) => sortOf(file) !== "recording").map(({ name }) => name);
    const number = skipped.splice(MAX_SKIPPED_NAMES).length;
    if (number > 0) skipped.push(t("speech.more-files", { number }));
    if (skipped.length > 0) this.#skipped.show("warn", t("speech.captions.skipped", { names: formatList(skipped) }));
    else this.#skipped.clear();
  }

  /** @type {(file: CaptionFile, trainings: State["trainings"]) => HTMLElement} */
  #row(file, trainings) {
    const { project } = this.#page;
    const baseModel = trainings.find(({ model }) => model === file.model)?.base_model ?? file.model;
    return captionRow(file, { name: this.#downloads.nameOf(file), project, trainings }, {
      read: () => readCaptions(this.#page, file),
      correct: () => this.#corrections.start(file, this.#uploads.sent.get(file.id)),
      addCorrections: () => this.#corrections.adopt(file),
      download: () => this.#downloads.download(file),
      remove: () => this.#remove(file),
      // A trained model knows only the language that it learned.
      useLanguage: (language) => this.#redo(file, { language, model: baseModel }),
      useAllChunks: () => this.#redo(file, { all_chunks: true }),
      useTrack: (track) => this.#redo(file, { track }),
    });
  }

  /**
   * Asks first if the file has become tasks, because removing is easily taken for erasing.
   *
   * @param {CaptionFile} file
   */
  async #remove({ id, filename: name, source }) {
    const { api, path, project } = this.#page;
    if (source !== null) {
      const link = element("a", { href: pageURL(project, "sources") }, t("speech.captions.remove-erase"));
      const text = [t("speech.captions.remove-stays"), link];
      if (!(await confirmed(t("speech.captions.remove-title", { name }), text, t("speech.captions.remove-only")))) return;
    }
    await api.deleteIfPresent(`${path}/captions/${id}`);
    await this.#refresh();
  }

  /**
   * Captions a video again, with some of its options changed. After a reload, the user has to choose the video once more.
   *
   * @type {(file: CaptionFile, changes: Partial<CaptionFile>) => void}
   */
  #redo(file, changes) {
    const { id, filename: name, tasks } = file;
    const options = uploadOptions({ ...file, ...changes });
    // Captions that somebody has begun to correct stay beside the new ones.
    const send = (/** @type {File} */ video) => this.#uploads.add(video, options, tasks ? undefined : id);
    const held = this.#uploads.sent.get(id);
    const isReplaced = hasCaptions(file) && !tasks;
    if (held && !isReplaced) return send(held);
    requestFile({
      title: t("speech.captions.redo-title"),
      reason: t(file.keeps_recording ? "speech.captions.redo-needs-kept" : "speech.captions.redo-needs", { name }),
      consequence: isReplaced ? t("speech.captions.redo-replaces") : undefined,
      held,
      use(video) {
        if (video.name !== name) throw new Error(t("speech.captions.other-file", { chosen: video.name, name }));
        send(video);
      },
    });
  }
}

/**
 * Returns the query with which a file is captioned as before.
 *
 * @param {CaptionFile} file
 * @returns {Record<string, string>}
 */
function uploadOptions({ group, licence, consent, language, model, track, tracks, keeps_recording, all_chunks }) {
  const details = { group, licence, consent, language, model };
  const choices = { track: tracks.length > 0 ? track : null, keep_recording: keeps_recording, all_chunks };
  const stated = Object.entries({ ...details, ...choices }).filter(([, value]) => value !== null && value !== false);
  return Object.fromEntries(stated.map(([name, value]) => [name, String(value)]));
}

/** @param {CaptionFile[]} captions */
function adviceOn(captions) {
  const count = captions.flatMap(openPlaces).length;
  if (count > 0) return t("speech.captions.check-places", { count });
  return t(captions.some((file) => warningsOf(file).length > 0) ? "speech.captions.read-warnings" : "speech.captions.read-first");
}

/**
 * The model that writes the suggestions, unless training has clearly improved on that very model.
 *
 * @param {State} state
 */
function captioningModel({ model, trainings }) {
  const chosen = model && isLocal(model) ? model.name : null;
  const improved = trainings.find((training) =>
    training.model && training.result?.outcome === "better" && (chosen === null || training.base_model === chosen));
  return improved?.model ?? chosen ?? trainings.at(0)?.base_model ?? null;
}
