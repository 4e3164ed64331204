// Draws the JSON of an evaluation, `quorum.evaluation/1`.

import { element } from "../dom.js";
import { formatCount, formatDecimal, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { table } from "../ui/table.js";

/**
 * @typedef {{id: string, text?: string, truth: string, baseline?: string, prediction: string}} Example
 * @typedef {{subset: string, rows: number, metric: string, model: string, value: number, interval?: number[],
 *   difference?: number, difference_interval?: number[], outcome?: "better" | "worse" | "unclear",
 *   leaning?: "better" | "worse"}} Score
 * @typedef {{column: string, slice: string, rows: number, model: string, value: number, baseline?: number,
 *   worse?: boolean, examples: Example[]}} Slice
 * @typedef {{metric?: string, scores: Score[], slices: Slice[], warnings: string[],
 *   models: {name: string, examples: Example[], runaways: Example[], runaway_rows: number}[],
 *   leakage: {verdict: string}[]}} Evaluation
 */

const TONES = { better: "pass", worse: "fail", unclear: "skipped" };
const MAX_WORSE_SLICES = 20;
const MAX_SLICES = 200;

/** The metrics that are not shares, and so are not shown as percentages. */
const DECIMAL_METRICS = ["mae", "kendall_tau"];

/** @type {(metric: string, value: number | undefined) => string} */
const figure = (metric, value) => {
  if (typeof value !== "number") return "–";
  return DECIMAL_METRICS.includes(metric) ? formatDecimal(value, 2) : formatRate(value);
};
/** @type {(metric: string, value: number) => string} */
const change = (metric, value) =>
  (value > 0 ? "+" : "") + (DECIMAL_METRICS.includes(metric) ? formatDecimal(value, 2) : formatDecimal(value * 100, 1));
/** The metric that decides which model is better. An evaluation that does not name it lists it first. */
const decisiveMetric = (/** @type {Evaluation} */ result) => result.metric ?? result.scores[0].metric;
const remark = (/** @type {string} */ text) => element("p", { class: "muted" }, text);

/** @type {(title: string, ...content: unknown[]) => HTMLElement} */
const section = (title, ...content) => element("section", { class: "stack tight" }, element("h3", {}, title), content);

/**
 * The conclusion: how each model does. Leaked examples flatter a model, so they count only if there are no others.
 *
 * @param {Evaluation} result
 */
export function conclusion(result) {
  const { scores, models } = result;
  const subset = scores.some((score) => score.subset === "not_leaked") ? "not_leaked" : "all";
  const decisive = scores.filter((score) => score.subset === subset && score.metric === decisiveMetric(result));
  const sentences = decisive.slice(models.length > 1 ? 1 : 0).map(({ model, outcome, leaning, metric, value }) =>
    outcome
      ? t(leaning ? `evaluation.leaning.${leaning}` : `evaluation.is.${outcome}`, { model, baseline: models[0].name })
      : t("evaluation.single", { model, metric: t(`evaluation.metric.${metric}`), value: figure(metric, value) }),
  );
  return [sentences.join(" "), ...(subset === "all" ? [] : [" ", element("span", { class: "muted" }, t("evaluation.leaks-aside"))])];
}

/** @param {Evaluation} result */
export function resultSections(result) {
  const { scores, warnings, models, leakage } = result;
  const isCompared = models.length > 1;
  const subsets = [...new Set(scores.map(({ subset }) => subset))];
  const isUnchecked = leakage.every(({ verdict }) => verdict === "skipped");
  const cautions = [...warnings, ...(isUnchecked ? [t("evaluation.unchecked")] : [])];
  const worse = result.slices.filter((slice) => slice.worse);
  if (worse.length > 0) cautions.push(t("evaluation.worse-in", { slice: sliceName(worse[0]), model: worse[0].model }));
  const stuck = models.filter(({ runaway_rows: count }) => count > 0);
  cautions.push(...stuck.map(({ name: model, runaway_rows: count }) => t("evaluation.runaway-count", { model, count })));
  const errors = models.slice(isCompared ? 1 : 0).filter(({ examples }) => examples.length > 0);
  return [
    ...cautions.map((text) => element("p", { class: "notice warn" }, text)),
    remark(t("evaluation.intervals")),
    ...subsets.map((subset) => scoreSection(scores.filter((score) => score.subset === subset), isCompared)),
    ...(result.slices.length > 0 ? [sliceSection(result)] : []),
    ...stuck.map(({ name: model, runaways }) => {
      const title = t("evaluation.runaways", { model });
      return section(title, exampleTable(title, runaways, model, result));
    }),
    ...errors.map(({ name: model, examples }) => {
      const title = t(isCompared ? "evaluation.new-errors" : "evaluation.errors", { model });
      return section(title, exampleTable(title, examples, model, result));
    }),
  ];
}

/**
 * @param {Score[]} scores of one subset
 * @param {boolean} isCompared
 */
function scoreSection(scores, isCompared) {
  const name = t(`evaluation.subset.${scores[0].subset}`);
  const title = `${name} (${formatCount(scores[0].rows)})`;
  const headers = ["metric", "model", "score", ...(isCompared ? ["change"] : [])];
  const rows = scores.map(({ metric, model, value, interval, difference, difference_interval: range, outcome }) =>
    [
      t(`evaluation.metric.${metric}`),
      [element("bdi", {}, model), outcome ? element("div", {}, outcomeMark(outcome)) : ""],
      estimate(value, interval, (end) => figure(metric, end)),
      estimate(difference, range, (end) => change(metric, end)),
    ].slice(0, headers.length),
  );
  return section(title, table(title, headers.map((key) => t(`evaluation.heading.${key}`)), rows, [2, 3]));
}

/** @param {keyof TONES} outcome */
function outcomeMark(outcome) {
  return element("span", { class: `verdict ${TONES[outcome]}` }, t(`evaluation.outcome.${outcome}`));
}

/**
 * @param {number | undefined} value
 * @param {number[] | undefined} interval
 * @param {(value: number) => string} format
 */
function estimate(value, interval, format) {
  if (typeof value !== "number") return "–";
  const range = interval && t("evaluation.range", { low: format(interval[0]), high: format(interval[1]) });
  return [element("bdi", {}, format(value)), element("div", { class: "hint" }, range)];
}

/** @param {Evaluation} result */
function sliceSection(result) {
  const { slices, models } = result;
  const isCompared = models.length > 1;
  const metric = t(`evaluation.metric.${decisiveMetric(result)}`);
  const rate = (/** @type {number | undefined} */ value) => figure(decisiveMetric(result), value);
  const worse = slices.filter((slice) => slice.worse);
  const findings = worse.slice(0, MAX_WORSE_SLICES).map((slice) => {
    const values = { model: slice.model, metric, value: rate(slice.value), baseline: rate(slice.baseline) };
    return [
      element("h4", {}, sliceName(slice)),
      remark(t("evaluation.slice-change", values)),
      exampleTable(sliceName(slice), slice.examples, slice.model, result),
    ];
  });
  const headers = ["slice", "model", "examples"].map((key) => t(`evaluation.heading.${key}`));
  headers.push(metric, ...(isCompared ? [models[0].name] : []));
  const rows = slices.slice(0, MAX_SLICES).map((slice) => {
    const cells = [sliceName(slice), slice.model, formatCount(slice.rows), rate(slice.value), rate(slice.baseline)];
    return cells.slice(0, headers.length);
  });
  const total = formatCount(slices.length);
  const title = t("evaluation.slice-list", { shown: formatCount(rows.length), total });
  return section(
    t("evaluation.slices"),
    isCompared && element("p", {}, t("evaluation.worse-slices", { worse: formatCount(worse.length), total })),
    findings,
    element("details", { open: !isCompared }, element("summary", {}, title), table(title, headers, rows, [2, 3, 4])),
  );
}

/** @param {Slice} slice */
function sliceName({ column, slice }) {
  return t("versions.named-value", { name: column === "text length" ? t("evaluation.length") : column, value: slice });
}

/**
 * @param {string} title
 * @param {Example[]} examples
 * @param {string} model
 * @param {Evaluation} result
 */
function exampleTable(title, examples, model, { models }) {
  const headers = [t("evaluation.heading.example"), t("evaluation.heading.truth"), model];
  if (model !== models[0].name) headers.push(models[0].name);
  const rows = examples.map(({ id, text, truth, prediction, baseline }) =>
    [text ?? id, truth, prediction, baseline].slice(0, headers.length).map((cell) => said(cell || "–")),
  );
  return table(title, headers, rows);
}
