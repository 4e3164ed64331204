import { element, flexRow, renderIfChanged } from "../dom.js";
import { describeOptions } from "../export/format-options.js";
import { formatBytes } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { exportWarnings } from "./export-warnings.js";
import { failureMessage, gateFindings, gateVerdict, isActive, isStopped, jobState } from "./verdict.js";

/** One export of a version: its verdict, its findings and its files. */
export class ExportEntry {
  element;
  #page;
  #path;
  #reportURL;
  #onExport;
  #options = element("span", { class: "muted" });
  #status = element("span", { role: "status" });
  #result = element("div", { class: "stack tight" });

  /**
   * @param {{api: any, project: any}} page
   * @param {((request: object) => Promise<void>) | null} onExport null if the user may not start exports
   */
  constructor(page, path, title, reportURL, onExport) {
    this.#page = page;
    this.#path = path;
    this.#reportURL = reportURL;
    this.#onExport = onExport;
    this.element = element(
      "li",
      { class: "stack tight", tabindex: -1, "aria-label": t("export.named", { format: title }) },
      flexRow(element("strong", {}, title), this.#status, this.#options),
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
    this.#options.textContent = describeOptions(latest.options ?? {}, this.#page.project);
    const status = [latest.state, latest.place, latest.waits_for_worker, latest.gate, versionVerdict];
    renderIfChanged(this.#status, status, () =>
      hasVerdict ? gateVerdict(latest.gate, versionVerdict) : jobState(latest),
    );
    renderIfChanged(this.#result, [latest.id, latest.state, latest.verdict, done?.verdict], () => {
      if (isActive(latest)) return [];
      return [this.#outcome(latest), done && this.#files(done, latest !== done)].flat().filter(Boolean);
    });
  }

  #outcome(job) {
    if (job.state === "done") return job.gate && gateFindings(job.gate, this.#reportURL);
    if (!isStopped(job)) return failureMessage(job.failure);
    const exportAnyway = (reason) => this.#onExport({ format: job.format, ...job.options, reason });
    return [
      failureMessage(t("gate.explanation")),
      gateFindings(job.gate, this.#reportURL),
      this.#onExport && reasonForm(`reason-${job.id}`, exportAnyway),
    ];
  }

  /** Returns an element that fills with links to the files once the export's manifest has loaded. */
  #files(job, isEarlier) {
    const content = (manifest) => [
      isEarlier && element("p", { class: "muted" }, t("export.earlier")),
      job.gate?.reason && element("p", {}, t("export.anyway-because", { reason: job.gate.reason })),
      ...exportWarnings(manifest),
      fileList(manifest, job.result),
    ];
    const container = element("div", { class: "stack tight" });
    this.#page.api.get(`${this.#path}/exports/${job.export_name}`).then(
      (manifest) => container.append(...content(manifest).filter(Boolean)),
      (error) => container.append(failureMessage(error.status === 404 ? t("export.deleted") : error.message)),
    );
    return container;
  }
}

/** A form that asks why a stopped export should be written anyway. `name` identifies its draft. */
export function reasonForm(name, onSubmit) {
  const hint = element("p", { class: "hint" }, t("export.reason-hint"));
  const reason = element("input", { name: "reason", required: true, maxlength: 1000, dir: "auto" });
  const options = { action: t("export.anyway"), draftName: name, submit: () => onSubmit(reason.value) };
  return buildForm([field(t("export.reason"), reason, hint)], options).element;
}

/** An export may have thousands of recordings, so the list is built when it is opened. */
function fileList({ shards, files, rows }, folder) {
  const link = (path, note) => {
    const href = folder + path.split("/").map(encodeURIComponent).join("/");
    return element("li", {}, element("a", { href, download: true, dir: "ltr" }, path), " ", note);
  };
  const list = element("ul", { class: "files" });
  const fill = () =>
    renderIfChanged(list, folder, () => [
      ...shards.map(({ path, rows: count, bytes }) =>
        link(path, t("export.shard", { count, size: formatBytes(bytes) })),
      ),
      ...files.map(({ path, bytes }) => link(path, formatBytes(bytes))),
      link("manifest.json", t("export.manifest")),
    ]);
  const summary = element("summary", {}, t("export.files", { count: rows }));
  return element("details", { on: { toggle: fill } }, summary, list);
}
