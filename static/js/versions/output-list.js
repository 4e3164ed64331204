import { element, flexRow, renderIfChanged } from "../dom.js";
import { mayExport } from "../export/state.js";
import { t } from "../i18n/messages.js";
import { rowAction } from "../ui/row-action.js";
import { reportURL } from "./addresses.js";
import { ExportEntry } from "./export-entry.js";
import { checkVerdict, failureMessage, isActive, jobState, verdictOfReport, verdictOfVersion } from "./verdict.js";

/** A version's report and exports. */
export class OutputList {
  element = element("ul", { class: "outputs" });
  #page;
  #path;
  #reportURL;
  #onChange;
  /** The `ExportEntry` for each export name. Jobs that repeat an export share its name. */
  #exports = new Map();
  #reportStatus = element("span", { role: "status" });
  #reportResult = element("div");
  #reportButton = rowAction("", null, () => this.#measure());

  /** @param {() => Promise<unknown>} onChange refreshes the list after a job is queued */
  constructor(page, name, onChange) {
    const { path, project } = page;
    this.#page = page;
    this.#path = `${path}/versions/${name}`;
    this.#reportURL = reportURL(project, name);
    this.#onChange = onChange;
    this.#reportButton.className = "button small push";
    const title = element("strong", {}, t("report.name"));
    const heading = flexRow(title, this.#reportStatus);
    if (mayExport(this.#page)) heading.append(this.#reportButton);
    this.element.append(element("li", { class: "stack tight" }, heading, this.#reportResult));
  }

  /**
   * @param {object} version
   * @param {object[]} jobs the version's jobs, newest first
   * @param {object} choices the project's export options
   */
  show(version, jobs, choices) {
    this.#showReport(jobs.find((job) => job.kind === "measure"), version);
    for (const job of jobs.toReversed()) {
      if (job.kind === "export" && !this.#exports.has(job.export_name)) this.#addExport(job, choices);
    }
    for (const [name, entry] of this.#exports) {
      const own = jobs.filter((job) => job.export_name === name);
      if (own.length > 0) entry.show(own, verdictOfVersion(jobs, version));
      else this.#removeExport(name);
    }
  }

  async #measure() {
    await this.#page.api.post(`${this.#path}/report`);
    await this.#onChange();
  }

  #addExport(job, { formats }) {
    const title = formats.find((format) => format.name === job.format)?.title ?? job.format;
    const onExport = mayExport(this.#page) ? (request) => this.#export(request) : null;
    const entry = new ExportEntry(this.#page, this.#path, title, this.#reportURL, onExport);
    this.#exports.set(job.export_name, entry);
    this.element.append(entry.element);
  }

  #removeExport(name) {
    this.#exports.get(name).element.remove();
    this.#exports.delete(name);
  }

  async #export(request) {
    const job = await this.#page.api.post(`${this.#path}/exports`, request);
    await this.#onChange();
    this.#exports.get(job.export_name)?.element.focus();
  }

  #showReport(job, version) {
    this.#reportButton.textContent = t(job && !isActive(job) ? "report.regenerate" : "report.generate");
    const isDone = job?.state === "done";
    renderIfChanged(this.#reportStatus, [job?.state, job?.place, job?.waits_for_worker, job?.verdict], () => {
      if (!job) return [];
      return isDone ? checkVerdict(job.verdict ? verdictOfReport(job, version) : "outdated") : jobState(job);
    });
    renderIfChanged(this.#reportResult, [job?.id, job?.state], () => {
      if (!job || isActive(job)) return element("p", { class: "muted" }, t("report.contents"));
      return isDone ? reportLinks(job, this.#reportURL) : failureMessage(job.failure);
    });
  }
}

function reportLinks({ result }, href) {
  const link = (attributes, text) => element("a", attributes, text);
  return element(
    "p",
    { class: "row" },
    link({ href }, t("report.open")),
    link({ href: result, target: "_blank" }, t("report.standalone")),
    link({ href: result.replace(/\.html$/, ".json"), download: true }, t("report.json")),
  );
}
