// The steps of a model's test, while people label for it.

import { byId, element, flexRow, renderIfChanged, uniqueID } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";

/**
 * @typedef {{value: unknown, render: () => unknown}} Step `value` is what its content depends on
 * @typedef {import("./takeover.js").TaskCounts} TaskCounts
 */

/** The query with which the labeling screen counts down the sample. */
export const FOR_SAMPLE = { for: "sample" };

/**
 * Shows the steps, or hides them. Each is rendered alone, so that progress replaces no button while somebody presses it.
 *
 * @param {{model: Step | null, people: Step | null, outcome: string} | null} steps
 */
export function showTestSteps(steps) {
  byId("test-steps").hidden = steps === null;
  for (const name of /** @type {const} */ (["model", "people"])) {
    renderIfChanged(byId(`${name}-step`), steps?.[name]?.value ?? null, () => steps?.[name]?.render());
  }
  byId("outcome-step").textContent = steps?.outcome ?? "";
}

/** @type {(title: string, amount: object, remark?: string) => unknown[]} `amount` has the attributes of its bar */
export function progressStep(title, amount, remark = "") {
  const id = uniqueID("step-title");
  return [
    element("h2", { id }, title),
    element("progress", { ...amount, "aria-labelledby": id }),
    remark !== "" && element("p", { class: "muted" }, remark),
  ];
}

/**
 * @param {any} project
 * @param {any} sampleStatus the response of `GET …/sample`
 * @param {import("./learning-view.js").Change | null} change null if the user may only look
 * @returns {Step}
 */
export function sampleStep(project, { sample, others_per_task: othersPerTask }, change) {
  const render = () => {
    const { tasks, settled, open, contested, undecided, comes_first: comesFirst } = sample;
    const order = comesFirst ? t("sample.served-first") : t("sample.served-mixed", { every: othersPerTask + 1 });
    const remarks = [t("sample.done", { count: settled }), open > 0 && order, contested > 0 && t("sample.contested-hint")];
    const toggle = change && open > 0 &&
      busyButton("button quiet", t(comesFirst ? "sample.mix" : "sample.first"), () => change("put", "sample", { comes_first: !comesFirst }));
    const list = undecided.length > 0 && open + contested <= undecided.length &&
      element("a", { class: "button quiet", href: pageURL(project, "tasks", { tasks: undecided.join(",") }) }, t("sample.show"));
    return [
      progressStep(t("sample.step", { count: tasks }), { value: settled, max: tasks || 1 }, remarks.filter(Boolean).join(" ")),
      open + contested > 0 && flexRow(labelingLinks(project, sample, "button primary", FOR_SAMPLE), toggle, list),
    ];
  };
  return { value: sample, render };
}

/** @type {(project: any, tasks: TaskCounts, className: string, query?: Record<string, string>) => unknown[]} to the tasks that wait for people */
export function labelingLinks(project, { open, contested }, className, query = {}) {
  const label = open > 0 && mayOpen(project, "annotate") &&
    element("a", { class: className, href: pageURL(project, "annotate", query) }, t("sample.label"));
  const review = contested > 0 && mayOpen(project, "review") && element(
    "a",
    { class: label ? className.replace("primary", "") : className, href: pageURL(project, "review", { show: "contested" }) },
    t("sample.review", { count: contested }),
  );
  return [label, review];
}
