import { progressBar, totalOf } from "../charts/progress-bar.js";
import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { headline } from "../ui/headline.js";
import { taskState } from "../ui/status.js";
import { termTip } from "../ui/term.js";

/** How far the project is, as a sentence, a bar and a count for each state. */
export function summary(project, timeline, judge) {
  const { tasks } = timeline;
  const total = totalOf(tasks) - tasks.discarded;
  if (totalOf(tasks) === 0) return [headline(t("progress.empty"))];
  const sentence =
    tasks.settled === total
      ? headline(t("progress.all-settled", { count: total }))
      : headline(t("progress.settled", { settled: tasks.settled, count: total }), outlook(tasks, judge));
  const legend = ["settled", "contested", "open", "discarded"]
    .filter((state) => state === "settled" || tasks[state] > 0)
    .map((state) => {
      const href = pageURL(project, "tasks", { state });
      const tip = ["settled", "contested"].includes(state) && termTip(state);
      return element("li", {}, element("a", { href }, taskState(state), " ", formatCount(tasks[state])), tip);
    });
  if (timeline.model_labels > 0) {
    legend.push(element("li", { class: "muted" }, t("progress.model-labels", { count: timeline.model_labels })));
  }
  return [sentence, progressBar(tasks), element("ul", { class: "row number legend" }, legend)];
}

function outlook({ open }, judge) {
  if (judge?.hasGradedRest) return t("progress.outlook.judged");
  if (judge?.awaited > 0) return t("progress.outlook.sample", { count: judge.awaited });
  return open === 0 ? t("progress.outlook.experts") : t("progress.outlook.open", { count: open });
}
