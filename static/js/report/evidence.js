// The figures beside a finding, drawn from the numbers in its report.

import { element } from "../dom.js";
import { formatCount, formatDecimal, formatPercent, formatRate } from "../i18n/format.js";
import { locale } from "../i18n/language.js";
import { hasMessage, t } from "../i18n/messages.js";
import { isAlarm, splitName } from "./checks.js";

/**
 * @typedef {import("./checks.js").Report} Report
 * @typedef {[name: string, share: number, text?: string]} Bar
 * @typedef {[heading: string, bars: Bar[]]} Chart
 */

const MAX_BARS = 8;
/** The population stability index from which a shift counts as large, which fills a bar. */
const LARGE_SHIFT = 0.25;

/** @type {(list: any[], weight: (item: any) => number) => any[]} */
const largest = (list, weight) => [...list].sort((a, b) => weight(b) - weight(a)).filter((item) => weight(item) > 0);
/** @type {(name: string, count: number, total: number) => Bar} */
const part = (name, count, total) => {
  const share = (count / total < 0.1 ? formatRate : formatPercent)(count / total);
  return [name, count / total, t("report.part", { part: count, total, share })];
};
/** @type {(name: string, split: string) => string} */
const inSplit = (name, split) => t("report.in-split", { name, split: splitName(split) });

/** @type {(values: any, report: Report) => Chart[]} */
function labelCharts({ question }, report) {
  const labels = report.checks.find(({ id }) => id === "stats.labels")?.values;
  const splits = (labels?.questions ? labels.questions[question]?.values : labels)?.splits ?? [];
  return splits.map((/** @type {any} */ { split, counts, missing }) => {
    const entries = largest(Object.entries(counts), ([, count]) => count);
    const rows = report.inputs.find((input) => input.split === split)?.rows ?? 0;
    const total = question ? entries.reduce((sum, [, count]) => sum + count, 0) : rows - missing;
    // Both the most common and the rarest labels matter.
    const shown = entries.filter((_, index) => index < MAX_BARS / 2 || index >= entries.length - MAX_BARS / 2);
    const bars = shown.sort(([a], [b]) => a.localeCompare(b)).map(([label, count]) => part(label, count, total));
    return [inSplit(t("report.chart.labels"), split), bars];
  });
}

/** @type {Record<string, (values: any, report: Report) => Chart[]>} What checks show besides their flagged rows. */
const CHARTS = {
  "stats.labels": labelCharts,
  "drift.labels": labelCharts,
  "splits.novel": labelCharts,
  "leakage.oversampling": labelCharts,
  "stats.text": ({ splits }) =>
    splits.map((/** @type {any} */ { split, languages }) => [
      inSplit(t("report.chart.languages"), split),
      largest(languages?.found ?? [], ({ share }) => share).map((each) => [languageName(each.language), each.share]),
    ]),
  "leakage.target": ({ features }) => [
    [
      t("report.chart.predicts"),
      largest(features, ({ pps }) => pps).map(({ feature, token, pps }) => [
        token ? `${feature}: ${token}` : feature,
        pps,
      ]),
    ],
  ],
  "leakage.preprocessing": ({ columns }) => [
    [t("report.chart.columns"), columns.map((/** @type {any} */ { column }) => [column, 1, t("report.scaled")])],
  ],
  "leakage.order": ({ splits }) => [
    [t("report.chart.order"), largest(splits, ({ effect }) => effect).map((at) => [splitName(at.split), at.effect])],
  ],
  "pairs.correlation": ({ pairs }) => {
    // A pair is listed once for each measure, and mutual information has no upper bound.
    const ranked = largest(pairs, ({ kind, value }) => (kind.includes("information") ? 0 : Math.abs(value)));
    const distinct = ranked.filter((pair) => pair === ranked.find(({ a, b }) => a === pair.a && b === pair.b));
    /** @type {Bar[]} */
    const bars = distinct.map(({ a, b, value }) => [`${a}, ${b}`, Math.abs(value), formatDecimal(value, 2)]);
    return [[t("report.chart.correlation"), bars]];
  },
  "drift.columns": ({ columns }) => [
    [
      t("report.chart.shift"),
      largest(columns, ({ psi }) => psi).map(({ column, to, psi }) => [
        inSplit(column, to),
        psi / LARGE_SHIFT,
        formatDecimal(psi, 2),
      ]),
    ],
  ],
  "drift.vocabulary": ({ pairs }) => [
    [
      t("report.chart.new-words"),
      pairs.map((/** @type {any} */ pair) => part(splitName(pair.to), pair.new_words, pair.words)),
    ],
  ],
  "drift.multivariate": ({ pairs }) =>
    pairs.map((/** @type {any} */ { to, features }) => [
      inSplit(t("report.chart.telling"), to),
      largest(features, ({ share }) => share).map(({ feature, share }) => [featureName(feature), share]),
    ]),
  "bias.label_rate": ({ columns }) =>
    columns.map((/** @type {any} */ { column, label, groups }) => [
      t("report.chart.rate", { label: String(label), column }),
      largest(groups, ({ n }) => n).map(({ value, rate }) => [String(value), rate]),
    ]),
  "bias.npmi": ({ differences }) => [
    [
      t("report.chart.association"),
      largest(differences, ({ difference }) => Math.abs(difference)).map(({ word, term, other, difference }) => [
        t("report.association", difference > 0 ? { word, term, other } : { word, term: other, other: term }),
        Math.abs(difference) / 2,
        formatDecimal(Math.abs(difference), 2),
      ]),
    ],
  ],
  "labels.agreement": (values) => {
    // A report of an older release does not name its metric.
    const { word_error, nominal, similarity } = values.krippendorff_alpha;
    const alpha = values.krippendorff_alpha[values.metric] ?? word_error ?? nominal ?? similarity;
    const bars = typeof alpha === "number" ? [[t("report.alpha"), alpha, formatDecimal(alpha, 2)]] : [];
    if ("similarity" in values) {
      bars.push([t("report.answer-similarity"), values.similarity, formatDecimal(values.similarity, 2)]);
    }
    return [[t("report.chart.agreement"), /** @type {Bar[]} */ (bars)]];
  },
  "labels.workers": ({ workers }, { settings }) => [
    [
      t("report.chart.accuracy"),
      largest(workers, ({ reliability }) => (reliability === null ? 0 : 2 - reliability)).map((each, rank) => [
        // A version knows its annotators only by pseudonyms. The project's quality page names them.
        settings.source ? t("report.person", { rank: rank + 1 }) : each.worker,
        each.reliability,
      ]),
    ],
  ],
};

/**
 * @param {import("./checks.js").Check} check
 * @param {import("./checks.js").Rows | undefined} rows those that it flags
 * @param {Report} report
 * @param {(question: string) => string} [titleOf]
 */
export function evidence(check, rows, report, titleOf = String) {
  /** @type {(values: any) => any[]} */
  const chartsOf = (values) => (CHARTS[check.id]?.(values, report) ?? []).map((chart) => barChart(chart, false));
  /** @type {[string, any][]} */
  const questions = Object.entries(check.values.questions ?? {});
  const byQuestion = questions
    .filter(([, { verdict }]) => isAlarm(verdict) || verdict === check.verdict)
    .flatMap(([question, { values }]) => [
      element("h3", {}, t("versions.named-value", { name: t("export.question"), value: titleOf(question) })),
      ...chartsOf({ ...values, question }),
    ]);
  const charts = questions.length > 0 ? byQuestion : chartsOf(check.values);
  if (!rows) return charts;
  const total = report.inputs.reduce((sum, input) => sum + input.rows, 0);
  /** @type {(counts: Record<string, number>, name: (key: string) => string) => Bar[]} */
  const bars = (counts, name) =>
    largest(Object.entries(counts), ([, count]) => count).map(([key, n]) => [name(key), n / total, formatCount(n)]);
  const affected = report.inputs.filter(({ split }) => split in rows.splits);
  const kinds = bars(rows.kinds, (kind) => (hasMessage(`flaw.${kind}`) ? t(`flaw.${kind}`) : ""));
  /** @type {Chart[]} */
  const counts = [
    [t("report.chart.affected"), affected.map((at) => part(splitName(at.split), rows.splits[at.split], at.rows))],
    [t("report.chart.kinds"), kinds.filter(([name]) => name !== "")],
    // The columns of a version are Quorum's own.
    [t("report.chart.columns"), report.settings.source ? [] : bars(rows.columns, String)],
  ];
  return [...counts.map((chart) => barChart(chart, true)), ...charts];
}

/**
 * @param {Chart} chart
 * @param {boolean} showsFlaws
 */
function barChart([heading, bars], showsFlaws) {
  const items = bars.slice(0, MAX_BARS).map(([name, share, text = formatPercent(share)]) =>
    element(
      "li",
      {},
      element("bdi", {}, name),
      element("i", { style: { "--share": Math.min(1, Math.max(0, share)) } }),
      element("span", { class: "number" }, text),
    ),
  );
  const list = element("ul", { class: showsFlaws ? "shares flawed" : "shares" }, items);
  return bars.length > 0 && [element("h3", {}, heading), list];
}

/** @param {string} feature a column, or a measure of its texts, as in `title (bytes)` */
function featureName(feature) {
  const [, column, measure] = /^(.*) \((bytes|words|bytes a word)\)$/s.exec(feature) ?? [];
  return measure ? t(`report.feature.${measure.replaceAll(" ", "-")}`, { column }) : feature;
}

/** @param {string} tag */
function languageName(tag) {
  try {
    return new Intl.DisplayNames(locale, { type: "language" }).of(tag) ?? tag;
  } catch {
    return tag;
  }
}
