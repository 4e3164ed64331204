// The sentences that sum up a judge's figures. They claim a difference only if chance would rarely give it.

import { t } from "../../i18n/messages.js";

/**
 * @typedef {import("./subject.js").Subject} Subject
 * @typedef {{label: string, verdict: string, tasks: number}} Cell
 */

const RISK = 0.05;
/** The number of standard errors between an estimate and an end of its 95% interval. */
const Z_95 = 1.96;
/** A slice that differs by less than this part of the scale is not worth a heading, however certain that is. */
const MIN_SLICE_DIFFERENCE = 0.03;

/** @type {(subject: Subject, figures: any) => string[]} the page's answer, and what follows from it */
export function figureHeadline(subject, figures) {
  const { corrected: { value, interval }, judge } = subject.figureOf(figures);
  const sentence = (/** @type {string} */ key, /** @type {number} */ figure, /** @type {number} */ tasks) =>
    t(key, { figure: subject.format(figure), tasks: subject.counted(tasks), name: subject.name });
  if (value === null) {
    if (judge === null && figures.judged > 0) return [t("judge.basis.graded-some", { judged: figures.judged, tasks: subject.counted(figures.tasks) }), t("judge.few-verdicts")];
    const reason = t(`judge.uncorrected.${figures.problem?.replaceAll("_", "-") ?? "too-few-labels"}`);
    return [judge === null ? t("judge.no-verdicts") : sentence(`judge.own.${subject.wording}`, judge, figures.judged), reason];
  }
  const alone = judge === null ? "" : sentence(figures.judged < figures.tasks ? "judge.alone.some" : "judge.alone", judge, figures.judged);
  if (figures.basis === "all_labeled" && (interval === null || interval.low === interval.high)) {
    return [sentence(`judge.exact.${subject.wording}`, value, figures.tasks), `${t("judge.all-labeled")} ${alone}`.trim()];
  }
  const range = interval ? t("judge.between", { low: subject.format(interval.low), high: subject.format(interval.high) }) : "";
  return [sentence(`judge.about.${subject.wording}`, value, figures.tasks), `${range} ${alone}`.trim()];
}

/** @type {(subject: Subject, figures: any) => string} for the table of people against the judge */
export function tableHeading(subject, figures) {
  const leaning = figures.basis !== null && (subject.kind === "rating" ? ratingLeaning : answerLeaning)(subject, figures);
  return leaning || t("judge.matched", { matched: figures.matched, tasks: subject.counted(figures.compared) });
}

/** @type {(subject: Subject, figures: any) => string | null} */
function ratingLeaning(subject, figures) {
  const higher = tasksIn(figures, ({ label, verdict }) => Number(verdict) > Number(label));
  const lower = tasksIn(figures, ({ label, verdict }) => Number(verdict) < Number(label));
  if (signTest(higher, lower) >= RISK || !holdsForGroups(figures, figures.mean)) return null;
  const values = { higher, lower, tasks: subject.counted(figures.compared) };
  return t(higher > lower ? "judge.rates-higher" : "judge.rates-lower", values);
}

/** @type {(subject: Subject, figures: any) => string | null} names the answer that the judge overuses most clearly */
function answerLeaning(subject, figures) {
  /** @type {string[]} */
  const answers = figures.answers;
  // With two answers, one is overused exactly if the other is underused, so there is only one test.
  const risk = answers.length === 2 ? RISK : RISK / answers.length;
  const [worst] = answers
    .map((answer) => {
      const added = tasksIn(figures, ({ label, verdict }) => verdict === answer && label !== answer);
      const missed = tasksIn(figures, ({ label, verdict }) => label === answer && verdict !== answer);
      return { answer, added, chance: added > missed ? signTest(added, missed) : 1 };
    })
    .filter(({ answer, chance }) =>
      chance < risk && holdsForGroups(figures, figures.shares.find((/** @type {any} */ share) => share.answer === answer)))
    .sort((a, b) => a.chance - b.chance);
  if (!worst) return null;
  const others = tasksIn(figures, ({ label }) => label !== worst.answer);
  const values = { name: subject.nameOf(worst.answer), wrong: worst.added, tasks: subject.counted(others) };
  if (subject.goodAnswer === null) return t("judge.overuses", values);
  return t(worst.answer === subject.goodAnswer ? "judge.too-lenient" : "judge.too-strict", values);
}

/**
 * Tasks of one group tend to err together, which a sign test ignores. The corrected figure's interval allows for that.
 *
 * @type {(figures: any, figure: import("./subject.js").Figure | undefined) => boolean}
 */
function holdsForGroups(figures, figure) {
  if (!hasGroups(figures)) return true;
  const { corrected: { interval = null } = {}, judge = null } = figure ?? {};
  return interval !== null && judge !== null && (judge < interval.low || judge > interval.high);
}

/** @type {(figures: any) => boolean} whether the sample has tasks that were drawn together */
export function hasGroups({ basis, sample }) {
  return basis === "sample" && sample.groups < sample.labeled;
}

/** @type {(subject: Subject, figures: any) => {value: string, isLower: boolean} | null} the slice that differs most clearly */
export function outstandingSlice(subject, figures) {
  const overall = subject.figureOf(figures).corrected.value;
  if (overall === null) return null;
  const minDifference = MIN_SLICE_DIFFERENCE * (subject.limits.high - subject.limits.low);
  /** @type {any[]} */
  const slices = figures.slices;
  const measured = slices.flatMap((slice) => {
    const { value, interval } = subject.figureOf(slice).corrected;
    if (value === null || interval === null) return [];
    const [difference, isLower] = [Math.abs(value - overall), value < overall];
    const standardError = (isLower ? interval.high - value : value - interval.low) / Z_95;
    return { value: slice.value, isLower, difference, chance: normalTails(difference / standardError) };
  });
  // Among many slices some are unlucky, so they share the chance of a false alarm.
  const [clearest] = measured
    .filter(({ difference, chance }) => difference >= minDifference && chance < RISK / measured.length)
    .sort((a, b) => Number(b.isLower) - Number(a.isLower) || a.chance - b.chance || b.difference - a.difference);
  return clearest ? { value: clearest.value, isLower: clearest.isLower } : null;
}

/** @type {(subject: Subject, figures: any, column: string) => string} */
export function sliceHeading(subject, figures, column) {
  const slice = outstandingSlice(subject, figures);
  if (slice) {
    const key = `judge.slice.${slice.isLower ? "lower" : "higher"}.${subject.wording}`;
    return t(key, { slice: slice.value || t("judge.slice.empty"), name: subject.name });
  }
  const measured = figures.slices.filter((/** @type {any} */ each) => subject.figureOf(each).corrected.value !== null);
  return t(measured.length > 1 ? "judge.slice.unclear" : "judge.slice.too-few", { column });
}

/** @param {{basis: string | null, agreement: {person: any, judge: any, difference: import("./subject.js").Estimate}}} figures */
export function agreementHeading({ basis, agreement: { person, judge, difference: { interval } } }) {
  if (basis === null) return t("judge.agreement.labeled");
  if (interval === null || (interval.low <= 0 && interval.high >= 0)) return t("judge.agreement.unclear");
  return t(person.value > judge.value ? "judge.agreement.person-better" : "judge.agreement.judge-better");
}

/** @type {(figures: {table: Cell[]}, isCounted: (cell: Cell) => boolean) => number} */
function tasksIn({ table }, isCounted) {
  return table.filter(isCounted).reduce((sum, { tasks }) => sum + tasks, 0);
}

/** @type {(heads: number, tails: number) => number} the chance that a fair coin gives so uneven a result */
function signTest(heads, tails) {
  const tosses = heads + tails;
  let [chance, logTerm] = [0, -tosses * Math.LN2];
  for (let count = 0; count <= Math.min(heads, tails); count++) {
    chance += Math.exp(logTerm);
    logTerm += Math.log((tosses - count) / (count + 1));
  }
  return Math.min(1, 2 * chance);
}

/** @type {(z: number) => number} a tight upper bound on the chance of a normal value beyond ±z (Mills' inequality) */
function normalTails(z) {
  return (Math.sqrt(2 / Math.PI) * Math.exp((-z * z) / 2)) / z;
}
