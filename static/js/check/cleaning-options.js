// The choices of what cleaning does. Each stands with the problem that it concerns, or else with the download.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { hasTrait } from "../report/checks.js";
import { labeledBox } from "../ui/field.js";
import { showToast } from "../ui/toast.js";
import { totalOf } from "./plan-text.js";

/**
 * @typedef {import("../report/checks.js").Problem} Problem
 * @typedef {import("../report/checks.js").Rows} Rows
 * @typedef {{text: string, isOn: boolean, settings: (isOn: boolean) => object}} Option
 */

/** The options that a new check starts with. */
export const DEFAULT_OPTIONS = { drop_empty: true, unify_labels: true };
/** The options that can fix a problem. The others say how. */
const REMEDIES = ["drop_empty", "unify_labels", "join_similar"];
const EMPTY_TEXTS = "stats.text";
const RESEMBLANCES = ["duplicates.semantic", "duplicates.pictures"];

export class CleaningOptions {
  #context;
  #check;
  #report;
  #findings;
  #plan;

  /**
   * @param {import("./context.js").Context} context
   * @param {any} check
   * @param {import("../report/checks.js").Report} report
   * @param {import("../report/checks.js").Findings} findings
   * @param {import("./plan.js").Plan} plan
   */
  constructor(context, check, report, findings, plan) {
    this.#context = context;
    this.#check = check;
    this.#report = report;
    this.#findings = findings;
    this.#plan = plan;
  }

  /** @type {(problem: Problem, rows?: Rows) => {view: HTMLElement | false, hasRemedy: boolean}} */
  ofProblem(problem, rows) {
    const names = this.#namesOf(problem);
    const remedies = names.filter((name) => REMEDIES.includes(name)).map((name) => this.#named(name));
    const removal = this.#removal(problem, rows);
    // Removing the rows is offered only where the other remedies do not suffice.
    const suffices = this.#plan.fixes(problem) || remedies.some(({ isOn }) => !isOn);
    if (removal && (removal.isOn || (this.#plan.cleaned && !suffices))) remedies.push(removal);
    const ways = names.filter((name) => !REMEDIES.includes(name)).map((name) => this.#named(name));
    return { view: this.#view([...remedies, ...ways]), hasRemedy: remedies.some(({ isOn }) => !isOn) };
  }

  /** The options that concern no listed problem, as far as they make a difference. */
  ofDownload() {
    const { settings } = this.#check;
    const { inputs, checks, subsets } = this.#report;
    const { effects, obstacle, problems } = this.#plan;
    const canJoin = checks.some(({ id, verdict }) => RESEMBLANCES.includes(id) && verdict !== "skipped");
    const needsJoining = problems.some((problem) => this.#hasTrait(problem, "repaired_by_joining"));
    const ofOneDataset = {
      divide: inputs.length === 1,
      keep_test: this.#hasTest && (settings.keep_test || effects.some(({ split }) => split === "test")),
      drop_empty: settings.drop_empty ? effects.some(({ check }) => check === EMPTY_TEXTS) : this.#hasEmptyTexts,
      unify_labels: settings.unify_labels ? totalOf(effects, "respelled") > 0 : this.#report.settings?.columns.label,
    };
    const isOffered = {
      ...(subsets ? {} : ofOneDataset),
      join_similar: settings.join_similar || needsJoining || (settings.divide && canJoin),
      drop_violations: settings.drop_violations || (subsets && problems.some(({ id }) => id.startsWith("rules."))),
      accept_loss: settings.accept_loss || obstacle === "nothing_left",
    };
    const elsewhere = subsets ? [] : problems.flatMap((problem) => this.#namesOf(problem));
    const names = Object.entries(isOffered).flatMap(([name, offered]) => (offered && !elsewhere.includes(name) ? [name] : []));
    return this.#view(names.map((name) => this.#named(name)));
  }

  get #hasTest() {
    const { inputs } = this.#report;
    return inputs.length > 1 && inputs.some(({ split }) => split === "test");
  }

  get #hasEmptyTexts() {
    return this.#findings.checks[EMPTY_TEXTS] !== undefined;
  }

  /** @type {(problem: Problem, trait: string) => boolean} */
  #hasTrait(problem, trait) {
    return this.#report.checks.some((check) => problem.checks.includes(check.id) && hasTrait(check, trait));
  }

  /** @param {Problem} problem */
  #namesOf(problem) {
    // An observation beside a defect leaves the options to the defect.
    if (problem.defect) return [];
    const { settings } = this.#check;
    const effects = this.#plan.effectsOn(problem);
    const label = this.#report.settings.columns.label?.column;
    const hasSpellings = problem.checks.map((id) => this.#findings.checks[id]).some((rows) => rows?.kinds.variant && rows.columns[label]);
    const isLeak = this.#hasTrait(problem, "finds_copies") || (problem.id.startsWith("leakage.") && effects.length > 0);
    const isOffered = {
      drop_empty: problem.checks.includes(EMPTY_TEXTS) && this.#hasEmptyTexts && (!settings.drop_empty || effects.length > 0),
      unify_labels: settings.unify_labels ? totalOf(effects, "respelled") > 0 : hasSpellings,
      join_similar: this.#hasTrait(problem, "repaired_by_joining"),
      keep_test: this.#hasTest && isLeak && (problem.lines ?? [problem]).some(({ splits }) => splits.includes("test")),
    };
    return Object.entries(isOffered).flatMap(([name, offered]) => (offered ? [name] : []));
  }

  /** @type {(name: string) => Option} */
  #named(name) {
    return { text: t(`check.option.${name}`), isOn: this.#check.settings[name] === true, settings: (isOn) => ({ [name]: isOn }) };
  }

  /** @type {(problem: Problem, rows?: Rows) => Option | null} the option to remove the rows that a problem's checks flag */
  #removal(problem, rows) {
    // Nobody should lose a row for the spelling of a value, or for a label that people can correct.
    if (!rows?.surplus || rows.kinds.variant || this.#hasTrait(problem, "doubts_labels")) return null;
    const isAboutCopies = this.#hasTrait(problem, "finds_copies") || this.#hasTrait(problem, "finds_duplicates");
    // In each pair of splits, another check may have found the most copies.
    const leading = isAboutCopies && problem.lines ? problem.lines.map(({ checks }) => checks[0]) : problem.checks.slice(0, 1);
    const ids = [...new Set(leading)].filter((id) => this.#findings.checks[id]?.surplus);
    if (ids.length === 0) return null;
    const { drop = [], drop_unless_accepted: chosen = [] } = this.#check.settings;
    const others = (/** @type {string[]} */ list) => list.filter((id) => !ids.includes(id));
    return {
      text: isAboutCopies ? t("check.option.drop-copies") : t("check.option.drop"),
      isOn: ids.some((id) => drop.includes(id) || chosen.includes(id)),
      settings: (isOn) => ({ drop: others(drop), drop_unless_accepted: [...others(chosen), ...(isOn ? ids : [])] }),
    };
  }

  /** @param {Option[]} options a change checks the files again, which a project rules out */
  #view(options) {
    const { settings, project } = this.#check;
    const boxes = options.filter(({ isOn }) => isOn || project === null).map((option) => {
      const change = async (/** @type {{target: HTMLInputElement}} */ { target }) => {
        try {
          await this.#context.run({ ...settings, ...option.settings(target.checked) });
        } catch (error) {
          target.checked = option.isOn;
          showToast(/** @type {Error} */ (error).message);
        }
      };
      return labeledBox({ checked: option.isOn, disabled: project !== null, on: { change } }, option.text);
    });
    return boxes.length > 0 && element("div", { class: "cleaning-options" }, boxes);
  }
}
