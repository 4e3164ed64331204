import { answersTo } from "../builder/outline.js";
import { element } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { formWithDataNames, winnerText } from "../tasks/data-names.js";
import { questionTitle } from "../tasks/questions.js";
import { sectionHeading, showSection } from "../ui/section.js";

const MAX_LABELS = 8;
/** Each rating is counted by a search of its own, so longer scales are left out. */
const MAX_RATINGS = 11;

/** @typedef {{name: string, tasks: number, estimated?: boolean}} Count */

/** @type {(page: any) => Promise<void>} shows the commonest labels of each question, by settled tasks */
export async function showLabelCounts(page) {
  const { api, path, project: { kind } } = page;
  const form = await formWithDataNames(page);
  /** @type {{labels: (Count & {question?: string})[], estimated: boolean}} */
  const { labels, estimated } = await api.get(`${path}/labels`);
  /** @type {Parameters<typeof bars>[0][]} */
  const lists = [];
  for (const question of form.questions) {
    const own = labels.filter((label) => label.tasks > 0 && (kind !== "form" || label.question === question.name));
    const counts = ["rating", "pairwise"].includes(question.kind)
      ? await countAnswers(page, form, question)
      : own.sort((a, b) => b.tasks - a.tasks).map((label) => ({ ...label, estimated }));
    const limit = question.kind === "rating" ? MAX_RATINGS : MAX_LABELS;
    const title = kind === "form" && questionTitle(page.project, question.name);
    if (counts.some(({ tasks }) => tasks > 0)) lists.push({ title, counts, limit });
  }
  showSection("label-counts", lists.length > 0 ? lists : null, () =>
    [sectionHeading("label-counts", t("progress.label-counts")), ...lists.flatMap(bars)]);
}

/** @type {(page: any, form: any, question: any) => Promise<Count[]>} in the order of the scale or the sides */
async function countAnswers({ api, path, project: { kind } }, form, question) {
  const answers = answersTo(question);
  const counts = [];
  for (const answer of answers.length > MAX_RATINGS ? [] : answers) {
    const query = new URLSearchParams({ label: String(answer), ...(kind === "form" && { question: question.name }) });
    const found = await api.get(`${path}/task-search/counts?${query}`);
    const name = typeof answer === "number" ? formatCount(answer) : winnerText(form, question, answer);
    counts.push({ name, tasks: found.counts.settled ?? 0 });
  }
  return counts;
}

/** @param {{title: string | false, counts: Count[], limit: number}} list */
function bars({ title, counts, limit }) {
  const max = Math.max(...counts.map(({ tasks }) => tasks));
  const items = counts.slice(0, limit).map(({ name, tasks, estimated }) => element("li", {}, [
    element("bdi", {}, name),
    element("i", { style: { "--share": tasks / max } }),
    element("span", { class: "number" }, estimated ? "≈ " : "", formatCount(tasks)),
  ]));
  const rest = counts.length > limit && element("li", { class: "muted" }, `+ ${formatCount(counts.length - limit)}`);
  return [title && element("h3", { dir: "auto" }, title), element("ul", { class: "lines" }, items, rest)];
}
