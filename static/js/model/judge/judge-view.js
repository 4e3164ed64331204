import { byId, element, renderIfChanged } from "../../dom.js";
import { questionTitle } from "../../fields/values.js";
import { t } from "../../i18n/messages.js";
import { select } from "../../ui/field.js";
import { helpTip } from "../../ui/help-tip.js";
import { agreementSection } from "./agreement.js";
import { figureHeadline } from "./headings.js";
import { JudgeData } from "./judge-data.js";
import { sliceSection } from "./slices.js";
import { gradedQuestions, Subject } from "./subject.js";
import { summaryParts } from "./summary.js";
import { VerdictTable } from "./verdict-table.js";
import { versionSection } from "./versions.js";

/**
 * @typedef {import("./judge-data.js").Judged} Judged
 *
 * @typedef {object} Context what the rest of the page knows
 * @property {any} judge the connected chat model, or null
 * @property {any} sample
 * @property {import("../takeover.js").TaskCounts} counts
 * @property {boolean} isIdle whether no run is active, or waits to be continued
 * @property {boolean} isWaiting whether the page shows the steps of the test in place of a figure
 */

/** A judge's figures, corrected by people's labels. */
export class JudgeView {
  #project;
  #actions;
  #onChoice;
  #data;
  #table;

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {import("./judge-actions.js").JudgeActions | null} actions null if the user may only look
   * @param {() => void} onChoice reloads the page's data
   */
  constructor(page, actions, onChoice) {
    this.#project = page.project;
    this.#actions = actions;
    this.#onChoice = onChoice;
    this.#data = new JudgeData(page);
    this.#table = new VerdictTable(page);
    byId("judge-summary").after(this.#table.element);
  }

  fetch() {
    return this.#data.fetch();
  }

  /**
   * @param {Judged | null} judged
   * @param {Context} context
   * @returns {{sentences: string[], tip: HTMLElement | null} | null} the headline
   */
  show(judged, { judge, sample, counts, isIdle, isWaiting }) {
    byId("judge").hidden = judged === null || (isWaiting && judged.versions.length === 0);
    byId("judge-choices").hidden = judged === null || isWaiting;
    if (judged === null) return null;
    const [project, actions] = [this.#project, this.#actions];
    const { figures, form, column, versions } = judged;
    const subject = new Subject(form, figures, this.#data.choices.answer);
    const inUse = versions.find((version) => version.is_in_use);
    const isConnected = versions.some((version) => version.model === figures.model && version.judge === inUse?.judge);
    const isOutdated = isConnected && !judged.models.includes(inUse.model);
    const mayGrade = isIdle && (isOutdated || inUse?.model === figures.model);
    const state = [figures, subject.answer];
    renderIfChanged(byId("judge-choices"), [judged.models, figures.model, figures.question, subject.answer], () => this.#pickers(judged, subject));
    renderIfChanged(byId("judge-summary"), [state, sample, counts, mayGrade, isOutdated, isWaiting, judge, project.dispatch.prefill], () =>
      isWaiting ? [] : summaryParts({ project, subject, figures, sample, counts, actions, judge: isConnected ? judge : null, mayGrade, isOutdated }));
    if (isWaiting) this.#table.element.hidden = true;
    else this.#table.show(subject, figures);
    renderIfChanged(byId("judge-comparisons"), [state, column, isWaiting], () => isWaiting ? [] : [
      column !== "" && sliceSection(project, subject, figures, column, this.#picker("column", figures.slice_columns.map(named), column)),
      figures.agreement?.tasks > 0 && agreementSection(subject, figures),
    ]);
    renderIfChanged(byId("judge-versions"), [versions, subject.answer, judge, figures.tasks, counts.settled], () =>
      versions.length > 0 && versionSection({ subject, figures, versions, counts, judge, actions }));
    const tip = figures.basis === "sample" ? helpTip(t("takeover.likely"), t("judge.likely")) : null;
    return { sentences: figureHeadline(subject, figures), tip };
  }

  /** @type {(judged: Judged, subject: Subject) => unknown[]} */
  #pickers({ figures, form, models, versions }, subject) {
    const questions = gradedQuestions({ form }).map((question) => [question.name, questionTitle(form, question)]);
    return [
      this.#picker("model", models.map((model) => [model, modelName(model, versions)]), figures.model),
      this.#picker("question", questions, figures.question),
      subject.kind !== "comparison" && this.#picker("answer", figures.answers.map(named), subject.answer),
    ];
  }

  /** @type {(name: string, options: any[], chosen: string) => HTMLElement | null} null if there is no choice */
  #picker(name, options, chosen) {
    if (options.length < 2) return null;
    // The label lets the focus find the new element after a render.
    const choice = Object.assign(select(name, options, chosen), { className: "pick", ariaLabel: t(`judge.pick.${name}`) });
    choice.addEventListener("change", () => {
      this.#data.choose(name, choice.value);
      this.#onChoice();
    });
    return element("label", { class: "caption picker" }, t(`judge.pick.${name}`), choice);
  }
}

/** @param {string} value */
const named = (value) => [value, value];

/** @type {(model: string, versions: any[]) => string} a version is named as in the table of versions */
function modelName(model, versions) {
  const version = versions.find((each) => each.model === model);
  return version ? t("judge.version.of", { number: version.number, judge: version.judge }) : model;
}
