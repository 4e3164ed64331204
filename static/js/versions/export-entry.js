import { badge, element, renderIfChanged } from "../dom.js";
import { formatBytes, formatPlural } from "../i18n/format.js";
import { reasonForm } from "./export-form.js";
import { gateBadge, gateFindings } from "./verdict.js";

const MAX_EXPANDED_FILES = 12;

/** One export of a version: its verdict, its findings and its files. */
export class ExportEntry {
  element;
  #api;
  #path;
  #onExport;
  #options = element("span", { class: "muted" });
  #status = element("span", { role: "status" });
  #result = element("div", { class: "stack tight" });

  /** @param {((request: object) => Promise<void>) | null} onExport null if the user may not start exports */
  constructor(api, path, title, onExport) {
    this.#api = api;
    this.#path = path;
    this.#onExport = onExport;
    const heading = element("p", {}, element("strong", {}, title), " ", this.#options);
    this.element = element(
      "li",
      { tabindex: -1, "aria-label": `${title} export` },
      element("div", { class: "row apart" }, heading, this.#status),
      this.#result,
    );
  }

  /**
   * Shows the outcome of the latest job, and the files of the latest one that succeeded.
   *
   * @param {object[]} jobs the export's jobs, newest first
   */
  show(jobs, versionVerdict) {
    const [latest] = jobs;
    const done = jobs.find((job) => job.state === "done");
    const hasVerdict = latest === done || isStopped(latest);
    this.#options.textContent = describeOptions(latest.options ?? {});
    renderIfChanged(this.#status, [latest.state, latest.gate, versionVerdict], () =>
      hasVerdict ? gateBadge(latest.gate, versionVerdict) : badge(latest.state),
    );
    renderIfChanged(this.#result, [latest.id, latest.state, latest.verdict, done?.verdict], () => {
      if (latest.state === "queued" || latest.state === "running") return [];
      return [this.#outcome(latest), done && this.#download(done, latest !== done)].flat().filter(Boolean);
    });
  }

  #outcome(job) {
    if (job.state === "done") return job.gate && gateFindings(job.gate);
    if (!isStopped(job)) return failureMessage(job.failure ?? "The job failed.");
    return [
      failureMessage("The quality gate stopped this export. Fix the data and freeze a new version."),
      gateFindings(job.gate),
      this.#onExport && reasonForm((reason) => this.#onExport({ format: job.format, ...job.options, reason })),
    ];
  }

  /** Returns an element that fills with download links once the export's manifest has loaded. */
  #download(job, isEarlier) {
    const archive = { class: "button small", href: this.#api.url(`${this.#path}/archives/${job.export_name}`) };
    const content = (manifest) => [
      isEarlier && element("p", { class: "small muted" }, "An earlier export is still available."),
      job.gate?.reason && element("p", { class: "small" }, "Exported anyway: ", element("bdi", {}, job.gate.reason)),
      element("p", {}, element("a", { ...archive, download: "" }, "Download ZIP")),
      fileList(manifest, job.result),
    ];
    const container = element("div", { class: "stack tight" });
    this.#api.get(`${this.#path}/exports/${job.export_name}`).then(
      (manifest) => container.append(...content(manifest).filter(Boolean)),
      (error) => container.append(failureMessage(error.status === 404 ? "This export was deleted." : error.message)),
    );
    return container;
  }
}

export function failureMessage(text) {
  return element("p", { class: "failure small", role: "alert" }, text);
}

/** Whether the quality gate (the data checks before an export) failed the job, with no `reason` to override it. */
function isStopped(job) {
  return job.state === "failed" && job.gate?.verdict === "fail" && !job.gate.reason;
}

/** The options in one line, without `format` and `reason`, which are shown elsewhere. */
function describeOptions(options) {
  return Object.entries(options)
    .filter(([name]) => name !== "format" && name !== "reason")
    .map(([name, value]) => `${name.replace("_", " ")}: ${[value].flat().join(", ")}`)
    .join(" · ");
}

function fileList(manifest, folder) {
  const url = (path) => folder + path.split("/").map(encodeURIComponent).join("/");
  const link = (path, note) =>
    element("li", {}, element("a", { href: url(path), download: "" }, path), ` ${note}`);
  const shards = manifest.shards.map((shard) =>
    link(shard.path, `${formatPlural(shard.rows, "row", "rows")}, ${formatBytes(shard.bytes)}`),
  );
  const files = manifest.files.map((file) => link(file.path, formatBytes(file.bytes)));
  const rows = formatPlural(manifest.rows, "row", "rows");
  const count = formatPlural(manifest.shards.length, "shard", "shards");
  return element(
    "details",
    { open: shards.length + files.length <= MAX_EXPANDED_FILES },
    element("summary", {}, `${rows} in ${count}, ${formatBytes(manifest.bytes)}`),
    element("ul", { class: "files" }, shards, files, link("manifest.json", "every file with its SHA-256")),
  );
}
