import { inLocalDays } from "../charts/days.js";
import { totalOf } from "../charts/progress-bar.js";
import { byId } from "../dom.js";
import { nextStep, renderNextStep } from "./next-step.js";
import { showSection } from "./section.js";
import { summary } from "./summary.js";
import { timelineSection } from "./timeline-section.js";
import { latestVersions, versionsSection } from "./versions-section.js";

/** The headline, the next step, the chart and the latest versions. */
export class OverviewView {
  #page;

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
  }

  /** Returns whether files are being cut or versions are being measured or exported. */
  async load() {
    const { api, path, project, may } = this.#page;
    const [timeline, { versions }, { jobs }, { allocations }] = await Promise.all([
      inLocalDays((query) => api.get(`${path}/timeline${query}`)),
      api.get(`${path}/versions`),
      api.get(`${path}/version-jobs`),
      may("people") ? api.get(`${path}/allocations`) : { allocations: [] },
    ]);
    // The list of files can be long, and it only matters until the first of them has become tasks.
    const { sources } = totalOf(timeline.tasks) === 0 ? await api.get(`${path}/sources`) : { sources: [] };
    const step = nextStep(project, { timeline, versions, allocations, sources });

    showSection("summary", timeline, () => summary(project, timeline));
    showSection("next-step", step, () => renderNextStep(this.#page, step));
    showSection("timeline", timeline.days.length > 0 ? timeline : null, timelineSection);
    showSection("versions", latestVersions(versions, jobs), (rows) => versionsSection(project, rows));
    byId("parts").hidden = false;
    return step.name === "cutting" || jobs.some((job) => ["queued", "running"].includes(job.state));
  }
}
