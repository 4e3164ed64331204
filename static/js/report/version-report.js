import { answerText } from "../answers/shapes.js";
import { byId, element, renderIfChanged } from "../dom.js";
import { mayExport } from "../export/state.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { waitingState } from "../jobs/waiting.js";
import { questionTitle } from "../tasks/questions.js";
import { numberedLink } from "../tasks/task-numbers.js";
import { busyButton } from "../ui/row-action.js";
import { showToast } from "../ui/toast.js";
import { reportURL } from "../versions/addresses.js";
import { isActive } from "../versions/verdict.js";
import { hasAccepted, isAlarm, splitName, verdictsOf } from "./checks.js";
import { disagreementAdvice } from "./disagreement.js";
import { fitnessOf, versionHeadline } from "./headline.js";
import { withoutCleaning } from "./problem-sentences.js";
import { withQuestionTitles } from "./question-titles.js";
import { showResolved, showTies } from "./history.js";
import { versionReading } from "./reading.js";
import { Repairs } from "./repairs.js";
import { foldedPasses, progressOf, reportBody, reportSummary } from "./report-view.js";

/** @typedef {import("../export/state.js").State} State */

/** The report at the top of the Export page, while the address has `show=report`. It checks a version that has none. */
export class VersionReport {
  /** @type {import("../export/headline.js").Headline | null} null while it is closed */
  headline = null;
  #page;
  #reload;
  #onDecision;
  #hasStartedCheck = false;
  /** Whether all but the problems is unfolded. */
  #showsRest = true;
  /** @type {{job: number, report: import("./checks.js").Report, repairs: Repairs[]} | null} */
  #shown = null;

  /**
   * @param {any} page
   * @param {() => Promise<unknown>} reload calls `show`
   * @param {(version: string) => Promise<void>} onDecision called with the version in which a problem is accepted or repaired
   */
  constructor(page, reload, onDecision) {
    this.#page = page;
    this.#reload = reload;
    this.#onDecision = onDecision;
  }

  /** @type {(version: string, options: {isFolded?: boolean, since?: string}) => void} takes effect with the next `show` */
  open(version, { isFolded = !this.#showsRest, since }) {
    this.#showsRest = !isFolded;
    if (this.#query.get("version") === version) return;
    this.#hasStartedCheck = false;
    history.replaceState(null, "", reportURL(this.#page.project, version, since ? { since } : {}));
  }

  close() {
    if (this.#query.get("show") === "report") history.replaceState(null, "", pageURL(this.#page.project, "export"));
    this.headline = this.#shown = null;
    byId("version-report").hidden = true;
    byId("report").replaceChildren();
  }

  /** @param {State} state */
  async show(state) {
    const address = location.search;
    if (this.#query.get("show") !== "report") return;
    const headline = await this.#showVersion(state);
    if (location.search !== address) return;
    this.headline = headline;
    byId("version-report").hidden = false;
  }

  get #query() {
    return new URLSearchParams(location.search);
  }

  /** @param {State} state */
  async #showVersion({ versions, snapshots, jobs, tasks }) {
    const name = this.#query.get("version");
    const latest = versions.at(-1);
    // A training that the gate has stopped links to the report of its snapshot.
    const version = name ? [...versions, ...snapshots].find((each) => [each.name, ...each.tags].includes(name)) : latest;
    if (!version) return this.#showMissing(name);
    this.#showSubject(version, version.is_snapshot ? version : latest);
    // Whoever may label decides for themselves whether to see a version's answers.
    if (!name && this.#page.may("label")) return this.#showInvitation(version);

    const reports = jobs.filter((job) => job.kind === "measure");
    const job = reports.find((each) => each.version === version.name);
    // An erasure deletes a report, and one by an older release lacks its tasks.
    if (job?.state !== "done" || !job.checks) return this.#showUnchecked(version, job);
    const base = this.#query.get("since") ?? version.parent;
    const earlier = reports.find((each) => each.version === base && each.checks);
    const hasPartialExport = jobs.some((each) => each.version === version.name && each.options?.keep);
    return this.#showReport(version, job, earlier, tasks.open + tasks.contested, hasPartialExport);
  }

  /** @param {string | null} name */
  #showMissing(name) {
    this.#showNotes([t("report.needs-version")], () => []);
    return { answer: name ? t("report.no-such-version", { name }) : t("versions.none") };
  }

  /** @param {any} version */
  #showInvitation({ name }) {
    const link = { class: "button", href: reportURL(this.#page.project, name) };
    const read = () => [element("a", link, t("versions.read-report", { name }))];
    this.#showNotes([t("report.contents"), t("versions.blindness")], read, name);
    return { answer: t("report.invitation", { name }) };
  }

  /**
   * @param {any} version
   * @param {any} latest
   */
  #showSubject({ name, created_at: time }, latest) {
    const href = reportURL(this.#page.project, latest.name);
    renderIfChanged(byId("subject"), [name, latest.name], () => [
      t("report.subject", { name, date: formatDate(time) }),
      ...(latest.name === name ? [] : [" ", element("a", { href }, t("report.newer", { name: latest.name }))]),
    ]);
  }

  /**
   * @param {any} version
   * @param {any} job its latest report's, if any
   */
  async #showUnchecked({ name }, job) {
    const { api, path } = this.#page;
    const mayCheck = mayExport(this.#page);
    const start = () => api.post(`${path}/versions/${name}/report`);
    this.#shown = null;
    // The old report keeps the reader's place while a decision is being applied.
    byId("report").inert = true;
    if (!job || !isActive(job)) byId("report").replaceChildren();
    byId("resolved").hidden = true;
    if (mayCheck && !this.#hasStartedCheck && (!job || job.state === "done")) {
      this.#hasStartedCheck = true;
      job = await start();
      this.#reload();
    }
    if (job && isActive(job)) {
      const text = job.state === "queued" ? waitingState(job) : t(`job-state.${job.state}`);
      renderIfChanged(byId("status"), [text, job.progress], () => progressOf(text, job.progress || null));
      renderIfChanged(byId("steps"), null, () => []);
      return { answer: t("fitness.measuring", { name }), sequel: t("fitness-sequel.measuring") };
    }
    const notes = [job?.failure, !this.#page.may("curate") && t("report.ask-manager")];
    const check = () => busyButton("button primary", t("versions.check", { name }), () => start().then(this.#reload));
    this.#showNotes(notes.filter(Boolean), () => (mayCheck ? [check()] : []), name);
    return { answer: t("fitness.unmeasured", { name }) };
  }

  /**
   * @param {any} version
   * @param {any} job
   * @param {any} earlier the job of the report to compare with, if any
   * @param {number} waiting the number of tasks without a label
   * @param {boolean} hasPartialExport whether an export of the version has conditions
   */
  async #showReport(version, job, earlier, waiting, hasPartialExport) {
    const { api, path } = this.#page;
    const folder = `${path}/versions/${version.name}`;
    const shown = this.#shown && this.#shown.job === job.id ? this.#shown : await this.#build(version, job, folder);
    const { ties } = await api.get(`${path}/split-ties`);
    const next = (/** @type {string} */ look) =>
      busyButton(`button small ${look}`, t("report.next-version"), () => this.#freezeAfter(version));
    await Promise.all(shown.repairs.map((repairs) => repairs.refresh(ties, () => next("primary"))));
    const isFlawless = ["pass", "small"].includes(fitnessOf(shown.report));
    // A check also passes if its findings are accepted, but they are not gone.
    const unaccepted = shown.report.checks.filter((/** @type {any} */ check) => !hasAccepted(check));
    showResolved(this.#page, version.name, earlier, verdictsOf(unaccepted), waiting);
    showTies(this.#page, ties, this.#reload);
    const scope = t("report.scope", { name: version.name, total: version.examples - version.erased });
    renderIfChanged(byId("status"), [job.id, hasPartialExport], () =>
      [hasPartialExport && element("p", { class: "readable" }, scope), ...reportSummary(shown.report, "version")]);
    const mayChange = mayExport(this.#page);
    const checkAgain = () => api.post(`${folder}/report`).then(this.#reload);
    const save = (/** @type {string} */ file, /** @type {string} */ text) =>
      element("a", { class: "button small quiet", href: api.url(`${folder}/${file}`), download: true }, text);
    renderIfChanged(byId("steps"), job.id, () => [
      mayChange && !isFlawless && next(""),
      // The problems of an earlier release's report cannot be accepted.
      mayChange && !shown.report.problems && busyButton("button small", t("report.regenerate"), checkAgain),
      save("report.html", t("report.save-page")),
      save("report.json", t("report.save-json")),
    ]);
    const [look, answer, sequel] = versionHeadline(shown.report, version.name);
    return { look, answer, sequel };
  }

  /**
   * Reading the report is recorded as seeing the version's answers.
   *
   * @param {any} version
   * @param {any} job
   * @param {string} folder
   */
  async #build(version, job, folder) {
    const { api, project } = this.#page;
    const [report, findings, { problems: accepted }] = await Promise.all([
      api.get(`${folder}/report.json`), api.get(`${folder}/findings.json`), api.get(`${folder}/accepted-problems`),
    ]);
    const titleOf = (/** @type {string} */ question) => questionTitle(project, question);
    report.problems &&= withQuestionTitles(report.problems, titleOf).map(withoutCleaning);
    /** @type {Repairs[]} */
    const repairs = [];
    const doubted = new Set(Object.values(findings.checks).flatMap((rows) => rows.tasks.doubted));
    const agreement = report.checks.find((/** @type {any} */ { id }) => id === "labels.agreement");
    const disagreement = isAlarm(agreement?.verdict) ? await disagreementAdvice(this.#page, version) : null;
    const body = reportBody(report, findings, {
      accepted,
      ...this.#decisions(version.name, folder),
      titleOf,
      locate: ({ task, split }) => element("span", {}, splitName(split), task && [" · ", numberedLink(project, { id: task })]),
      recordingURL: ({ task }) => api.url(`/tasks/${task}/audio`),
      // A long answer is cut off, and is then no longer JSON.
      labelText: (label) => (project.kind === "form" || label.endsWith("…") ? label : answerText(project, label)),
      actions: (problem, check, rows) => {
        if (check === agreement && disagreement) return disagreement;
        /** @type {any[]} */
        const alike = findings.copies?.filter((/** @type {any} */ each) => each.problem === problem.id) ?? [];
        const allSets = alike.length > 0 ? alike.flatMap((each) => each.rows.tasks.sets) : undefined;
        const finding = { version: version.name, report, problem, check, rows, allSets, doubted };
        repairs.push(new Repairs(this.#page, finding, this.#reload));
        return repairs[repairs.length - 1];
      },
    });
    const isProblem = (/** @type {any} */ part) => part.querySelector(".finding.fail, .finding.warn") !== null;
    const rest = this.#rest(foldedPasses(report, findings).length, [...body.filter((part) => !isProblem(part)), versionReading(report)]);
    byId("report").replaceChildren(...body.filter(isProblem), rest);
    byId("report").inert = false;
    return (this.#shown = { job: job.id, report, repairs });
  }

  /** @type {(count: number, parts: unknown[]) => HTMLElement} `count` is that of the passed checks among the parts */
  #rest(count, parts) {
    const tally = element("span", { class: "muted" }, t("report.others.pass", { count }));
    const fold = element(
      "details",
      { open: this.#showsRest, on: { toggle: () => (this.#showsRest = fold.open) } },
      element("summary", {}, t("report.rest"), " ", tally),
      element("div", { class: "report-body" }, parts),
    );
    return element("div", { class: "folds report-rest" }, fold);
  }

  /** @type {(version: string, folder: string) => object} `folder` is the version's path in the API */
  #decisions(version, folder) {
    const { api } = this.#page;
    if (!mayExport(this.#page)) return {};
    const path = `${folder}/accepted-problems`;
    const showResult = () => this.#reload().then(() => byId("headline").focus());
    return {
      accept: (/** @type {object} */ draft) => api.post(path, draft).then(() => this.#onDecision(version)).then(showResult),
      reopen: (/** @type {number} */ id) => api.delete(`${path}/${id}`).then(showResult),
    };
  }

  /**
   * Freezes the project as it is now, with the choices of this version, and opens the new version's report. The
   * choices of a snapshot are only for its training, so those of its parent apply.
   *
   * @param {any} version
   */
  async #freezeAfter(version) {
    const { api, path } = this.#page;
    const { name, parent, is_snapshot: isSnapshot } = version;
    const choices = isSnapshot ? parent && await api.get(`${path}/versions/${parent}`) : version;
    const { ratios, seed = 0, filter, keep_splits, judge } = choices ?? {};
    // A rounded seed would deal all groups anew.
    if (!Number.isSafeInteger(seed)) return showToast(t("report.large-seed"));
    const draft = { ratios, seed, keep_splits, filter: filter ?? undefined, judge: judge ?? undefined };
    const next = await api.post(`${path}/versions`, draft);
    if (next.name === name) return showToast(t("freeze.unchanged", { name }));
    await this.#onDecision(next.name);
    this.open(next.name, { since: name });
    await this.#reload();
    byId("headline").focus();
  }

  /**
   * @param {string[]} notes
   * @param {() => HTMLElement[]} steps
   * @param {string} [subject] what the steps depend on besides the notes
   */
  #showNotes(notes, steps, subject) {
    renderIfChanged(byId("status"), notes, () => notes.map((note) => element("p", { class: "readable" }, note)));
    renderIfChanged(byId("steps"), [notes, subject], steps);
  }
}
