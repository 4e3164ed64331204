import { element } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { questionTitle } from "../tasks/questions.js";
import { sectionHeading, showSection } from "../ui/section.js";

const MAX_LABELS = 8;

/** @type {(page: any) => Promise<void>} shows the commonest labels of each question, by settled tasks */
export async function showLabelCounts({ api, path, project }) {
  /** @type {{labels: {name: string, question?: string, tasks: number}[], estimated: boolean}} */
  const { labels, estimated } = await api.get(`${path}/labels`);
  const used = labels.filter(({ tasks }) => tasks > 0).sort((a, b) => b.tasks - a.tasks);
  const list = (/** @type {string | undefined} */ question) => {
    const own = used.filter((label) => label.question === question);
    const title = project.kind === "form" && question && questionTitle(project, question);
    const items = own.slice(0, MAX_LABELS).map(({ name, tasks }) => element("li", {}, [
      element("bdi", {}, name),
      element("i", { style: { "--share": tasks / own[0].tasks } }),
      element("span", { class: "number" }, estimated ? "≈ " : "", formatCount(tasks)),
    ]));
    const rest = own.length > MAX_LABELS && element("li", { class: "muted" }, `+ ${formatCount(own.length - MAX_LABELS)}`);
    return own.length === 0 ? [] : [title && element("h3", { dir: "auto" }, title), element("ul", { class: "lines" }, items, rest)];
  };
  showSection("label-counts", used.length > 0 ? used : null, () =>
    [sectionHeading("label-counts", t("page.labels")), ...[...new Set(labels.map(({ question }) => question))].flatMap(list)]);
}
