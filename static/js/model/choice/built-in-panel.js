import { element, flexRow, renderIfChanged, stack } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { busyButton } from "../../ui/row-action.js";

/**
 * Says what starting the built-in model leads to.
 *
 * @param {import("../learning-view.js").Change} change
 * @returns {import("./model-chooser.js").Panel}
 */
export function builtInPanel(change) {
  const panel = stack();
  /** @type {(title: string, remark: string) => HTMLElement} */
  const step = (title, remark) => element("li", {}, element("h3", {}, title), element("p", { class: "muted" }, remark));
  /** @type {(values: {labels: number, min: number, tasks: number}) => unknown[]} */
  const render = ({ labels, min, tasks }) => [
    element("h2", {}, t("choice.next")),
    tasks === 0 ? element("p", {}, t("sample.needs-tasks")) : [
      element(
        "ol",
        { class: "steps" },
        step(labels >= min ? t("learning.step.learns", { labels }) : t("learning.step.needs", { min }), t("learning.step.order")),
        step(t("sample.step", { count: tasks }), t("learning.step.sample")),
        step(t("learning.step.decide"), t("learning.step.undo")),
      ),
      flexRow(busyButton("button primary", t("learning.start"), () => change("put", "classifier", {}))),
    ],
  ];
  return {
    element: panel,
    show({ classifierStatus, sampleStatus: { sample, proposal }, counts }) {
      const labels = counts.settled - (sample?.settled ?? Math.round(proposal.share * counts.settled));
      renderIfChanged(panel, { labels, min: classifierStatus.min_labels, tasks: (sample ?? proposal).tasks }, render);
    },
  };
}
