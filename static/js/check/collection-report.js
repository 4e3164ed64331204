// The report of several subsets: a line for each, and their problems, each listed once.

import { element, flexRow, folded } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { language } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { acceptButton, acceptedList } from "../report/acceptance.js";
import { isDefect, observationsOf, problemName, splitName } from "../report/checks.js";
import { quotedRows } from "../report/examples.js";
import { fitnessOf } from "../report/headline.js";
import { adviceOf, wordingByStatement, wordingOfObservation } from "../report/problem-sentences.js";
import { headed, withoutQuestions } from "../report/reading.js";
import { observationsSection, problemsTitle } from "../report/report-view.js";
import { busyButton } from "../ui/row-action.js";
import { verdict } from "../ui/status.js";
import { table } from "../ui/table.js";
import { resultURL } from "./context.js";
import { decisionsOf, locateRow } from "./file-report.js";
import { planLine } from "./plan-text.js";

/**
 * @typedef {import("../report/checks.js").Report} Report
 * @typedef {import("../report/checks.js").Problem} Problem
 * @typedef {import("./context.js").Context} Context
 */

const MAX_BUTTONS = 6;
/** @type {Record<string, "pass" | "warn" | "fail" | "skipped">} */
const LOOKS = { fail: "fail", warn: "warn", pass: "pass", unchecked: "skipped", small: "skipped" };

/**
 * Checks one subset in full, or else all of them. What was cleaned for one does not apply to the others.
 *
 * @type {(context: Context, check: any, subset?: string) => Promise<void>}
 */
export const openSubset = ({ run }, { settings }, subset) =>
  run({ ...settings, subset, drop: undefined, drop_unless_accepted: undefined, divide: undefined });

/** @type {(context: Context, checked: import("./file-report.js").Checked) => unknown[]} */
export function collectionBody(context, { check, report, findings, plan }) {
  const problems = withoutQuestions(report.problems ?? [], findings);
  const listed = problems.filter(isDefect);
  const decisions = decisionsOf(context, check, report);
  /** @type {(name: string, look: string) => HTMLElement} */
  const open = (name, look) => busyButton(`button small ${look}`, element("bdi", {}, name), () => openSubset(context, check, name), {
    "aria-label": t("check.subsets.open", { name }),
  });
  const view = (/** @type {Problem} */ problem) => {
    const article = groupView(problem, report, (name) => open(name, ""), planLine(plan, problem, false));
    // The API names a problem by its id and its splits.
    const isUnique = problems.filter(({ id }) => id === problem.id).length === 1;
    const { accept } = decisions;
    if (accept && isUnique && isDefect(problem) && problem.accept.length > 0) {
      article.lastElementChild?.append(acceptButton(article, (reason) => accept({ problem: problem.id, reason })));
    }
    return article;
  };
  const checks = [report, ...Object.values(report.subsets ?? {})].flatMap((each) => each.checks);
  return [
    headed(t("check.subsets"), t("check.subsets.hint"), subsetTable(report, listed, (name) => open(name, "quiet")), across(report)),
    (listed.length > 0 || report.doubts) && headed(problemsTitle(report, listed.length), null, listed.map(view)),
    observationsSection(observationsOf(problems).map(view)),
    element("div", { class: "folds" }, acceptedList({ ...report, checks }, decisions)),
    element("p", {}, element("a", { href: resultURL(context, "report.json"), download: true }, t("report.save-json"))),
  ];
}

/** @type {(report: Report, problems: Problem[], open: (name: string) => Node) => HTMLElement} */
function subsetTable({ subsets = {}, unreadable = [] }, problems, open) {
  const measured = Object.entries(subsets).map(([name, own]) => {
    const found = problems.filter((problem) => problem.subsets?.includes(name));
    const fitness = found[0]?.severity ?? fitnessOf({ ...own, problems: [] });
    const sizes = own.inputs.map(({ split, rows }) => (split === "data" ? "" : `${splitName(split)} `) + formatCount(rows));
    const names = [...new Set(found.map(({ id }) => problemName(id)))];
    return { name, cells: [open(name), sizes.join(" · "), verdict(LOOKS[fitness], t(`check.subsets.mark.${fitness}`)), names.join(" · ")] };
  });
  const failed = unreadable.map(({ subset: name, message }) => ({
    name,
    cells: [open(name), "", verdict("fail", t("check.subsets.mark.unreadable")), element("span", { lang: "en", dir: "ltr" }, message)],
  }));
  const rows = [...measured, ...failed].sort((a, b) => a.name.localeCompare(b.name, language, { numeric: true }));
  const headers = [t("check.subsets.name"), t("reading.rows"), t("check.subsets.verdict"), t("check.subsets.problems")];
  return element("div", { class: "subsets dense" }, table(t("check.subsets"), headers, rows.map(({ cells }) => cells)));
}

/** @param {Report} report */
function across({ across: found }) {
  const total = found?.equal_inputs.reduce((sum, { rows }) => sum + rows, 0) ?? 0;
  const text = language === "en" ? found?.summary : total > 0 && t("check.subsets.shared", { total });
  return text ? element("p", { class: "caption" }, text) : null;
}

/** @type {(problem: Problem, report: Report, open: (name: string) => Node, status?: Node) => HTMLElement} quotes the subset that is harmed most */
function groupView(problem, report, open, status) {
  const { id, severity } = problem;
  const name = problemName(id);
  const names = subsetsWith(problem, report);
  const worst = report.subsets?.[names[0]];
  const own = (worst && counterpart(problem, worst)) ?? problem;
  const wording = (isDefect(problem) ? wordingByStatement : wordingOfObservation)(own, worst ?? report);
  const statement = [worst && [element("b", {}, element("bdi", {}, names[0])), ": "], wording.heading];
  const total = Object.keys(report.subsets ?? {}).length;
  const heading = worst ? t("check.subsets.problem", { name, part: names.length, total }) : t("check.subsets.problem-of-all", { name });
  const rest = names.slice(MAX_BUTTONS);
  const details = [
    wording.paragraphs,
    quotedRows(own.quotes ?? [], { locate: locateRow }),
    status,
    element("p", { class: "muted" }, adviceOf(own)),
    names.length > 0 && flexRow(t("check.subsets.in-full"), names.slice(0, MAX_BUTTONS).map(open)),
    rest.length > 0 && element("p", { class: "caption" }, t("check.subsets.also", { names: formatList(rest) })),
  ];
  const article = element("article", { class: `finding grouped ${severity}`, "aria-label": name });
  if (severity === "minor") {
    article.append(element("div", {}, folded(statement, element("p", {}, heading), details)));
  } else {
    const mark = element("p", { class: "finding-share" }, verdict(severity, t(`report.mark.${severity}`)));
    article.append(mark, element("div", {}, element("h3", {}, heading), element("p", {}, statement), details));
  }
  article.append(element("div", { class: "finding-actions" }));
  return article;
}

/** @type {(problem: Problem, subset: Report) => Problem | undefined} returns a subset's own form of a problem */
function counterpart({ id, severity }, { problems = [] }) {
  return [...problems, ...observationsOf(problems)].find((each) => each.id === id && each.severity === severity);
}

/** @type {(problem: Problem, report: Report) => string[]} an observation beside a defect names only its first subset */
function subsetsWith(problem, { subsets = {} }) {
  const first = problem.observation?.subset;
  if (!problem.defect || !first) return problem.subsets ?? [];
  return [first, ...Object.keys(subsets).filter((name) => name !== first && counterpart(problem, subsets[name]))];
}
