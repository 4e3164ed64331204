// What would move the project on, the most urgent first.

import { totalOf } from "../charts/progress-bar.js";
import { element } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { gradesChats } from "../model/judge/subject.js";
import { mayUseWhisper } from "../model/protocols.js";
import { ALONE, quorumButton } from "../projects/quorums.js";
import { line } from "../ui/section.js";

/** The server examines this many waiting tasks, so more may be stuck. */
const MAX_STUCK_TASKS = 500;

const TO_CONTESTED = { page: "review", query: { show: "contested" } };
const TO_FLAGS = { page: "review", query: { show: "flags" } };
const TO_JUDGE = { page: "model", action: "judge-result" };

/**
 * @typedef {object} Step
 * @property {string} name selects its messages
 * @property {string} page where to take the step
 * @property {string} [action] selects the text of its link, if the page's usual one does not fit
 * @property {object} [query] for its address
 * @property {object} [values] for the messages
 */

/** @returns {Step[]} */
export function nextSteps(project, state) {
  const first = nextStep(project, state);
  const { tasks } = state.timeline;
  const mayExport = project.permissions.includes("curate");
  const others = [
    tasks.contested > 0 && { name: "settle", ...TO_CONTESTED, values: { count: tasks.contested } },
    state.flags > 0 && first.name !== "withheld" && { name: "flags", ...TO_FLAGS, values: { count: state.flags } },
    state.judge && first.name !== "judged" && { name: "judge-result", ...TO_JUDGE },
    tasks.settled > 0 && mayExport && { name: "download", page: "export" },
    !state.judge && modelStep(project, state),
  ];
  return [first, ...others.filter((step) => step && step.name !== first.name && mayOpen(project, step.page))].slice(0, 3);
}

function modelStep(project, { timeline: { tasks, model_labels: modelLabels }, model }) {
  // A judge needs no labels to start from.
  if (gradesChats(project)) return tasks.open > 0 && { name: "judge", page: "model" };
  if (!mayUseWhisper(project)) {
    return tasks.open > 0 && tasks.settled > 0 && modelLabels === 0 && { name: "model", page: "model" };
  }
  // Speech recognition needs no labels to start from.
  if (model === null && (tasks.open > 0 || tasks.settled === 0)) return { name: "whisper", page: "speech" };
  return tasks.settled > 0 && { name: "own-model", page: "speech" };
}

function nextStep(project, { timeline, versions, allocations, sources, judge }) {
  const { tasks } = timeline;
  if (totalOf(tasks) === 0) return firstStep(sources);
  if (timeline.withheld_tasks > 0) {
    return { name: "withheld", ...TO_FLAGS, values: { count: timeline.withheld_tasks } };
  }
  if (judge?.hasGradedRest) return { name: "judged", ...TO_JUDGE };
  const obstacle = tasks.open > 0 ? lackOfPeople(project, timeline, allocations) : null;
  if (obstacle) return obstacle;
  if (tasks.contested > 0) return { name: "settle", ...TO_CONTESTED, values: { count: tasks.contested } };
  if (judge?.awaited > 0) return { name: "sample", page: "annotate", values: { count: judge.awaited } };
  if (tasks.open > 0) {
    return { name: isAlone(project, timeline) ? "label" : "answer", page: "annotate", values: { count: tasks.open } };
  }
  if (tasks.settled === 0) return { name: "upload", page: "sources" };
  if (project.permissions.includes("curate")) return { name: "download", page: "export" };
  const latest = versions.at(-1);
  return latest !== undefined && latest.examples - latest.erased >= tasks.settled
    ? { name: "export", page: "export", values: { version: latest.name } }
    : { name: "freeze", page: "export" };
}

/** Whether one answer settles a task, and nobody but the user may be there to give it. */
function isAlone(project, { workers }) {
  return project.policy === ALONE && workers <= 1 && mayOpen(project, "annotate");
}

function firstStep(sources) {
  const has = (wanted) => sources.some(({ state }) => state === wanted);
  if (has("queued") || has("chunking")) return { name: "cutting", page: "sources" };
  return { name: has("failed") ? "failed" : "upload", page: "sources" };
}

function lackOfPeople(project, { workers, stuck_tasks: stuck }, allocations) {
  const needed = Number(project.policy.split("/")[0]);
  if (workers === 0 && !isAlone(project, { workers })) return { name: "invite", page: "people" };
  const blocked = allocations.find(({ state, tasks }) => state === "blocked" && tasks.open > 0);
  if (blocked) {
    return { name: "skill", page: "allocations", values: { count: blocked.tasks.open, skill: blocked.skill } };
  }
  if (workers === 0) return null;
  if (workers < needed) return { name: "too-few", page: "people", values: { count: needed - workers, needed } };
  if (stuck === 0) return null;
  if (isAlone(project, { workers })) {
    return { name: "passed-over", page: "tasks", query: { state: "open" }, values: { count: stuck } };
  }
  return { name: stuck < MAX_STUCK_TASKS ? "stuck" : "many-stuck", page: "people", values: { count: stuck } };
}

/** @param {Step} step */
export function renderNextStep({ api, project, may }, { name, page, query, values, action = page === "review" ? query.show : page }) {
  const kind = name === "many-stuck" ? "stuck" : name;
  const link = { class: "button small", href: pageURL(project, page, query) };
  const text = t(name === "label" ? "start.label" : `progress.next.action.${action}`);
  const mayWorkAlone = ["invite", "too-few"].includes(name) && project.policy !== ALONE && may("curate");
  return line(t(`progress.next.${name}.title`, values), t(`progress.next.${kind}.text`, values), [
    mayOpen(project, page) && element("a", link, text),
    mayWorkAlone && quorumButton(api, project, ALONE, t("quorum.alone")),
  ]);
}
