import { byId, element, folded, renderIfChanged, saveFile } from "../dom.js";
import { formatList, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { waitingState } from "../jobs/waiting.js";
import { noticeBox } from "../ui/notice.js";
import { busyButton } from "../ui/row-action.js";
import { archiveURL } from "../versions/addresses.js";
import { reasonForm } from "../versions/export-entry.js";
import { exportWarnings } from "../versions/export-warnings.js";
import { describeSplits } from "../versions/split-sizes.js";
import { gateFindings, isActive, isStopped, unreportedFailures, verdictOfExport } from "../versions/verdict.js";
import { changedTextsNotice, saveSpreadsheet } from "./spreadsheet.js";
import { hasFiles, jobsOf, rowsWritten } from "./state.js";

/**
 * @typedef {import("./state.js").Job} Job
 * @typedef {Record<string, any>} Request
 *
 * @typedef {object} Outcome
 * @property {"running" | "stopped" | "done" | "failed" | "deleted"} phase
 * @property {string | null} version null until it is frozen
 * @property {Request | null} request as the user chose it, or null for the spreadsheet
 * @property {Job | null} job the export's
 * @property {string} fitness the verdict of the version as it holds for the export, or `measuring`
 * @property {{rows: number, total: number}} [part] the rows that conditions have kept, and those of the whole version
 * @property {{check: string, examples: string[]}[]} unreported the gate's failures that the version's report lacks
 * @property {string} remark what is going on, or what went wrong
 */

/** Freezes a version, has it checked and exported, and hands the result to the browser. */
export class Delivery {
  /** @type {Outcome | null} of the last export that was started on this page */
  outcome = null;
  #page;
  #report;
  #reload;
  /** Only a list of jobs that was requested after this time is sure to include the export's. */
  #queuedAt = 0;

  /**
   * @param {import("./state.js").ProjectPage} page
   * @param {import("../report/version-report.js").VersionReport} report opens if the gate stops the export
   * @param {() => Promise<void>} reload calls `show`
   */
  constructor(page, report, reload) {
    this.#page = page;
    this.#report = report;
    this.#reload = reload;
  }

  /** @param {string} fileType */
  async saveSpreadsheet(fileType) {
    clearRemarks();
    saveSpreadsheet(this.#page, fileType);
    const summary = await this.#page.api.get(`${this.#page.path}/task-search/table-summary`);
    byId("contents").textContent = t("download.rows", { count: summary.rows });
    const notice = changedTextsNotice(this.#page, fileType, summary);
    if (notice) byId("warnings").append(notice);
  }

  /**
   * @param {Request | null} request null only freezes and checks, which goes with a spreadsheet
   * @param {string | object} subject the name of a version, or the options with which to freeze one
   */
  async start(request, subject) {
    const { api, path } = this.#page;
    this.#report.close();
    if (request !== null) clearRemarks();
    /** @type {Outcome} */
    const outcome = {
      phase: "running", version: null, request, job: null, fitness: "measuring", unreported: [], remark: t("download.freezing"),
    };
    this.outcome = outcome;
    this.#showOverride();
    try {
      const version = typeof subject === "string" ? { name: subject } : await api.post(`${path}/versions`, subject);
      byId("split-notes").textContent = version.notes?.join(" ") ?? "";
      await this.#queue(outcome, version.name, request);
    } catch (error) {
      this.outcome = null;
      throw error;
    }
  }

  /** @param {string} version takes the place of a stopped export's, after its problem was accepted or repaired */
  async retry(version) {
    const { outcome } = this;
    if (outcome?.phase === "stopped") await this.#repeat(outcome, {}, version);
  }

  /** Forgets the last export, unless it is still being made. */
  dismiss() {
    if (this.outcome?.phase === "running") return;
    this.outcome = null;
    this.#report.close();
    clearRemarks();
    this.#showOverride();
  }

  /** @param {import("./state.js").State} state */
  async show(state) {
    const { outcome } = this;
    if (!outcome?.version || state.requestedAt < this.#queuedAt) return;
    const jobs = jobsOf(state, outcome.version);
    const version = state.versions.find(({ name }) => name === outcome.version);
    const started = outcome.job;
    const job = jobs.find((each) => started && each.export_name === started.export_name && each.id >= started.id);
    const rows = job?.options?.keep ? await rowsWritten(this.#page, state, job) : null;
    const fitness = verdictOfExport(jobs, version, job, rows);
    const isMeasuring = fitness === "unmeasured" && jobs.some((each) => each.kind === "measure" && isActive(each));
    const total = version ? version.examples - version.erased : 0;
    outcome.part = rows !== null && rows < total ? { rows, total } : undefined;
    outcome.fitness = isMeasuring ? "measuring" : fitness;
    outcome.unreported = unreportedFailures(jobs, job);
    if (started) await this.#follow(outcome, state, job);
  }

  /** @type {(outcome: Outcome, state: import("./state.js").State, job: Job | undefined) => Promise<void>} */
  async #follow(outcome, state, job) {
    const wasRunning = outcome.phase === "running";
    Object.assign(outcome, { job: job ?? outcome.job }, standingOf(state, job));
    this.#showOverride();
    if (outcome.phase === "deleted") clearRemarks();
    if (!wasRunning || outcome.phase === "running") return;
    if (outcome.phase === "stopped") this.#report.open(job?.version, { isFolded: true });
    if (outcome.phase === "stopped" || outcome.phase === "done") byId("headline").focus();
    if (job && outcome.phase === "done") await this.#save(outcome, job);
  }

  /** @type {(outcome: Outcome, version: string, request: Request | null) => Promise<void>} */
  async #queue(outcome, version, request) {
    const { api, path } = this.#page;
    const job = request && (await api.post(`${path}/versions/${version}/exports`, request));
    /** @type {{jobs: Job[]}} */
    const { jobs } = await api.get(`${path}/version-jobs`);
    const reports = jobs.filter((each) => each.version === version && each.kind === "measure");
    if (!reports.some((report) => isActive(report) || report.verdict)) await api.post(`${path}/versions/${version}/report`);
    Object.assign(outcome, { version, job, phase: job ? "running" : "done", remark: t("download.checking") });
    this.#queuedAt = performance.now();
  }

  /** @type {(outcome: Outcome, changes: Request, version?: string | null) => Promise<void>} */
  async #repeat(outcome, changes, version = outcome.version) {
    await this.#queue(outcome, /** @type {string} */ (version), { ...requestOf(outcome), ...changes });
    clearRemarks();
    await this.#reload();
  }

  /** @type {(outcome: Outcome, job: Job) => Promise<void>} */
  async #save(outcome, job) {
    const { api, path } = this.#page;
    saveFile(archiveURL(this.#page, job));
    this.#report.close();
    const manifest = await api.get(`${path}/versions/${job.version}/exports/${job.export_name}`);
    const sizes = manifest.splits.map((/** @type {{name: string, rows: number}} */ { name, rows }) => [name, rows]);
    byId("contents").textContent = `${describeSplits(Object.fromEntries(sizes))} ${t("download.contents")}`;
    byId("warnings").replaceChildren(...exportWarnings(manifest));
    if (manifest.too_long < manifest.rows) {
      const omit = () => this.#repeat(outcome, { omit_too_long: true });
      byId("warnings").append(element("p", {}, busyButton("button", t("download.omit-too-long"), omit)));
    }
  }

  /** Says what stopped the export if the report does not, and offers to write the export all the same. */
  #showOverride() {
    const { outcome } = this;
    const job = outcome?.phase === "stopped" ? outcome.job : null;
    const unreported = job && outcome ? outcome.unreported : [];
    renderIfChanged(byId("unreported"), unreported, () => job && unreported.length > 0 && unreportedNotice(job, unreported));
    renderIfChanged(byId("override"), job?.id ?? null, () => outcome && job && folded(
      t("export.anyway"),
      gateFindings(job.gate),
      reasonForm(`reason-${job.id}`, (/** @type {string} */ reason) => this.#repeat(outcome, { reason })),
    ));
  }
}

/** @type {(job: Job, failures: Outcome["unreported"]) => HTMLElement} */
function unreportedNotice({ gate }, failures) {
  const ids = failures.flatMap(({ examples }) => examples);
  return noticeBox("bad", null, [
    gateFindings({ ...gate, failures }),
    ids.length > 0 && element("p", {}, t("export.unreported.rows", { ids: formatList(ids) })),
    element("p", {}, t("export.unreported.remedy")),
  ]);
}

/** Removes what the page says about the files of the last export. */
function clearRemarks() {
  for (const id of ["warnings", "contents", "split-notes"]) byId(id).replaceChildren();
}

/** @type {(outcome: Outcome) => Request} that of its latest job, which may have more than the user chose at first */
function requestOf({ job }) {
  return { format: job?.format, ...job?.options };
}

/** @type {(state: import("./state.js").State, job: Job | undefined) => Pick<Outcome, "phase" | "remark">} */
function standingOf(state, job) {
  if (!job || (job.state === "done" && !hasFiles(state, job))) return { phase: "deleted", remark: t("download.deleted") };
  if (job.state === "done") return { phase: "done", remark: "" };
  if (isStopped(job)) return { phase: "stopped", remark: "" };
  if (!isActive(job)) return { phase: "failed", remark: job.failure ?? t(`job-state.${job.state}`) };
  if (job.state === "queued") return { phase: "running", remark: waitingState(/** @type {any} */ (job)) };
  const share = formatPercent(job.progress);
  return { phase: "running", remark: job.stage === "writing" ? t("download.writing", { share }) : t("download.checking") };
}
