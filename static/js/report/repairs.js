import { element, flexRow, renderIfChanged, stack } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { actOnTasks } from "../tasks/task-actions.js";
import { busyButton } from "../ui/row-action.js";
import { verdict } from "../ui/status.js";
import { showToast } from "../ui/toast.js";
import { comparesTranscripts, hasTrait } from "./checks.js";

/**
 * @typedef {{id: number, finding: string | null, tasks: number, created_at: string}} Tie
 * @typedef {object} Repair
 * @property {"discard-copies" | "discard" | "tie" | "ask"} name
 * @property {number} count its tasks
 * @property {(ties: Tie[]) => Promise<boolean> | boolean} isDone
 * @property {() => Promise<unknown>} run
 */

/** As many task numbers as fit an address. */
const TASKS_PER_LINK = 500;
const TASKS_PER_ACTION = 10_000;
const TASKS_PER_TIE = 2000;
/** The flaws that leave nothing to learn from, by check. Other flagged tasks may be good, or need only a new label. */
const USELESS = new Map([
  ["stats.audio", ["silent", "unreadable"]],
  ["stats.text", ["missing", "empty"]],
]);

/** What can be done about one finding of a version: see its tasks, and repair it. */
export class Repairs {
  main = element("div");
  status = element("div", { role: "status" });
  more = element("div", { class: "stack" });
  #page;
  #onChange;
  #open;
  #isSerious;
  #buttons = element("div", { class: "stack" });
  /** @type {Repair[]} */
  #repairs = [];
  /** Whether discarding the copies would keep one of several labels, without anybody choosing it. */
  #hidesConflict = false;

  /**
   * @param {any} page
   * @param {object} finding
   * @param {string} finding.version its name
   * @param {import("./checks.js").Report} finding.report
   * @param {import("./checks.js").Problem} finding.problem
   * @param {import("./checks.js").Check} finding.check
   * @param {import("./checks.js").Rows} [finding.rows]
   * @param {number[][]} [finding.allSets] the sets of copies of all problems with this id
   * @param {Set<number>} finding.doubted the tasks whose label any finding doubts
   * @param {() => Promise<unknown>} onChange
   */
  constructor(page, { version, report, problem, check, rows, allSets, doubted }, onChange) {
    const tasks = rows?.tasks;
    this.#page = page;
    this.#onChange = onChange;
    this.#isSerious = problem.severity === "fail";
    this.more.append(this.#buttons, tasks ? this.#taskLinks(tasks.all) : "");
    const isAboutPeople = check.id === "labels.workers";
    const [place, query] = isAboutPeople ? ["quality"] : ["tasks", tasks ? { tasks: tasks.all.slice(0, TASKS_PER_LINK) } : {}];
    this.#open = element("a", { class: "button small", href: pageURL(page.project, place, query) }, t(`report.open.${place}`));
    if (mergesLabels(check, report) && page.project.labels.length > 0) this.more.prepend(this.#mergeLink());
    if (!rows || !tasks) return;
    // Rows that share only a passage are no copies, and have no sets of those.
    const areWhole = allSets !== undefined || !report.problems;
    const areAlike = hasTrait(check, "finds_duplicates") || (hasTrait(check, "finds_copies") && areWhole);
    const isCopy = (areAlike || check.id === "leakage.oversampling") && !comparesTranscripts(check, report);
    const isUseless = Object.keys(rows.kinds).every((kind) => USELESS.get(check.id)?.includes(kind));
    const discards = isCopy || isUseless || check.id === "privacy.pii" ? tasks.surplus : [];
    const sets = isCopy && check.id.startsWith("leakage.") ? tasks.sets : [];
    this.#hidesConflict = isCopy && discards.some((task) => doubted.has(task));
    // One tie keeps the copies of all pairs of splits together, because it is recognised by the problem's id.
    const tied = sets.length > 0 ? allSets ?? sets : [];
    this.#repairs = [
      this.#taskAction(isCopy ? "discard-copies" : "discard", "discard", discards),
      this.#tie(tied, `${version}/${problem.id}`),
      this.#taskAction("ask", "more_votes", tasks.doubted),
    ].filter(({ count }) => count > 0);
    if (this.#repairs.length === 0 && !mergesLabels(check, report) && page.may("adjudicate")) {
      this.more.append(element("p", { class: "hint" }, t("repair.by-hand")));
    }
  }

  /**
   * Shows which repairs have been made, by anybody.
   *
   * @param {Tie[]} ties the project's
   * @param {() => Node} nextStep makes the button that follows a repair
   * @returns {Promise<boolean>} whether one has
   */
  async refresh(ties, nextStep) {
    const done = await Promise.all(this.#repairs.map((repair) => repair.isDone(ties)));
    const mayRepair = this.#page.may("curate") && !this.#page.project.archived_at;
    renderIfChanged(this.#buttons, done, () => {
      const open = mayRepair ? this.#repairs.filter((_, index) => !done[index]) : [];
      const made = this.#repairs.filter((_, index) => done[index]);
      // Discarding the copies and keeping them together are alternatives.
      const offered = open.filter(({ name }) => name === "ask" || made.every((other) => other.name === "ask"));
      const isUrged = this.#isSerious && !this.#hidesConflict && made.length === 0;
      const buttons = offered.map(({ name, count, run }, index) =>
        busyButton(index === 0 && isUrged ? "button small primary" : "button small", t(`repair.${name}`, { count }), run),
      );
      if (mayRepair && made.length > 0) buttons.unshift(nextStep());
      // Nobody should discard conflicting copies without having read the warning.
      const needsReading = this.#hidesConflict && made.length === 0;
      this.main.replaceChildren((!needsReading && buttons.shift()) || this.#open);
      this.status.replaceChildren(
        ...made.map(({ name, count }) => element("p", {}, verdict("pass", t(`repair.${name}.done`, { count })))),
      );
      return [
        ...(needsReading ? [element("p", {}, t("repair.conflict"))] : []),
        element("div", { class: "row", hidden: buttons.length === 0 }, buttons),
        ...[...offered, ...made]
          .filter(({ name }) => name === "ask" || (name === "tie" && made.length === 0))
          .map(({ name }) => element("p", { class: "hint" }, t(`repair.${name}.hint`))),
      ];
    });
    return done.includes(true);
  }

  /**
   * @param {Repair["name"]} name
   * @param {"discard" | "more_votes"} action
   * @param {number[]} tasks
   * @returns {Repair}
   */
  #taskAction(name, action, tasks) {
    const { api, path } = this.#page;
    const isDone = async () => {
      // The first and the last tasks stand for a long list.
      const half = TASKS_PER_LINK / 2;
      const sample = tasks.filter((_, index) => index < half || index >= tasks.length - half);
      const { counts } = await api.get(`${path}/task-search/counts?tasks=${sample.join(",")}`);
      const waiting = counts.open + counts.contested;
      return action === "discard" ? counts.settled + waiting === 0 : counts.settled === 0 && waiting > 0;
    };
    const run = async () => {
      if (tasks.length <= TASKS_PER_ACTION) return actOnTasks(this.#page, { action, tasks }, this.#onChange);
      // The toast's Undo could take back only one of these. The tasks page lists them all.
      for (let start = 0; start < tasks.length; start += TASKS_PER_ACTION) {
        await api.post(`${path}/task-actions`, { action, tasks: tasks.slice(start, start + TASKS_PER_ACTION) });
      }
      showToast(t("repair.in-steps", { count: tasks.length }));
      return this.#onChange();
    };
    return { name, count: tasks.length, isDone, run };
  }

  /**
   * @param {number[][]} sets
   * @param {string} finding
   * @returns {Repair}
   */
  #tie(sets, finding) {
    const { api, path } = this.#page;
    const count = new Set(sets.flat()).size;
    const run = async () => {
      /** @type {Tie[]} */
      const made = [];
      const undo = async () => {
        await releaseTies(this.#page, made);
        await this.#onChange();
      };
      try {
        for (const batch of batches(sets)) made.push(await api.post(`${path}/split-ties`, { sets: batch, finding }));
      } catch (error) {
        await undo();
        throw error;
      }
      showToast(t("repair.tie.done", { count }), { undo });
      await this.#onChange();
    };
    return { name: "tie", count, isDone: (ties) => ties.some((tie) => tie.finding === finding), run };
  }

  #mergeLink() {
    const href = `${pageURL(this.#page.project, "settings")}#labels`;
    const link = this.#page.may("curate") && element("a", { class: "button", href }, t("repair.merge"));
    return stack(element("p", {}, t("repair.merge.text")), element("p", {}, link));
  }

  /** @param {number[]} tasks */
  #taskLinks(tasks) {
    /** @type {(start: number, text: string) => HTMLElement} */
    const link = (start, text) => {
      const query = { tasks: tasks.slice(start, start + TASKS_PER_LINK).join(",") };
      return element("a", { href: pageURL(this.#page.project, "tasks", query) }, text);
    };
    const all = t("report.see-tasks", { count: tasks.length });
    if (tasks.length <= TASKS_PER_LINK) return element("p", {}, link(0, all));
    const links = [];
    for (let start = 0; start < tasks.length; start += TASKS_PER_LINK) {
      const last = Math.min(tasks.length, start + TASKS_PER_LINK);
      links.push(link(start, t("report.task-range", { first: start + 1, last })));
    }
    return element("details", {}, element("summary", {}, all), flexRow(links));
  }
}

/**
 * Whether a finding may come from one label with several spellings, of which the rarer also looks like a rare label.
 *
 * @param {import("./checks.js").Check} check
 * @param {import("./checks.js").Report} report
 */
function mergesLabels({ id }, { checks, settings }) {
  /** @type {{column: string, variants: unknown[]}[]} */
  const columns = checks.find((check) => check.id === "integrity.values")?.values.columns ?? [];
  const labels = columns.find(({ column }) => column === settings.columns.label?.column);
  return Boolean(labels?.variants.length) && ["integrity.values", "stats.labels", "splits.novel"].includes(id);
}

/**
 * @param {any} page
 * @param {Tie[]} ties
 */
export async function releaseTies({ api, path }, ties) {
  for (const { id } of ties) await api.deleteIfPresent(`${path}/split-ties/${id}`);
}

/**
 * Packs sets into requests. The parts of a long set all hold its first task, which keeps them together.
 *
 * @param {number[][]} sets
 */
function batches(sets) {
  /** @type {number[][][]} */
  const result = [];
  let room = 0;
  for (const [first, ...others] of sets) {
    for (let start = 0; start < others.length; start += TASKS_PER_TIE - 1) {
      const part = [first, ...others.slice(start, start + TASKS_PER_TIE - 1)];
      if (part.length > room) {
        result.push([]);
        room = TASKS_PER_TIE;
      }
      result[result.length - 1].push(part);
      room -= part.length;
    }
  }
  return result;
}
