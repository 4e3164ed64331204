import { badge, byId, element, renderIfChanged } from "../dom.js";
import { formatPercent, formatPlural } from "../i18n/format.js";

const NAMES = { chunk: "Chunking", measure: "Report", export: "Export" };

/** The project's running and queued jobs, with cancel buttons. Hidden when there are none. */
export class JobList {
  #api;
  #path;
  #mayCancel;
  #notice;
  #onChange;

  /** @param {() => void} onChange called after a job is cancelled */
  constructor(api, path, mayCancel, notice, onChange) {
    this.#api = api;
    this.#path = path;
    this.#mayCancel = mayCancel;
    this.#notice = notice;
    this.#onChange = onChange;
  }

  /** Reloads the list. Returns whether any job is running or queued. */
  async load() {
    const [running, queued] = await Promise.all(
      ["running", "queued"].map((state) => this.#api.get(`${this.#path}/jobs?state=${state}&limit=1000`)),
    );
    return this.#show(running.jobs.toReversed(), queued.jobs.toReversed());
  }

  #show(running, queued) {
    byId("jobs-card").hidden = running.length + queued.length === 0;
    renderIfChanged(byId("jobs"), running, () => running.map((job) => this.#item(job)));
    renderIfChanged(byId("jobs-waiting"), queued, () => this.#waiting(queued));
    return running.length + queued.length > 0;
  }

  #item(job) {
    const name = describe(job);
    const progress = job.progress > 0 ? { value: job.progress } : {};
    return element(
      "li",
      {},
      element(
        "div",
        { class: "row apart" },
        element("span", {}, badge(job.stage ?? job.state), ` ${name}`, job.attempt > 1 && `, attempt ${job.attempt}`),
        element(
          "span",
          { class: "row" },
          job.progress > 0 && formatPercent(job.progress),
          this.#cancelButton([job], name),
        ),
      ),
      element("progress", { max: 1, ...progress, "aria-label": name }),
    );
  }

  #waiting(jobs) {
    if (jobs.length === 0) return [];
    const summary =
      jobs.length === 1 ? `${describe(jobs[0])} queued` : `${formatPlural(jobs.length, "job", "jobs")} queued`;
    const reason = jobs.find((job) => job.failure)?.failure;
    return element(
      "div",
      { class: "row apart" },
      element("p", { class: "muted small" }, `${summary}.${reason ? ` Retrying after: ${reason}` : ""}`),
      this.#cancelButton(jobs, summary),
    );
  }

  #cancelButton(jobs, name) {
    if (!this.#mayCancel) return null;
    const button = element(
      "button",
      { class: "button small", type: "button", "aria-label": `Cancel: ${name}` },
      "Cancel",
    );
    button.addEventListener("click", () => this.#cancel(jobs, button));
    return button;
  }

  async #cancel(jobs, button) {
    button.disabled = true;
    this.#notice.clear();
    for (const job of jobs) {
      try {
        await this.#api.delete(`${this.#path}/jobs/${job.id}`);
      } catch (error) {
        // A 409 means that the job has already ended.
        if (error.status === 409) continue;
        this.#notice.show("bad", error.message);
        button.disabled = false;
        break;
      }
    }
    this.#onChange();
  }
}

function describe(job) {
  if (job.kind === "chunk") return `${NAMES.chunk} source ${job.source}`;
  return `${NAMES[job.kind]} of ${job.version}${job.format ? ` as ${job.format}` : ""}`;
}
