import { inLocalDays } from "../charts/days.js";
import { totalOf } from "../charts/progress-bar.js";
import { byId, renderIfChanged } from "../dom.js";
import { mayOpen } from "../frame/project-nav.js";
import { languageWarnings } from "../speech/language-warning.js";
import { showSection } from "../ui/section.js";
import { judgeProgress } from "./judge-progress.js";
import { nextSteps, renderNextStep } from "./next-step.js";
import { summary } from "./summary.js";
import { hasChart, timelineSection } from "./timeline-section.js";

/** Shows the headline, the next steps and the chart. Returns whether files are being cut. */
export async function showOverview(page) {
  const { api, path, project, may } = page;
  const [{ now, ...timeline }, { versions }, { allocations }, { flags }, speech] = await Promise.all([
    inLocalDays((query) => api.get(`${path}/timeline${query}`)),
    api.get(`${path}/versions`),
    may("people") ? api.get(`${path}/allocations`) : { allocations: [] },
    api.get(`${path}/counts`),
    mayOpen(project, "speech") ? api.get(`${path}/model`) : { model: null, language_mismatches: [] },
  ]);
  // The list of files can be long, and it only matters until the first of them has become tasks.
  const { sources } = totalOf(timeline.tasks) === 0 ? await api.get(`${path}/sources`) : { sources: [] };
  const judge = await judgeProgress(page, timeline.tasks);
  const steps = nextSteps(project, { timeline, versions, allocations, sources, flags, model: speech.model, judge });
  renderIfChanged(byId("language-warnings"), speech.language_mismatches, (mismatches) =>
    languageWarnings(page, mismatches, () => showOverview(page)));
  showSection("summary", [timeline, judge], () => summary(project, timeline, judge));
  showSection("next-step", steps, () => steps.map((step) => renderNextStep(page, step)));
  // No step of the chart is shorter than a minute, so the seconds need not redraw it.
  const minute = new Date(new Date(now).setSeconds(0, 0)).toJSON();
  showSection("timeline", hasChart(timeline) ? { ...timeline, now: minute, judge } : null, timelineSection);
  byId("parts").hidden = false;
  return steps[0].name === "cutting";
}
