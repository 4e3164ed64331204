import { byId, element, renderIfChanged } from "../dom.js";
import { formatCount, formatPercent, formatPlural, formatRate } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { ModelView } from "./model-view.js";
import { errorRateCell, formatInterval, matchRateCell, withTrend } from "./rate-cells.js";
import { table } from "../ui/table.js";

/** Krippendorff (2004): alpha of 0.8 or more is reliable, and below 0.667 supports no conclusions. */
const RELIABLE = 0.8;
const TENTATIVE = 0.667;

/** Badge texts by the reason for the pause. */
const PAUSED = { gold: "paused: gold", manager: "paused" };

/** The Quality section: inter-annotator agreement and each annotator's reliability. */
export class QualityView {
  #api;
  #path;
  #isText;
  #models;
  #mayPause;
  #notice = new Notice(byId("reliability-notice"));

  /** @param {(permission: string) => boolean} may whether the user has a permission */
  constructor(api, path, project, may) {
    this.#mayPause = may("people");
    this.#models = new ModelView(api, path, project, may("curate"));
    this.#api = api;
    this.#path = path;
    this.#isText = project.answer_shape === "text";
  }

  /** Reloads the section. Returns false, which tells `Refresher` that no work is in progress. */
  async load() {
    const quality = await this.#api.get(`${this.#path}/quality`);
    renderIfChanged(byId("agreement"), quality.agreement, () => this.#agreement(quality.agreement));
    await this.#models.show(quality.models);
    renderIfChanged(byId("reliability"), quality.annotators, () => this.#annotators(quality.annotators));
    return false;
  }

  #agreement(agreement) {
    if (agreement.tasks === 0) return element("p", { class: "muted" }, "No task has two answers yet.");
    const alpha = agreement.word_error_alpha ?? agreement.ordinal_alpha ?? agreement.nominal_alpha;
    return [
      figure(
        "Krippendorff's alpha",
        formatCoefficient(alpha.value),
        `${interpretAlpha(alpha.value)}${formatInterval(alpha.interval, formatCoefficient)}`,
        this.#isText ? "by word errors: 1 is identical, 0 is chance" : "1 is full agreement, 0 is chance",
      ),
      figure(
        "Pairs of answers that match",
        formatPercent(agreement.percent.value),
        formatInterval(agreement.percent.interval, formatPercent),
        this.#isText ? "whole transcripts, normalised" : "not corrected for chance",
      ),
      figure(
        "Fleiss' kappa",
        formatCoefficient(agreement.fleiss_kappa.value),
        formatInterval(agreement.fleiss_kappa.interval, formatCoefficient),
        `${formatPlural(agreement.answers, "answer", "answers")} to ${formatPlural(agreement.tasks, "task", "tasks")}`,
      ),
    ];
  }

  #annotators(annotators) {
    if (annotators.length === 0) return element("p", { class: "muted" }, "Nobody has answered yet.");
    const headers = [
      "Name",
      "Answers",
      "Matches final label",
      this.#isText ? "Word error rate" : "Spammer score",
      "Recent",
      "Matches expert",
      "Gold accuracy",
      "Seconds per answer",
    ];
    return table(
      headers,
      annotators.map((annotator) => [
        this.#name(annotator),
        formatCount(annotator.answers),
        matchRateCell(annotator.labels),
        this.#isText ? errorRateCell(annotator.word_error_rate) : formatCoefficient(annotator.spammer_score),
        recentCell(annotator),
        matchRateCell(annotator.experts),
        matchRateCell(annotator.gold),
        annotator.median_seconds === null ? "–" : annotator.median_seconds.toFixed(1),
      ]),
      [1, 2, 3, 4, 5, 6, 7],
    );
  }

  /** The pause button is in the first column, so that it stays visible in a narrow window. */
  #name(annotator) {
    const badge =
      annotator.paused === null ? [] : [" ", element("span", { class: "badge warn" }, PAUSED[annotator.paused])];
    return [annotator.name, ...badge, ...(this.#mayPause ? [element("div", {}, this.#pauseButton(annotator))] : [])];
  }

  #pauseButton({ id, name, paused }) {
    const button = element("button", { class: "button small", type: "button" }, paused === null ? "Pause" : "Resume");
    button.setAttribute("aria-label", `${button.textContent}: ${name}`);
    button.addEventListener("click", async () => {
      button.disabled = true;
      try {
        const path = `${this.#path}/members/${id}/pause`;
        await (paused === null ? this.#api.post(path) : this.#api.delete(path));
        await this.load();
      } catch (error) {
        button.disabled = false;
        this.#notice.show("bad", error.message);
      }
    });
    return button;
  }
}

function figure(title, headline, interval, hint) {
  return element(
    "div",
    { class: "card figure" },
    element("h3", {}, title),
    element("p", { class: "big" }, headline),
    interval && element("p", {}, interval),
    element("p", { class: "small muted" }, hint),
  );
}

function interpretAlpha(alpha) {
  if (alpha === null) return "one label only";
  if (alpha >= RELIABLE) return "reliable";
  return alpha >= TENTATIVE ? "tentative" : "too low to rely on";
}

function formatCoefficient(value) {
  return value === null ? "–" : value.toFixed(2);
}

/** The score of the recent answers, with "better" or "worse" if it differs significantly from the overall score. */
function recentCell({ labels, word_error_rate: errorRate, recent }) {
  const [overall, now, isLowBetter] = errorRate
    ? [errorRate, recent.word_error_rate, true]
    : [labels.share, recent.labels.share, false];
  if (now.value === null) return "–";
  const text = errorRate ? formatRate(now.value) : formatPercent(now.value);
  return recent.labels.compared === labels.compared ? text : withTrend(text, now, overall.value, isLowBetter);
}
