import { t } from "../../i18n/messages.js";
import { plannedSample } from "../judge/sample-plan.js";

/**
 * Says what people will have to do to test a judge.
 *
 * @type {(project: any, situation: import("./model-chooser.js").Situation) => string}
 */
export function testPlan({ dispatch }, { sampleStatus: { sample }, counts }) {
  const size = (sample ?? plannedSample(counts))?.tasks;
  const withoutSample = counts.settled > 0 && counts.open + counts.contested === 0 ? "judge.plan.labeled" : "judge.plan.all";
  const work = size ? t("judge.plan.sample", { size }) : t(withoutSample);
  return dispatch.prefill ? `${work} ${t("judge.plan.prefill")}` : work;
}
