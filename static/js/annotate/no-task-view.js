import { actionButton, byId, element, flexRow, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { WorkerNotice } from "../jobs/waiting.js";
import { ALONE, quorumButton } from "../projects/quorums.js";
import { busyButton } from "../ui/row-action.js";
import { emptyState } from "../ui/status.js";

/** What the desk shows without a task: why there is none, and the next step. */
export class NoTaskView {
  #api;
  #project;
  #user;
  #isForOneFile;
  #onCheck;
  #container = byId("no-task");
  #request = null;
  #workerNotice;

  /** @param {() => void} onCheck asks for a task now */
  constructor({ api, project, user, captions }, onCheck) {
    this.#isForOneFile = Boolean(captions);
    this.#user = user;
    this.#api = api;
    this.#project = project;
    this.#onCheck = onCheck;
    this.#workerNotice = new WorkerNotice(api, this.#container);
  }

  hide() {
    this.#show(null, () => []);
  }

  showLoading() {
    this.#show("loading", () => element("p", { class: "muted" }, t("desk.loading")));
  }

  showOffline() {
    this.#showEmpty("offline", t("desk.none.offline.title"), t("desk.none.offline.text"), [this.#checkButton()]);
  }

  showError({ message }) {
    this.#showEmpty(message, t("desk.none.stopped"), message, [this.#checkButton(), projectsLink()]);
  }

  async showDone() {
    const isLead = this.#project.permissions.includes("curate");
    const get = (path) => this.#api.get(path).catch(() => null);
    const path = `/projects/${this.#project.id}`;
    const leadPaths = isLead ? [`${path}/counts`, `${path}/jobs?state=running`, `${path}/jobs?state=queued`] : [];
    const request = (this.#request = Promise.all(["/work", ...leadPaths].map(get)));
    const [pending, counts, ...jobLists] = await request;
    const work = pending?.projects.find(({ project }) => project === this.#project.id);
    const hasSeenAnswers = work?.labeling === "done" && counts?.tasks.open > 0 && (await this.#hasSeenAnswers(counts.tasks.open));
    const skipped = this.#isForOneFile && (await get(`${path}/task-search/counts?skipped=true`));
    if (request !== this.#request) return;
    const isCutting = jobLists.some((list) => list?.jobs.some(({ kind }) => kind === "chunk"));
    const state = isCutting ? "cutting" : this.#state(work ?? {}, counts?.tasks, hasSeenAnswers);
    const steps = this.#nextSteps(state, work?.contested ?? 0, counts?.tasks);
    if (state === "file" && skipped?.counts.open > 0) steps.push(this.#serveSkippedButton());
    if (steps.length === 0) steps.push(projectsLink(""));
    steps[0].classList.add("primary");
    const values = { count: counts?.tasks.open ?? 0, needed: Number.parseInt(this.#project.policy, 10) };
    const key = [state, values, steps.map((step) => step.textContent)];
    const title = t(`desk.none.${state}.title`);
    const text = t(`desk.none.${state}.text`, values);
    this.#showEmpty(key, title, text, [...steps, this.#checkButton()], isCutting ? ["chunk"] : []);
  }

  /** `tasks` has the project's counts if the user leads it, and must then learn why tasks are still open. */
  #state({ labeling, withheld }, tasks, hasSeenAnswers) {
    if (!["done", "empty"].includes(labeling)) return this.#isForOneFile ? "file" : "waiting";
    if (withheld > 0) return "withheld";
    if (labeling === "empty" || !tasks || tasks.open === 0) return labeling;
    if (hasSeenAnswers) return "seen";
    return this.#project.policy.startsWith("1/") ? "passed-over" : "short-of-quorum";
  }

  /**
   * Returns whether some open tasks are not served although they are not answered by the user, skipped or allocated.
   * The user has then seen their answers.
   *
   * @param {number} open
   */
  async #hasSeenAnswers(open) {
    // The tasks may be the user's own uploads instead.
    if (!this.#project.dispatch.own_uploads) return false;
    const path = `/projects/${this.#project.id}`;
    const paths = [`task-search/counts?annotator=${this.#user.id}`, "task-search/counts?skipped=true", "allocations"];
    const responses = await Promise.all(paths.map((each) => this.#api.get(`${path}/${each}`))).catch(() => null);
    if (responses === null) return false;
    const [answered, skipped, { allocations }] = responses;
    return open > allocations.reduce((sum, { tasks }) => sum + tasks.open, answered.counts.open + skipped.counts.open);
  }

  #nextSteps(state, contested, tasks) {
    const project = this.#project;
    const link = (page, text, query) =>
      mayOpen(project, page) && element("a", { class: "button", href: pageURL(project, page, query) }, text);
    const needsPeople = state === "short-of-quorum";
    return [
      state === "file" && link("annotate", t("desk.none.other-tasks")),
      state === "withheld" && link("review", t("flags.decide"), { show: "flags" }),
      contested > 0 && link("review", t("desk.none.settle"), { show: "contested" }),
      needsPeople && link("people", t("start.invite")),
      needsPeople && quorumButton(this.#api, project, ALONE, t("quorum.alone")),
      tasks?.settled > 0 && link("export", t("download.start")),
      tasks?.settled > 0 && link("speech", t("desk.none.train")),
      state === "passed-over" && this.#serveSkippedButton(),
      (state === "passed-over" || state === "seen" || needsPeople) && link("tasks", t("desk.none.open-tasks"), { state: "open" }),
      state === "empty" && tasks && link("sources", t("desk.none.upload")),
    ].filter(Boolean);
  }

  #serveSkippedButton() {
    return busyButton("button", t("desk.none.skipped"), async () => {
      const request = { action: "serve_again", filter: { skipped: true } };
      await this.#api.post(`/projects/${this.#project.id}/task-actions`, request);
      location.reload();
    });
  }

  #checkButton() {
    return actionButton("button quiet", t("desk.none.check"), this.#onCheck);
  }

  /**
   * @param {*} key tells the views apart, so that an unchanged one keeps the focus
   * @param {import("../jobs/waiting.js").Work[]} [awaited] what a worker has to do before there is a task
   */
  #showEmpty(key, title, text, actions, awaited) {
    const previous = this.#container.firstChild;
    this.#show(key, () => emptyState(title, text, flexRow(actions)), awaited);
    if (this.#container.firstChild === previous) return;
    const heading = this.#container.querySelector("h2");
    heading.tabIndex = -1;
    heading.focus();
  }

  #show(key, render, awaited = []) {
    this.#request = null;
    this.#workerNotice.watch(awaited);
    this.#container.hidden = key === null;
    renderIfChanged(this.#container, key, render);
  }
}

function projectsLink(kind = "quiet") {
  return element("a", { class: `button ${kind}`, href: "/" }, t("desk.none.projects"));
}
