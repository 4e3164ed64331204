import { element } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatCount, formatDate, formatDuration, formatPercent, withinSentence } from "../i18n/format.js";
import { t, tNodes } from "../i18n/messages.js";
import { winnerName } from "../tasks/data-names.js";
import { questionTitle, splitLabel } from "../tasks/questions.js";
import { said } from "../ui/said.js";
import { sectionHeading } from "../ui/section.js";
import { gaugeLine } from "./rate-cells.js";

/** The server marks nobody with fewer compared answers. */
const MIN_ANSWERS = 10;

/** @type {(project: any, annotators: any[], active: any[]) => HTMLElement[]} one figure for each, the lowest first */
export function peopleLines(project, annotators, active) {
  const sorted = [...annotators].sort((a, b) => (a.score.value ?? 2) - (b.score.value ?? 2));
  const mark = sorted[Math.floor(sorted.filter(({ score }) => score.value !== null).length / 2)]?.score.value;
  return sorted.map(({ id, name, answers, score, labels }) => {
    const concerns = active.find((person) => person.id === id)?.concerns ?? [];
    const href = pageURL(project, "tasks", { annotator: id });
    const link = { class: "button small", href, "aria-label": t("progress.look.answers-of", { name }) };
    const count = element("span", { class: "note muted" }, t("quality.answers", { count: answers }));
    return gaugeLine({
      title: [element("b", {}, element("bdi", {}, name)), " ", count],
      estimate: score, format: formatPercent, mark, isLow: concerns.length > 0,
      remark: describeConcerns(concerns) || (labels.compared < MIN_ANSWERS && t("quality.word.unsure")),
      action: element("a", link, t("progress.look.answers")),
    });
  });
}

/** @type {(concerns: any[]) => string} why somebody needs a look */
export function describeConcerns(concerns) {
  return concerns.map(({ code, value, answers, others, since }) => {
    const key = `progress.concern.${code.replaceAll("_", "-")}`;
    if (since) return t(key, { day: formatDate(since) });
    // This concern looks at recent answers only, so its figure would contradict the one for all answers.
    if (code === "low_agreement") return t(key);
    const format = code.startsWith("faster") ? formatDuration : formatPercent;
    const sentence = t(key, { value: format(value), count: answers });
    if (!others) return sentence;
    const [low, high] = [format(others.low), format(others.high)];
    return `${sentence} ${t(low === high ? "progress.look.others-all" : "progress.look.others", { value: low, low, high })}`;
  }).join(" · ");
}

/** @type {(project: any, activity: {disagreements: any[], examined_tasks: number}) => HTMLElement[]} */
export function disagreements(project, { disagreements: pairs, examined_tasks: count }) {
  const title = project.answer_shape === "text" ? t("progress.pairs.words") : t("progress.pairs.labels");
  const addRule = element("a", { href: pageURL(project, "settings") }, t("progress.pairs.add-rule"));
  const isForm = project.answer_shape === "form";
  const items = pairs.map((pair) => {
    const [first, second] = [pair.first, pair.second].map((name) => said(labelName(project, name)));
    const question = isForm && [element("bdi", {}, withinSentence(questionTitle(project, splitLabel(pair.first).question))), ": "];
    const text = element("span", {}, question, tNodes("progress.pairs.pair", { first, second }));
    return element("li", {}, text, element("b", { class: "number" }, formatCount(pair.tasks)));
  });
  return [
    sectionHeading("disagreements", title, mayOpen(project, "settings") && addRule),
    element("ul", { class: "lines pairs" }, items),
    element("p", { class: "hint" }, t("progress.pairs.sample", { count })),
  ];
}

/** @type {(project: any, name: string) => string} an answer to a comparison is named after the column that it prefers */
function labelName({ form, answer_shape: shape }, name) {
  const { question, label } = shape === "form" ? splitLabel(name) : { question: form.questions[0].name, label: name };
  const asked = form.questions.find((/** @type {any} */ each) => each.name === question);
  return asked?.kind === "pairwise" ? winnerName(form, asked, label) : label;
}
