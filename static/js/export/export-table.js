import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { formatBytes, formatCount, formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { icon } from "../player/icons.js";
import { menu } from "../ui/menu.js";
import { actionsHeader } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { archiveURL, reportURL } from "../versions/addresses.js";
import { deleteExportButton } from "../versions/delete-export.js";
import { openLineageDialog } from "../versions/lineage-dialog.js";
import { exportVerdict, gateVerdict, isStopped, jobState, verdictOfExport, verdictOfVersion } from "../versions/verdict.js";
import { VersionDialog } from "../versions/version-dialog.js";
import { describeConditions } from "./conditions.js";
import { describeOptions } from "./format-options.js";
import { OPENAI_CALLS, purposeOf, purposeTitle } from "./purposes.js";
import { bytesOf, hasFiles, jobsOf, mayExport, rowsWritten } from "./state.js";

/**
 * @typedef {import("./state.js").State} State
 * @typedef {import("./state.js").Job} Job
 *
 * @typedef {object} Entry an export, or a version that has none
 * @property {import("./state.js").Version} version
 * @property {string} fitness the version's verdict; its row is drawn again when that changes
 * @property {Job} [latest] the export's latest job
 * @property {Job} [done] its latest job that succeeded
 */

const FIRST_ENTRIES = 10;

/** "Earlier exports": a row for each export, and for each version without one. */
export class ExportTable {
  #page;
  #reload;
  #exportAgain;
  #limit = FIRST_ENTRIES;
  /** @type {State | null} */
  #state = null;
  /** @type {VersionDialog | null} */
  #dialog = null;

  /**
   * @param {import("./state.js").ProjectPage} page
   * @param {() => Promise<void>} reload
   * @param {(version: string) => void} exportAgain
   */
  constructor(page, reload, exportAgain) {
    this.#page = page;
    this.#reload = reload;
    this.#exportAgain = exportAgain;
    byId("trace").addEventListener("click", () => openLineageDialog(page));
    byId("more-exports").addEventListener("click", () => {
      this.#limit = Infinity;
      byId("exports-title").focus({ preventScroll: true });
      reload();
    });
  }

  /** @param {State} state */
  async show(state) {
    const isFirst = this.#state === null;
    this.#state = state;
    const linked = isFirst && state.versions.find(({ name }) => location.hash === `#${name}`);
    if (linked) this.#openDialog(linked.name);
    this.#dialog?.show(state);

    const all = entriesOf(state);
    const entries = all.slice(0, this.#limit);
    const written = await Promise.all(entries.map(({ done }) => rowsWritten(this.#page, state, done)));
    if (state !== this.#state) return;
    // A model can be traced through the snapshot of its training.
    byId("exports").hidden = all.length + state.snapshots.length === 0;
    byId("more-exports").hidden = entries.length === all.length;
    byId("exports-size").textContent = this.#caption(state);
    const headers = ["version", "made", "purpose", "rows", "report", "size"].map((name) => t(`exports.column.${name}`));
    const rows = () => entries.map((entry, index) => this.#row(state, entry, written[index]));
    renderIfChanged(byId("export-table"), [entries.map(appearance), written, state.stored], () =>
      entries.length > 0 && table(t("exports.title"), [...headers, actionsHeader()], rows(), [3, 5, 6]));
  }

  /** @param {State} state */
  #caption({ stored }) {
    const total = stored.reduce((sum, { bytes }) => sum + (bytes ?? 0), 0);
    const isMeasured = stored.length > 0 && stored.every(({ bytes }) => bytes !== null);
    const size = isMeasured && t("exports.size", { size: formatBytes(total) });
    // Whoever may export reads the warning on the card.
    const remark = mayExport(this.#page)
      ? stored.length > 0 && t("exports.deleting")
      : this.#page.may("label") && t("versions.blindness");
    return [size, remark].filter(Boolean).join(" ");
  }

  /** @type {(state: State, entry: Entry, written: number | null | undefined) => any[]} */
  #row(state, { version, latest, done }, written) {
    const { project } = this.#page;
    const { name } = version;
    const fitness = verdictOfExport(jobsOf(state, name), version, done, written ?? null);
    const time = (done ?? latest ?? version).created_at;
    const marks = [version.filter && t("versions.filtered"), version.judge && t("export.with-judge"), ...version.tags].filter(Boolean);
    const bytes = done && bytesOf(state, done);
    const [title, options] = latest ? describeExport(project, state.options, latest) : ["", ""];
    const label = latest ? t("jobs.export", { version: name, format: title }) : t("versions.named", { name });
    const fileActions = done && hasFiles(state, done) && this.#fileActions(done, title, label);
    return [
      [element("b", {}, name), marks.map((/** @type {string} */ mark) => [" ", element("span", { class: "badge" }, mark)])],
      element("time", { class: "muted nowrap", datetime: time }, formatDate(time)),
      latest ? [title, options !== "" && element("span", { class: "muted" }, ` · ${options}`)] : muted(t("exports.none")),
      formatCount(written ?? version.examples - version.erased),
      reportCell(reportURL(project, name), fitness, latest),
      bytes ? formatBytes(bytes) : "",
      element("div", { class: "export-actions" }, fileActions, this.#menu(name, label)),
    ];
  }

  /** @type {(job: Job, format: string, label: string) => unknown[]} */
  #fileActions(job, format, label) {
    const link = { class: "button small quiet", href: archiveURL(this.#page, job), download: true };
    const onDelete = () => this.#reload().then(() => byId("exports-title").focus());
    return [
      element("a", { ...link, "aria-label": `${t("exports.download")}: ${label}` }, t("exports.download")),
      deleteExportButton(this.#page, { version: job.version, name: job.export_name, format }, onDelete),
    ];
  }

  /** @type {(name: string, label: string) => HTMLElement} */
  #menu(name, label) {
    /** @type {(text: string, part?: "diff" | "tags") => HTMLElement} */
    const opens = (text, part) => actionButton("", text, () => this.#openDialog(name, part));
    const button = { class: "button icon quiet small", "aria-label": `${t("tasks.more")}: ${label}` };
    const changes = this.#page.may("label") ? `${t("diff.title")} ${t("diff.shows-labels")}` : t("diff.title");
    return menu(button, icon("more"), () => [
      element("a", { href: reportURL(this.#page.project, name) }, t("report.name")),
      opens(t("exports.details")),
      Number(this.#state?.versions.length) > 1 && opens(changes, "diff"),
      mayExport(this.#page) && opens(t("tags.title"), "tags"),
      mayExport(this.#page) && actionButton("", t("exports.again", { name }), () => this.#exportAgain(name)),
    ]);
  }

  /**
   * @param {string} name
   * @param {"diff" | "tags"} [part]
   */
  #openDialog(name, part) {
    this.#dialog = new VersionDialog(this.#page, name, this.#reload);
    this.#dialog.show(/** @type {State} */ (this.#state));
    if (part) this.#dialog.unfold(part);
  }
}

/** @type {(state: State) => Entry[]} the newest first */
function entriesOf(state) {
  return [...state.versions].reverse().flatMap((version) => {
    const jobs = jobsOf(state, version.name);
    const fitness = verdictOfVersion(jobs, version);
    const names = new Set(jobs.filter(({ kind }) => kind === "export").map((job) => job.export_name));
    const entries = [...names].map((name) => {
      const own = jobs.filter((job) => job.export_name === name);
      return { version, fitness, latest: own[0], done: own.find((job) => job.state === "done") };
    });
    return entries.length > 0 ? entries : [/** @type {Entry} */ ({ version, fitness })];
  });
}

/** @param {Entry} entry leaves out a job's progress, which would rebuild the table and close its menus */
function appearance({ version, fitness, latest, done }) {
  return [version, fitness, latest?.id, latest?.state, latest?.place, latest?.waits_for_worker, done?.id];
}

/** @type {(project: any, options: any, job: Job) => [title: string, options: string]} */
function describeExport(project, options, job) {
  const purpose = purposeOf(project, options, job);
  const keep = job.options?.keep;
  const layout = job.options?.styles?.includes(OPENAI_CALLS) && t("export.style.openai-calls");
  if (purpose) return [purposeTitle(purpose), [keep && describeConditions(project, keep), layout].filter(Boolean).join(" · ")];
  const format = options.formats.find((/** @type {any} */ { name }) => name === job.format);
  return [format?.title ?? job.format, describeOptions(job.options ?? {}, project)];
}

/** @type {(href: string, fitness: string, job?: Job) => unknown} also says if the export has not simply succeeded */
function reportCell(href, fitness, job) {
  if (job && isStopped(job)) return element("a", { href }, gateVerdict(job.gate));
  const link = element("a", { href }, exportVerdict(fitness, job));
  if (job && job.state !== "done") return [link, element("div", {}, jobState(job))];
  return [link, job?.gate?.verdict === "fail" && element("div", {}, gateVerdict(job.gate))];
}

/** @param {string} text */
function muted(text) {
  return element("span", { class: "muted" }, text);
}
