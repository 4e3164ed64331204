import { byId } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { ModelActions } from "./actions.js";
import { ModelChooser } from "./choice/model-chooser.js";
import { JudgeActions } from "./judge/judge-actions.js";
import { awaitedTasks, gradingStep, judgeLeads, waitingHeadline } from "./judge/judge-standing.js";
import { JudgeView } from "./judge/judge-view.js";
import { LearningView } from "./learning-view.js";
import { PagePart } from "./page-part.js";
import { StandingView } from "./standing-view.js";
import { isUnfinished } from "./standing.js";
import { sampleStep, showTestSteps } from "./test-steps.js";

/**
 * @typedef {object} ModelState
 * @property {any} status the response of `GET …/model`
 * @property {import("./standing.js").Standing} standing
 * @property {any[]} learning the result of `LearningView.fetch`
 * @property {import("./judge/judge-data.js").Judged | null} judged
 * @property {import("./model-test.js").Candidate[]} candidates the models with suggestions, but not the built-in one
 * @property {import("./takeover.js").TaskCounts} counts
 */

/** Opens the page with what the project does now: choosing a model, testing a judge, or saving answers. It folds the rest. */
export class ModelLayout {
  /** @type {ModelActions | null} null if the user may only look */
  actions = null;
  learning;
  judge;
  #project;
  #standing;
  #judgeActions;
  /** @type {ModelChooser | null} */
  #chooser = null;
  #redraw = () => {};
  #parts = {
    judge: new PagePart("judge", t("fold.judge")),
    operation: new PagePart("operation", t("page.model-details")),
    learning: new PagePart("learning", t("fold.learning"), () => this.#redraw()),
    benefit: new PagePart("benefit", t("fold.benefit")),
    choice: new PagePart("connect", t("fold.choice")),
  };

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {() => Promise<void>} reload reloads the page's data
   */
  constructor(page, reload) {
    this.#project = page.project;
    this.learning = new LearningView(page, reload, () => this.#redraw());
    const { change } = this.learning;
    const judgeActions = change && new JudgeActions(page, reload);
    this.#judgeActions = judgeActions;
    if (change && judgeActions) {
      this.actions = new ModelActions(page, reload);
      this.#chooser = new ModelChooser(page, { model: this.actions, judge: judgeActions, change });
    }
    this.judge = new JudgeView(page, judgeActions, reload);
    this.#standing = new StandingView(page.project, this.actions);
  }

  /** @param {ModelState} state */
  show(state) {
    this.#redraw = () => this.show(state);
    const { status: { model }, standing, learning, judged, candidates, counts } = state;
    const [sampleStatus, classifierStatus, { offers }] = learning;
    const [{ sample }, { classifier }] = [sampleStatus, classifierStatus];
    const situation = { classifierStatus, sampleStatus, isConnected: model !== null, counts };
    const ways = this.#chooser?.waysIn(situation) ?? [];
    const test = { project: this.#project, model, figures: judged?.figures ?? null, sample, counts, classifier, offersBuiltIn: ways.includes("built-in") };
    // A broken promise about a model's labels matters more than any figure.
    const isJudging = judgeLeads(test) && !offers.some((/** @type {any} */ offer) => offer.is_bound_lost);
    const awaited = isJudging ? awaitedTasks(test) : null;
    if (this.actions) this.actions.scope = isJudging ? "all" : "waiting";

    this.#parts.learning.show(isJudging, t("fold.learning.hint"));
    const outlook = this.learning.show(learning, candidates, model !== null, counts, this.#parts.learning.isOpen);
    const context = { judge: model?.api === "chat" ? model : null, sample, counts, isIdle: !isUnfinished(standing), isWaiting: awaited !== null };
    const headline = this.judge.show(judged, context);
    const isChoosing = !isJudging && model === null && outlook === null;
    if (isJudging) {
      const top = awaited === null && headline ? headline : { sentences: waitingHeadline(test, awaited, standing) };
      this.#standing.showJudge(model, standing, top, awaited !== null, outlook);
      showTestSteps(awaited && this.#judgeSteps(state, test));
    } else {
      const invitation = isChoosing && ways.length > 1 ? choiceHeadline(counts) : null;
      this.#standing.show(state.status, standing, counts.open, outlook ?? invitation);
      showTestSteps(this.learning.steps(learning));
    }
    this.#chooser?.show(situation);
    this.#parts.judge.show(!isJudging && headline !== null, headline?.sentences.join(" "));
    this.#parts.operation.show(isJudging && (model !== null || state.status.usage.requests > 0), model ? t("fold.operation.hint", { model: model.name, host: model.url }) : "");
    this.#parts.benefit.show(isJudging && judged !== null, t("fold.benefit.hint"));
    this.#parts.choice.show(!isChoosing && ways.length > 0, choiceHint(ways));
    // This part loads its own data, and must not appear before its place is known.
    byId("benefit").hidden = false;
    placePickers(isJudging);
  }

  /**
   * @param {ModelState} state
   * @param {import("./judge/judge-standing.js").JudgeStanding} test
   */
  #judgeSteps({ standing, learning: [sampleStatus] }, test) {
    const actions = test.model !== null && !isUnfinished(standing) ? this.#judgeActions : null;
    const render = () => gradingStep(test, standing.run, actions && (() => actions.gradeAll()));
    return {
      model: { value: [standing.run, test.figures?.judged, test.counts, actions === null], render },
      people: test.sample && sampleStep(this.#project, sampleStatus, this.learning.change),
      outcome: t("judge.step.outcome"),
    };
  }
}

/** @param {import("./takeover.js").TaskCounts} counts */
function choiceHeadline({ open }) {
  return [open > 0 ? t("choice.headline", { count: open }) : t("model.standing.none"), t("choice.headline.next")];
}

/** @param {string[]} ways */
function choiceHint(ways) {
  return t("fold.choice.hint", { ways: formatList(ways.map((way) => t(`choice.${way}.short`)), "disjunction") });
}

/** @param {boolean} isJudging whether the page's headline is the one that the pickers change */
function placePickers(isJudging) {
  const [pickers, place] = [byId("judge-choices"), byId(isJudging ? "headline-row" : "judge")];
  if (pickers.parentElement !== place) place[isJudging ? "append" : "prepend"](pickers);
}
