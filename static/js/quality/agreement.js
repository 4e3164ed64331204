import { element } from "../dom.js";
import { titleOf } from "../fields/values.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { questionTitle } from "../tasks/questions.js";
import { headline } from "../ui/headline.js";
import { termTip } from "../ui/term.js";
import { alphaOf } from "./questions.js";
import { formatCoefficient, gaugeLine } from "./rate-cells.js";

/** Krippendorff (2004): alpha of 0.8 or more is reliable, and below 0.667 supports no conclusions. */
const RELIABLE = 0.8;
const TENTATIVE = 0.667;
const WORST_FIRST = ["low", "tentative", "unsure", "reliable", "one-label"];

/** A project's questions with their titles. One of a single kind has one. */
export function questionsOf(project, { agreement, questions }) {
  const title = titleOf({ name: "label", title: project.question, kind: project.kind });
  return questions?.map((each) => ({ ...each, title: questionTitle(project, each.name) })) ?? [{ title, agreement }];
}

/** How well people agree on each question. A project is as reliable as its weakest one. */
export function agreementSummary(project, questions, people) {
  const judged = questions
    .filter(({ agreement }) => agreement?.tasks > 0)
    .map(({ title, agreement }) => ({ title, alpha: alphaOf(agreement), verdict: verdictOf(alphaOf(agreement)) }))
    .sort((a, b) => WORST_FIRST.indexOf(a.verdict) - WORST_FIRST.indexOf(b.verdict));
  if (judged.length === 0) return withoutAgreement(project);
  const worst = judged[0].verdict;
  const titles = judged.filter(({ verdict }) => verdict === worst).map(({ title }) => title);
  const scope = titles.length < questions.length && t("quality.questions.scope", { names: formatList(titles) });
  // Where all answers must match, a task whose answers differ does not settle.
  const [agree, max] = project.policy.split("/");
  const differing = agree === max ? { state: "contested" } : { max_agreement: 99, sort: "agreement" };
  const link = { class: "button small", href: pageURL(project, "tasks", differing) };
  const outliers = people.filter(({ concerns }) => concerns.some(({ code }) => code === "low_agreement"));
  const names = formatList(outliers.map(({ name }) => name));
  const adviceFor = (verdict) =>
    verdict === "low" && outliers.length > 0 ? t("quality.low-by-people", { names }) : t(`quality.word.${verdict}`);
  const lines = judged.map(({ title, alpha, verdict }) => gaugeLine({
    title: element("b", {}, element("bdi", {}, title)),
    estimate: alpha, format: formatCoefficient, mark: RELIABLE, isLow: verdict === "low",
    remark: [adviceFor(verdict), " ", alpha.isSimilarity && t("quality.by-similarity")],
    action: ["low", "tentative"].includes(verdict) && element("a", link, t("quality.see-differences")),
  }));
  const hint = element("p", { class: "hint" }, t("quality.alpha-hint"), termTip("agreement"));
  const heading = element("div", { class: "row heading" }, element("h2", {}, t("quality.by-question")), hint);
  const list = element("ul", { class: "lines gauges" }, lines);
  return [headline(t(`quality.verdict.${worst}`), scope), element("section", {}, heading, list)];
}

function withoutAgreement(project) {
  const [reason, next] = project.policy.endsWith("/1")
    ? [t("quality.none-single"), step(project, "settings", t("quality.next.quorum"))]
    : [t("quality.none-yet"), step(project, "progress", t("quality.next.progress"))];
  return [headline(t("quality.none"), reason), next].filter(Boolean);
}

function verdictOf({ value, interval }) {
  if (value === null) return "one-label";
  // An interval that spans both limits supports neither verdict.
  if (interval === null || (interval.low < TENTATIVE && interval.high >= RELIABLE)) return "unsure";
  if (value >= RELIABLE) return "reliable";
  return value >= TENTATIVE ? "tentative" : "low";
}

function step(project, page, label) {
  const link = element("a", { class: "button primary", href: pageURL(project, page) }, label);
  return mayOpen(project, page) && element("p", {}, link);
}
