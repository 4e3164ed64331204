import { badge, element, renderIfChanged } from "../dom.js";
import { ExportEntry, failureMessage } from "./export-entry.js";
import { ExportForm } from "./export-form.js";
import { verdictBadge, verdictOfVersion } from "./verdict.js";

/** A version's report and exports, and the form that starts an export. */
export class OutputList {
  element;
  /** The version's verdict, to be placed beside its name. */
  verdict = element("span", { class: "version-verdict" });
  #api;
  #path;
  #mayGenerate;
  #onChange;
  #list = element("ul", { class: "products" });
  #form = element("div");
  /** The `ExportEntry` for each export name. Jobs that repeat an export share its name. */
  #exports = new Map();
  #reportStatus = element("span", { role: "status" });
  #reportResult = element("div");
  #reportButton = element("button", { class: "button small", type: "button", "aria-label": "Generate Report" });

  /**
   * @param {boolean} mayGenerate whether the user may start reports and exports
   * @param {() => Promise<unknown>} onChange called after a job is queued, to refresh the list
   */
  constructor(api, path, mayGenerate, onChange) {
    this.#mayGenerate = mayGenerate;
    this.#api = api;
    this.#path = path;
    this.#onChange = onChange;
    this.#list.append(this.#reportEntry());
    this.element = element("div", { class: "stack" }, this.#list, mayGenerate && this.#form);
  }

  /**
   * @param {object[]} jobs the version's jobs, newest first
   * @param {object} choices the project's export options
   * @returns {boolean} whether any job is queued or running
   */
  show(jobs, choices) {
    const verdict = verdictOfVersion(jobs);
    renderIfChanged(this.verdict, verdict, verdictBadge);
    renderIfChanged(this.#form, choices, () => new ExportForm(choices, (request) => this.#export(request)).element);
    this.#showReport(jobs.find((job) => job.kind === "measure"));
    for (const job of jobs.toReversed()) {
      if (job.kind === "export" && !this.#exports.has(job.export_name)) this.#addExport(job, choices);
    }
    for (const [name, entry] of this.#exports) {
      const own = jobs.filter((job) => job.export_name === name);
      // A response that arrives late may not have the newest export yet.
      if (own.length > 0) entry.show(own, verdict);
    }
    return jobs.some(isActive);
  }

  #addExport(job, { formats }) {
    const title = formats.find((format) => format.name === job.format)?.title ?? job.format;
    const onExport = this.#mayGenerate ? (request) => this.#export(request) : null;
    const entry = new ExportEntry(this.#api, this.#path, title, onExport);
    this.#exports.set(job.export_name, entry);
    this.#list.append(entry.element);
  }

  async #export(request) {
    const job = await this.#api.post(`${this.#path}/exports`, request);
    await this.#onChange();
    this.#exports.get(job.export_name)?.element.focus();
  }

  #reportEntry() {
    this.#reportButton.addEventListener("click", () => this.#measure());
    const description = element("span", { class: "muted" }, "statistics, duplicates, leakage, agreement");
    return element(
      "li",
      {},
      element(
        "div",
        { class: "row apart" },
        element("p", {}, element("strong", {}, "Report"), " ", description),
        element("div", { class: "row" }, this.#reportStatus, this.#mayGenerate && this.#reportButton),
      ),
      this.#reportResult,
    );
  }

  async #measure() {
    try {
      await this.#api.post(`${this.#path}/report`);
      await this.#onChange();
    } catch (error) {
      this.#reportResult.replaceChildren(failureMessage(error.message));
    }
  }

  #showReport(job) {
    this.#reportButton.textContent = job && !isActive(job) ? "Regenerate" : "Generate";
    if (!job) return;
    const isDone = job.state === "done";
    renderIfChanged(this.#reportStatus, [job.state, job.verdict], () =>
      isDone ? verdictBadge(job.verdict ?? "out of date") : badge(job.state),
    );
    renderIfChanged(this.#reportResult, [job.id, job.state], () => {
      if (isActive(job)) return [];
      return isDone ? reportLinks(job) : failureMessage(job.failure ?? "The job failed.");
    });
  }
}

function isActive(job) {
  return job.state === "queued" || job.state === "running";
}

function reportLinks(job) {
  const report = { href: job.result, target: "_blank", rel: "noopener" };
  const data = { href: job.result.replace(/\.html$/, ".json"), download: "" };
  return element("p", { class: "row" }, element("a", report, "Open the report"), element("a", data, "As JSON"));
}
