// How a trained model did on the speech that was set aside. Only the server's outcome may call a change a gain.

import { actionButton, element, flexRow, stack, tightStack } from "../dom.js";
import { formatCount, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { icon } from "../player/icons.js";
import { markAgainst } from "../review/differences.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { noticeBox } from "../ui/notice.js";
import { busyButton } from "../ui/row-action.js";
import { said } from "../ui/said.js";
import { table } from "../ui/table.js";
import { exampleExcerpt } from "./example-excerpt.js";
import { muted, paragraph, roughTime } from "./parts.js";

/** @typedef {import("./state.js").Result} Result */
/** @typedef {import("./state.js").Example} Example */
/** @typedef {import("../api.js").API} API */

/** @type {HTMLAudioElement | null} only one example plays at a time */
let playing = null;

/** @type {(result: Result, testSeconds: number) => string[]} */
export function resultHeadline({ outcome, leaning, only_these_recordings: isNarrow, ...counts }, testSeconds) {
  const time = roughTime(testSeconds);
  if (leaning) return [t(`speech.result.leaning-${leaning}`), t("speech.result.few-clips", { time })];
  const fewer = counts.errors_before - counts.errors_after;
  if (outcome === "unclear") return [t("speech.result.unclear"), t(`speech.result.${fewer ? "luck" : "tested"}`, { time })];
  // Rounded down, so that 100% means that no mistake is left.
  const share = formatPercent(Math.floor((100 * fewer) / counts.errors_before) / 100);
  const scope = isNarrow ? "-here" : "";
  return [t(`speech.result.${outcome}${scope}`, { share }), t(`speech.result.tested${scope}`, { time })];
}

/** @param {Result} result */
export function errorSentence(result) {
  if (result.errors_after === result.errors_before) return t("speech.errors.same", errorRates(result));
  return t(`speech.errors.${result.leaning ?? result.outcome}`, errorRates(result));
}

/**
 * Whether the test speaks against the trained model: it is worse, may well be, or gets stuck where its base did not.
 *
 * @param {Result} result
 */
export function hasSetback({ outcome, leaning, runaways_before: before, runaways_after: after }) {
  return (leaning ?? outcome) === "worse" || (outcome !== "better" && after > before);
}

/** @type {(api: API, result: Result) => HTMLElement} */
export function testResult(api, result) {
  const example = typicalExample(result);
  const errors = tightStack(
    element("h3", {}, errorSentence(result)),
    bars(errorRates(result)),
    runawayNotice(api, result),
    example && heard(api, example, ["before", "after"]),
    paragraph(
      t("speech.fixed", { count: result.fixed_words }), " ", t("speech.spoiled", { count: result.spoiled_words })),
    flexRow(
      examplesButton(api, t("speech.improved"), result.improved),
      examplesButton(api, t("speech.worsened"), result.worsened),
    ),
    result.leaked_clips > 0 && muted(t("speech.leaked", { count: result.leaked_clips })),
    muted(result.base_had_glossary && [t("speech.with-glossary"), " "], t("speech.other-voices")),
  );
  return element("div", { class: "test-result" }, errors, termResults(result.terms));
}

/**
 * An excerpt that changed in the direction of the bars. A runaway is taken if it accounts for most of that change.
 *
 * @param {Result} result
 */
function typicalExample(result) {
  const change = result.errors_after - result.errors_before;
  const isWorse = change > 0;
  const others = result.without_runaways;
  const isDueToRunaways = !others || (others.errors_after - others.errors_before) / change < 0.5;
  const runaway = result.runaways.find(({ model }) => model === (isWorse ? "trained" : "base"));
  const example = (isDueToRunaways && runaway) || (isWorse ? result.worsened : result.improved).at(0);
  return example && exampleExcerpt(example, isWorse);
}

/** @type {(api: API, result: Result) => HTMLElement | false} */
function runawayNotice(api, { runaways, runaways_before: before, runaways_after: after, without_runaways: others }) {
  if (before + after === 0) return false;
  return noticeBox("warn", "note", [
    after > 0 && paragraph(t("speech.runaway.trained", { count: after })),
    before > 0 && paragraph(t("speech.runaway.base", { count: before })),
    others && paragraph(t(`speech.runaway.others.${others.outcome}`, errorRates(others))),
  ], examplesButton(api, t("speech.runaway.show"), runaways));
}

/**
 * Wrong words in 100, with a decimal where whole numbers would distort the change.
 *
 * @param {import("./state.js").ErrorCounts} counts
 */
function errorRates({ words, errors_before: errorsBefore, errors_after: errorsAfter }) {
  const rates = [errorsBefore, errorsAfter].map((errors) => (100 * errors) / Math.max(1, words));
  const scale = Math.min(...rates) < 3 || Math.abs(rates[0] - rates[1]) < 1 ? 10 : 1;
  const [before, after] = rates.map((rate) => Math.round(rate * scale) / scale);
  return { before, after };
}

/** @param {{before: number, after: number}} rates */
function bars(rates) {
  const max = Math.max(rates.before, rates.after, 1);
  return element("dl", { class: "error-bars" }, Object.entries(rates).map(([name, value]) => element(
    "div",
    { class: name },
    element("dt", {}, t(`speech.example.${name}`)),
    element("dd", {}, element("progress", { max, value, "aria-hidden": "true" })),
    element("dd", {}, element("b", {}, formatCount(value))),
  )));
}

/** @type {(api: API, example: Example, lines: ("truth" | "before" | "after")[]) => HTMLElement} */
function heard(api, example, lines) {
  const quotes = lines.map((name) => [
    element("dt", { class: "caption" }, t(`speech.example.${name}`)),
    said(markAgainst(example[name], example.truth), { tag: "dd" }),
  ]);
  return element("div", { class: "heard" }, element("dl", {}, quotes), listenButton(api, example.task));
}

/** @type {(api: API, task: number) => HTMLElement} */
function listenButton(api, task) {
  const audio = element("audio", { preload: "none", src: api.url(`/tasks/${task}/audio`) });
  const toggle = () => {
    if (!audio.paused) return audio.pause();
    playing?.pause();
    playing = audio;
    return audio.play();
  };
  const button = busyButton("button icon small", [], toggle, { "aria-label": t("speech.listen") });
  const showState = () => {
    button.ariaPressed = String(!audio.paused);
    button.replaceChildren(icon(audio.paused ? "play" : "pause"));
  };
  for (const event of ["play", "pause"]) audio.addEventListener(event, showState);
  showState();
  // As a part of the page, the sound stops when its example is closed.
  return element("div", {}, button, audio);
}

/** @type {(api: API, title: string, examples: Example[]) => HTMLElement | false} */
function examplesButton(api, title, examples) {
  const list = () => stack(examples.map((example) => heard(api, example, ["truth", "before", "after"])));
  const open = () => openDialog(title, list(), closeButton());
  return examples.length > 0 && actionButton("button small quiet", title, open);
}

/** @param {import("./state.js").Term[]} terms */
function termResults(terms) {
  if (terms.length === 0) return muted(t("speech.terms.none"));
  const sum = (/** @type {"count" | "before" | "after"} */ key) => terms.reduce((total, term) => total + term[key], 0);
  const title = t("speech.terms.title", { total: sum("count"), before: sum("before"), after: sum("after") });
  const rows = terms.map(({ term, heard_as: heardAs, count: total, before, after }) => [
    said(term),
    element("span", { class: "muted" }, said(heardAs ?? "–")),
    element("span", { class: "muted" }, t("speech.terms.right", { right: before, total })),
    element("b", { class: after < total / 2 && "needs-look" }, t("speech.terms.right", { right: after, total })),
  ]);
  const headers = ["truth", "heard-as", "before", "after"].map((name) => t(`speech.example.${name}`));
  const scores = table(t("speech.words.title"), headers, rows, [2, 3]);
  return tightStack(element("h3", {}, title), scores, muted(t("speech.terms.untested")));
}
