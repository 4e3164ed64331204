import { element, flexRow, folded, renderIfChanged, stack } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { problemNotice } from "../model/problem.js";
import { prefillNotice, runHeadline, runProgress } from "../model/run-status.js";
import { continuation } from "../model/standing.js";
import { field, lines } from "../settings/controls.js";
import { languageButton } from "../sources/language-button.js";
import { languageName, languageOptions } from "../sources/languages.js";
import { buildForm } from "../ui/form.js";
import { busyButton } from "../ui/row-action.js";
import { isActive } from "../versions/verdict.js";
import { languageWarnings } from "./language-warning.js";
import { briefLine, installAdvice, modelName, muted, pageButton, paragraph, roughTime } from "./parts.js";
import { useForSuggestions, whisperOptions } from "./whisper-choice.js";

/** @typedef {import("./state.js").State} State */

/** The first step: which model writes the suggestions, and how far it is. */
export class SuggestionsStep {
  #page;
  #refresh;
  #words;
  #isChanging = false;
  // Each part is rendered by itself, so that progress never replaces a button that is being pressed.
  #choice = stack();
  #progress = stack();
  #warnings = stack();
  #buttons = flexRow();
  element = stack(this.#choice, this.#progress, this.#warnings, this.#buttons);

  /**
   * @param {import("./state.js").Page} page
   * @param {import("./state.js").Refresh} refresh
   * @param {import("./my-words.js").MyWords} words
   */
  constructor(page, refresh, words) {
    this.#page = page;
    this.#refresh = refresh;
    this.#words = words;
  }

  /** @type {(state: State) => any[]} */
  headline(state) {
    if (!state.model || this.#isChanging) return [t("speech.choose.title"), t("speech.choose.sequel")];
    return runSentences(state);
  }

  /** @type {(state: State, isLeading: boolean) => void} */
  show(state, isLeading) {
    const { model, standing: { name, run }, mismatches, tasks, recordings } = state;
    const { project } = this.#page;
    this.#isChanging &&= isLeading;
    const isChoosing = isLeading && (!model || this.#isChanging);
    const choice = [isChoosing, model?.name, recordings.duration > 0, !isChoosing && state.detected];
    renderIfChanged(this.#choice, choice, () => (isChoosing ? this.#form(state) : this.#summary(state)));
    const active = run && isActive(run) ? run : null;
    renderIfChanged(this.#progress, [active, isLeading], () =>
      active && [!isLeading && muted(runSentences(state).filter(Boolean).join(" ")), runProgress(active)]);
    const isHidden = model !== null && !project.dispatch.prefill;
    renderIfChanged(this.#warnings, [run?.problem, run?.state, mismatches, isHidden], () => [
      run?.problem && problemNotice(run),
      isHidden && prefillNotice(project),
      languageWarnings(this.#page, mismatches, () => this.#refresh()),
    ]);
    renderIfChanged(this.#buttons, [isChoosing, isLeading, name, run?.id, run?.failed > 0, tasks.open > 0], () =>
      model !== null && !isChoosing && this.#nextSteps(state, isLeading));
  }

  /** @param {State} state */
  #summary({ model, trainings, detected }) {
    const text = model ? t("speech.writes", { model: modelName(model.name, trainings) }) : t("speech.no-model");
    const label = t(model ? "speech.change" : "speech.choose");
    const change = busyButton("button small quiet", label, () => this.#setChanging(true));
    if (detected.length === 0) return briefLine(text, change);
    const languages = formatList(detected.map(({ language, recordings: count }) =>
      t("speech.heard-in", { language: languageName(language), count })));
    const heard = element("span", { class: "muted" }, t("speech.heard", { languages }));
    const correct = languageButton(this.#page, () => this.#refresh());
    correct.classList.add("small", "quiet");
    return briefLine([text, element("br"), heard], correct, change);
  }

  /** @param {boolean} isChanging */
  #setChanging(isChanging) {
    this.#isChanging = isChanging;
    return this.#refresh(isChanging ? "suggestions" : undefined);
  }

  /** @param {State} state */
  #form(state) {
    const { api, path, project } = this.#page;
    const { local, recordings } = state;
    const buttons = [
      pageButton(project, "model", t("speech.connect-other"), "quiet"),
      this.#isChanging && busyButton("button quiet", t("common.cancel"), () => this.#setChanging(false)),
    ];
    const command = local.install_command;
    if (command) return [installAdvice(t("model.local.missing"), command), flexRow(buttons)];
    const time = roughTime(recordings.duration);
    const content = [
      paragraph(recordings.duration > 0 ? t("speech.choose.text", { time }) : t("speech.choose.empty")),
      whisperOptions(state),
      recordings.recordings_without_language > 0 && languageField(),
      folded(t("speech.words.title"), field("terms", t("speech.words.first"), { tag: "textarea", dir: "auto" })),
    ];
    const submit = async (/** @type {HTMLFormElement} */ form) => {
      const { name, language, terms } = Object.fromEntries(new FormData(form));
      await this.#words.add(lines(terms));
      if (language) await api.post(`${path}/source-language`, { language, only_missing: true });
      await useForSuggestions(this.#page, String(name));
      await this.#setChanging(false);
    };
    return buildForm(content, { action: t("speech.write"), look: "primary", buttons, submit }).element;
  }

  /** @type {(state: State, isLeading: boolean) => unknown[]} */
  #nextSteps({ standing: { name, run }, tasks }, isLeading) {
    const { api, path, project } = this.#page;
    const runs = `${path}/model/runs`;
    const start = () => api.post(runs, run ? continuation(run) : {}).finally(() => this.#refresh());
    const cancel = () => api.delete(`${runs}/${run.id}`).finally(() => this.#refresh());
    const hasStopped = name === "failed" || name === "cancelled";
    const mayStart = hasStopped || (name === "untried" && tasks.open > 0);
    const startText = t(hasStopped ? "model.step.continue" : "speech.write");
    const work = tasks.open > 0
      ? pageButton(project, "annotate", t("speech.correct"), "primary")
      : pageButton(project, "sources", t("speech.add-recordings"), "primary");
    return [
      isLeading && !mayStart && work,
      mayStart && busyButton(isLeading ? "button primary" : "button", startText, start),
      isLeading && run && isActive(run) && busyButton("button", t("model.step.cancel"), cancel),
      (run?.problem || run?.failed > 0) && pageButton(project, "model", t("speech.see-failures"), "quiet"),
    ];
  }
}

/** @param {State} state */
function runSentences({ model, standing, predictions, trainings }) {
  const named = model && { ...model, name: modelName(model.name, trainings) };
  return runHeadline(standing.name, named, standing.run, predictions);
}

function languageField() {
  const attributes = { list: "languages", maxlength: 200, hint: t("start.language-spoken") };
  const options = element("datalist", { id: "languages" }, languageOptions());
  return [field("language", t("sources.language"), attributes), options];
}
