import { describeQuestions } from "../answers/kinds.js";
import { progressBar, totalOf } from "../charts/progress-bar.js";
import { byId, element, flexRow, whenVisible } from "../dom.js";
import { homeURL, mayOpen, pageURL } from "../frame/project-nav.js";
import { isolate } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { emptyState, verdict } from "../ui/status.js";

/** The server stops counting here. */
const MAX_COUNT = 100;

/** The user's projects, each with what there is for them to do. Those with work come first. */
export class ProjectList {
  #session;
  #list = byId("projects");

  constructor(session) {
    this.#session = session;
  }

  async load() {
    const { api, isAdmin } = this.#session;
    const [{ projects }, pending] = await Promise.all([api.get("/projects"), api.get("/work")]);
    const workByProject = new Map(pending.projects.map((work) => [work.project, work]));
    const rows = projects.map((project) => ({ project, work: workByProject.get(project.id) ?? {} }));
    const busy = rows.filter(({ work }) => hasWork(work));
    const idle = rows.filter(({ work }) => !hasWork(work));
    this.#list.replaceChildren(...[...busy, ...idle].map((row) => this.#row(row, row === busy[0])));
    this.#list.removeAttribute("aria-busy");
    this.#list.hidden = rows.length === 0;
    byId("summary").textContent = summary(rows.length, busy.length);
    const nextStep = isAdmin ? t("projects.empty.admin") : t("projects.empty.member");
    byId("empty").replaceChildren(rows.length === 0 ? emptyState(t("projects.empty.title"), nextStep) : "");
  }

  /** Counting reads an index of all tasks, so it waits until the row is in view. */
  #progress(project) {
    const cell = element("div", { class: "stack tight project-progress" });
    const load = async () => {
      const { tasks } = await this.#session.api.get(`/projects/${project.id}/counts`).catch(() => ({}));
      if (!tasks) return;
      const text = t("projects.progress", { settled: tasks.settled, total: totalOf(tasks) - tasks.discarded });
      cell.append(element("p", { class: "note number" }, text), progressBar(tasks));
    };
    if (mayOpen(project, "progress")) whenVisible(cell, load);
    return cell;
  }

  #row({ project, work }, isFirst) {
    const home = homeURL(project);
    // Admins have the same role in every project.
    const details = [describeQuestions(project), !this.#session.isAdmin && t(`projects.role.${project.role}`)];
    const actions = actionsFor(work).map(({ page, query, label }, index) =>
      element(
        "a",
        {
          class: isFirst && index === 0 ? "button primary" : "button",
          href: pageURL(project, page, query),
          "aria-describedby": `project-${project.id}`,
        },
        label,
      ),
    );
    return element(
      "li",
      {},
      element(
        "div",
        {},
        element("h2", { id: `project-${project.id}` }, element("a", { href: home }, element("bdi", {}, project.name))),
        element("p", { class: "muted note" }, details.filter(Boolean).map(isolate).join(" · ")),
      ),
      this.#progress(project),
      element("div", {}, describe(work)),
      flexRow(actions),
    );
  }
}

function hasWork(work) {
  return actionsFor(work).length > 0;
}

function summary(projectCount, busyCount) {
  if (projectCount === 0) return "";
  return busyCount === 0 ? t("projects.summary.none") : t("projects.summary.work", { count: busyCount });
}

function actionsFor({ labeling, returned, contested }) {
  return [
    labeling === "ready" && { page: "annotate", label: t("projects.action.label") },
    labeling !== "ready" && returned > 0 && { page: "annotate", label: t("projects.action.read") },
    contested > 0 && { page: "review", query: { show: "contested" }, label: t("projects.action.settle") },
  ].filter(Boolean);
}

function describe({ labeling, tasks, returned, contested }) {
  const counted = (name, count) =>
    count < MAX_COUNT ? t(`projects.${name}`, { count }) : t(`projects.${name}-at-least`, { min: count });
  const lines = [];
  if (returned > 0) lines.push(verdict("warn", counted("returned", returned)));
  if (labeling === "ready") lines.push(tasks === null ? t("projects.tasks-waiting") : counted("tasks", tasks));
  if (contested > 0) lines.push(verdict("warn", counted("contested", contested)));
  if (lines.length === 0 && labeling === "done") lines.push(verdict("pass", t("projects.state.done")));
  else if (labeling && (lines.length === 0 || labeling === "paused")) {
    lines.push(element("span", { class: "muted" }, t(`projects.state.${labeling}`)));
  }
  return lines.map((line) => element("p", {}, line));
}
