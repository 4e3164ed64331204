import { nullOn } from "../api.js";
import { byId, element, flexRow, renderIfChanged } from "../dom.js";
import { TABLE_TITLES } from "../file-extensions.js";
import { formatDate, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { progressOf, reportSummary } from "../report/report-view.js";
import { confirmed } from "../ui/confirm.js";
import { dropZone } from "../ui/drop-zone.js";
import { shownName, withShownName } from "../ui/folders.js";
import { showHeadline } from "../ui/headline.js";
import { busyButton } from "../ui/row-action.js";
import { loadReport, showChecks } from "./check-list.js";
import { CleaningOptions, DEFAULT_OPTIONS } from "./cleaning-options.js";
import { collectionBody, openSubset } from "./collection-report.js";
import { resultURL } from "./context.js";
import { descriptionEditor, descriptionText, selectFaultyLine } from "./description.js";
import { doubtsView } from "./doubts.js";
import { downloadSummary, saveDownload } from "./download.js";
import { isSettingsFile, isTable, newestSettingsFile, splitsByName } from "./file-names.js";
import { fileReportBody } from "./file-report.js";
import { guessesSection } from "./guesses.js";
import { placeOfFocus } from "./focus.js";
import { Plan } from "./plan.js";
import { showCheckVerdict } from "./verdict.js";

const BUSY_INTERVAL_MS = 500;

/** The data check in the address, or the start of a new one. */
export class CheckView {
  #api;
  #notice;
  #id = new URLSearchParams(location.search).get("id");
  /** @type {import("../report/checks.js").Report | null} */
  #report = null;
  /** @type {import("../report/checks.js").Findings} */
  #findings = { checks: {} };
  /** Whether to save the download once the corrections are in it. */
  #savesCorrected = false;
  /** @type {(() => void) | null} returns to the option that has started the run */
  #restoreFocus = null;
  #timer = 0;
  /** Files that are dropped during an upload wait for it. */
  #uploads = Promise.resolve();

  /**
   * @param {any} api
   * @param {import("../ui/notice.js").Notice} notice
   */
  constructor(api, notice) {
    this.#api = api;
    this.#notice = notice;
    addEventListener("popstate", () => {
      if (new URLSearchParams(location.search).get("id") !== this.#id) location.reload();
    });
  }

  get #path() {
    return `/data-checks/${encodeURIComponent(this.#id ?? "")}`;
  }

  /** @returns {import("./context.js").Context} */
  get #context() {
    return {
      api: this.#api,
      path: this.#path,
      onChange: () => this.load(),
      run: (settings) => this.#run(settings),
      follow: (check) => this.#follow(check),
    };
  }

  async load() {
    clearTimeout(this.#timer);
    try {
      if (this.#id === null) return await this.#showStart();
      await this.#show(await this.#api.get(this.#path));
    } catch (error) {
      this.#notice.showError(error, /** @type {any} */ (() => location.reload()));
      if (/** @type {any} */ (error).status !== 404 || this.#id === null) return;
      this.#id = null;
      await this.load();
    }
  }

  async #showStart() {
    for (const id of ["proposal", "reading", "description", "steps", "download", "report", "keeping"]) byId(id).hidden = true;
    showHeadline(byId("headline"), t("check.title"));
    renderIfChanged(byId("status"), "start", () => element("p", { class: "lead" }, t("check.purpose")));
    this.#showDropZone("start");
    await showChecks(this.#api);
  }

  /** @param {"start" | "more" | null} purpose */
  #showDropZone(purpose) {
    byId("drop").hidden = purpose === null;
    renderIfChanged(byId("drop"), purpose, () => {
      if (purpose === null) return [];
      /** @param {File[]} files */
      const onFiles = (files) => (this.#uploads = this.#uploads.then(() => this.#upload(files)));
      const title = t(`check.drop.${purpose}`);
      const hint = t("check.drop-hint", { formats: formatList(TABLE_TITLES, "disjunction") });
      const zone = dropZone({ title, hint, button: t("check.choose"), folderButton: t("upload.choose-folder"), onFiles });
      if (purpose === "more") zone.querySelector("button")?.classList.remove("primary");
      return [zone, element("p", { class: "hint", hidden: purpose === "more" }, t("check.privacy"))];
    });
  }

  /** @param {File[]} files */
  async #upload(files) {
    clearTimeout(this.#timer);
    this.#notice.clear();
    scrollTo(0, 0);
    const failures = [];
    let hasAdded = false;
    try {
      const isNew = this.#id === null;
      if (isNew) this.#id = String((await this.#api.post("/data-checks")).id);
      const known = isNew ? 0 : (await this.#api.get(this.#path)).files.length;
      // The server takes lists of words only once it has the settings that may name them.
      for (const file of [...files].sort((a, b) => Number(isSettingsFile(b.name)) - Number(isSettingsFile(a.name)))) {
        const text = t("check.uploading", { name: shownName(file) });
        /** @param {number} share */
        const show = (share) => renderIfChanged(byId("status"), [text, share], () => progressOf(text, share));
        show(0);
        try {
          await this.#api.upload(`${this.#path}/files?filename=${encodeURIComponent(file.name)}`, file, show);
          hasAdded = true;
        } catch (error) {
          const reason = withShownName(/** @type {Error} */ (error).message, file);
          failures.push(t("check.refused", { name: shownName(file), reason }));
        }
      }
      if (isNew && !hasAdded) {
        await this.#api.deleteIfPresent(this.#path);
        this.#id = null;
      } else if (isNew) {
        history.pushState(null, "", `/check?id=${this.#id}`);
      }
      if (hasAdded) await this.#runWithNewFiles(known);
    } catch (error) {
      failures.push(/** @type {Error} */ (error).message);
    }
    if (failures.length > 0) this.#notice.show("bad", failures.join(" "));
    await this.load();
  }

  /** @param {number} known the number of files that were there before. The newest settings file is the one that counts. */
  async #runWithNewFiles(known) {
    const check = await this.#api.get(this.#path);
    if (!hasData(check)) return;
    const settings = check.settings ?? { files: [], ...DEFAULT_OPTIONS };
    const added = check.files.slice(check.settings ? known : 0);
    const files = settings.files && splitsByName(added, settings.files);
    const settingsFile = newestSettingsFile(added);
    const described = settingsFile ? { settings_file: settingsFile, description: undefined } : {};
    await this.#run({ ...settings, files: files?.length > 0 ? files : undefined, subset: undefined, ...described });
  }

  /** @param {object} settings */
  async #run(settings) {
    await this.#follow(await this.#api.post(`${this.#path}/runs`, { ...settings, check_cleaned: true }));
  }

  /** @param {any} check one that has started to run */
  async #follow(check) {
    this.#restoreFocus = placeOfFocus();
    if (!document.activeElement?.matches("#reading select")) byId("headline").focus({ preventScroll: this.#restoreFocus !== null });
    await this.#show(check);
  }

  /** @param {any} check */
  async #show(check) {
    clearTimeout(this.#timer);
    const { state, outcome, project } = check;
    byId("earlier").hidden = true;
    if (!outcome) {
      this.#report = null;
    } else if (!this.#report) {
      const findings = this.#api.get(`${this.#path}/results/findings.json`);
      [this.#report, this.#findings] = await Promise.all([loadReport(this.#api, check.id), findings]);
    }
    const report = this.#report;
    if (report) await this.#showReport(check, report);
    else this.#showState(check);
    // The old report stays during a run, so that the page does not jump.
    for (const id of ["download", "proposal", "description", "report"]) byId(id).inert = state === "checking";
    byId("steps").hidden = !report;
    if (state !== "checking") {
      byId("report").hidden = byId("download").hidden = !report;
      this.#showReading(check, report);
      this.#restoreFocus?.();
      this.#restoreFocus = null;
    }
    this.#showDropZone(project === null ? "more" : null);
    this.#showKeeping(check);
    if (state === "checking" || state === "correcting") this.#timer = setTimeout(() => this.load(), BUSY_INTERVAL_MS);
  }

  /**
   * @param {any} check one that is not being checked
   * @param {import("../report/checks.js").Report | null} report
   */
  #showReading(check, report) {
    const [context, isDoubtful] = [this.#context, Boolean(report?.doubts)];
    byId("reading").hidden = !hasData(check);
    renderIfChanged(byId("reading"), check, () => guessesSection(check, report, this.#findings, context.run));
    byId("proposal").hidden = !isDoubtful;
    renderIfChanged(byId("doubts"), check, () =>
      (report?.doubts ? doubtsView(context, check, report, this.#findings.example ?? []) : []));
    // A result that an earlier release has stored has no description.
    const hasEditor = hasData(check) && (check.outcome ? Boolean(check.outcome.description) : check.project === null);
    byId("description").hidden = !hasEditor || isDoubtful;
    const shown = [descriptionText(check), check.settings, check.project, check.failure, check.state === "failed"];
    for (const [id, isShown] of Object.entries({ proposed: isDoubtful, description: hasEditor && !isDoubtful })) {
      renderIfChanged(byId(id), isShown && shown, () => isShown && [
        isDoubtful && element("h2", {}, t("check.description.proposed")),
        descriptionEditor(context, check, isDoubtful),
      ]);
    }
    if (!report && check.failure && check.settings.description) selectFaultyLine(byId("description"), check.failure);
  }

  /** @param {any} check one without a report */
  #showState(check) {
    const { state, progress, failure } = check;
    showHeadline(byId("headline"), t(`check.state.${state}`));
    renderIfChanged(byId("status"), [state, progress, failure], () => {
      if (state === "checking") return progressOf(t(progress === null ? "check.waiting" : "check.running"), progress);
      return failure ? [element("p", { class: "error", role: "alert" }, failure), this.#wayBack(check)] : [];
    });
  }

  /**
   * @param {any} check
   * @param {import("../report/checks.js").Report} report
   */
  async #showReport(check, report) {
    const [context, findings, plan] = [this.#context, this.#findings, new Plan(check, report)];
    const counts = check.project && (await this.#api.get(`/projects/${check.project}/counts`).catch(nullOn(404)));
    const options = new CleaningOptions(context, check, report, findings, plan);
    const checked = { check, report, findings, plan, options, tasks: counts?.tasks ?? null };
    const shown = [check, checked.tasks];
    showCheckVerdict(byId("headline"), report, plan);
    renderIfChanged(byId("status"), ["report", check.settings], () =>
      [this.#wayBack(check), !report.subsets && !report.doubts && reportSummary(report, "files")]);
    renderIfChanged(byId("steps"), shown, () => this.#steps(checked));
    renderIfChanged(byId("download"), shown, () => !report.doubts && [downloadSummary(context, check, report, plan), options.ofDownload()]);
    renderIfChanged(byId("report"), shown, () => (report.subsets ? collectionBody : fileReportBody)(context, checked));
    const saves = this.#savesCorrected && check.state === "done";
    this.#savesCorrected &&= check.state === "correcting";
    if (saves && plan.cleaned) await saveDownload(context, check, plan.cleaned);
  }

  /** @param {any} check one that may be about one of several subsets */
  #wayBack(check) {
    const { settings: { subset }, project } = check;
    const back = project === null && busyButton("button small", t("check.subsets.back"), () => openSubset(this.#context, check));
    return subset ? flexRow(element("p", {}, t("check.subsets.only", { name: subset })), back) : null;
  }

  /** @param {import("./file-report.js").Checked} checked */
  #steps({ check, plan, tasks }) {
    const { cleaned } = plan;
    // People may have settled or changed labels since the files were written.
    const correct = tasks?.settled && (async () => {
      await this.#api.post(`${this.#path}/corrections`);
      this.#savesCorrected = true;
      await this.load();
    });
    const save = correct || (cleaned && (() => saveDownload(this.#context, check, cleaned)));
    const isCorrecting = check.state === "correcting";
    const look = plan.hasChanges || correct ? "button primary" : "button";
    return [
      save && busyButton(look, t(isCorrecting ? "check.correcting" : "check.clean"), save, { disabled: isCorrecting }),
      element("a", { class: "button", href: resultURL(this.#context, "report.html"), download: true }, t("report.save-page")),
    ];
  }

  /** @param {any} check */
  #showKeeping({ expires_at: expiry, project }) {
    const text = expiry ? t("check.expires", { date: formatDate(expiry) }) : t("check.kept-with-project");
    const remove = async () => {
      const consequences = [t("check.delete.text"), ...(project ? [t("check.delete.project")] : [])];
      if (!(await confirmed(t("check.delete.title"), consequences, t("check.delete")))) return;
      await this.#api.deleteIfPresent(this.#path);
      location.assign("/check");
    };
    byId("keeping").hidden = false;
    renderIfChanged(byId("keeping"), text, () => [
      element("a", { class: "button", href: "/check" }, t("check.another")),
      busyButton("button danger", t("check.delete"), remove),
      element("p", { class: "muted" }, text),
    ]);
  }
}

/** @param {any} check an archive can hold data that is not named like a table */
function hasData({ files, unread }) {
  return unread.length > 0 || files.some((/** @type {File} */ { name }) => isTable(name));
}
