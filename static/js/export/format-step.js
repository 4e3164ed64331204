import { byId, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { languageButton } from "../sources/language-button.js";
import { FormatOptions } from "./format-options.js";
import { OPENAI_CALLS, purposeOf, purposesFor, purposeTitle } from "./purposes.js";

/**
 * @typedef {object} Choice
 * @property {string} title
 * @property {Record<string, any> | null} request the spreadsheet has none
 * @property {boolean} isForChats whether the rows are the graded chats themselves, or pairs of them
 * @property {boolean} teachesVerdict whether the reply of each row is the verdict on a chat
 * @property {boolean} isFormat whether the user chose a format instead of a purpose
 *
 * @typedef {import("./purposes.js").Purpose} Purpose
 */

/** The value of the card that stands for a format from "Something else". */
const OTHER = "other";

/** "What is the export for?": a card for each purpose that suits the project, and all formats with their options. */
export class FormatStep {
  #page;
  #reload;
  #menu = /** @type {HTMLSelectElement} */ (byId("other-format"));
  #openAICalls = /** @type {HTMLInputElement} */ (byId("openai-calls"));
  /** @type {Purpose[]} */
  #purposes = [];
  /** @type {any[]} */
  #formats = [];
  /** @type {any} the format that was chosen under "Something else", if any */
  #other;
  /** @type {FormatOptions | undefined} */
  #options;
  #chosen = "";
  /** The secondary purpose that was chosen under "Something else", which keeps its card. */
  #promoted = "";
  /** The Model page links to what people corrected since the latest model. */
  #wantsCorrections = new URLSearchParams(location.search).get("export") === "corrections";

  /**
   * @param {import("./state.js").ProjectPage} page
   * @param {() => Promise<void>} reload
   */
  constructor(page, reload) {
    this.#page = page;
    this.#reload = reload;
    this.#menu.ariaLabel = t("export.format");
    this.#menu.addEventListener("change", () => this.#chooseFromMenu(this.#menu.value));
    byId("purposes").addEventListener("change", ({ target }) => {
      this.#chosen = /** @type {HTMLInputElement} */ (target).value;
      this.#showCards();
    });
  }

  /** @returns {Choice} */
  get choice() {
    const purpose = this.#purposes.find((each) => keyOf(each) === this.#chosen);
    const request = purpose ? purpose.request : this.#options?.request ?? null;
    const isForChats = Boolean(purpose ? purpose.isForChats : this.#other.writes_chats && !request?.question);
    const isGrader = (/** @type {Purpose} */ each) =>
      each.name === "grader" && each.request?.format === request?.format && each.request?.question === request?.question;
    const styles = [...(request?.styles ?? []), OPENAI_CALLS];
    return {
      title: purpose ? purposeTitle(purpose) : this.#other.title,
      request: isForChats && this.#openAICalls.checked ? { ...request, styles } : request,
      isForChats,
      teachesVerdict: !isForChats && this.#purposes.some(isGrader),
      isFormat: !purpose,
    };
  }

  /** "csv" or "xlsx" */
  get fileType() {
    return /** @type {HTMLInputElement} */ (byId("file-type").querySelector(":checked")).value;
  }

  /**
   * @param {any} options the project's export options
   * @param {{hasRows: boolean, isEarlier: boolean}} subject a spreadsheet needs no rows, but is never of a version
   * @param {import("./state.js").Job} [lastExport] its format is chosen at first
   */
  show(options, { hasRows, isEarlier }, lastExport) {
    const { project } = this.#page;
    this.#purposes = purposesFor(project, options).filter(({ request }) => (request === null ? !isEarlier : hasRows));
    this.#formats = options.formats;
    this.#menu.hidden = !hasRows;
    const secondary = this.#purposes.filter((each) => each.isSecondary).map((each) => [keyOf(each), purposeTitle(each)]);
    renderIfChanged(this.#menu, [secondary, this.#formats], () => [
      element("option", { value: "" }, t("export.other-format")),
      secondary.map(([value, title]) => element("option", { value }, title)),
      this.#formats.map(({ name, title }) => element("option", { value: name }, title)),
    ]);
    renderIfChanged(byId("format-options"), options, () => (this.#options = new FormatOptions(options, project)).element);
    if (this.#chosen === "" && lastExport) this.#chooseAgain(options, lastExport);
    if (this.#wantsCorrections && options.models.length > 0) {
      this.#chooseFormat(this.#formats[0].name);
      this.#options?.chooseCorrections();
    }
    this.#wantsCorrections = false;
    const isOffered = this.#chosen === OTHER ? hasRows : this.#purposes.some((each) => keyOf(each) === this.#chosen);
    if (!isOffered && this.#purposes.length === 0) return this.#chooseFormat(this.#formats[0].name);
    if (!isOffered) this.#chosen = keyOf(this.#purposes[0]);
    this.#showCards();
  }

  /** Leaves the spreadsheet, which holds every task, for the first purpose that can have conditions. */
  chooseFilterable() {
    if (this.choice.request !== null) return;
    const purpose = this.#purposes.find(({ request }) => request !== null);
    this.#chooseFromMenu(purpose ? keyOf(purpose) : this.#formats[0].name);
  }

  /** Warns of recordings that Whisper could not be trained on. */
  async showMissingLanguages() {
    if (!this.#purposes.some(({ name }) => name === "whisper")) return;
    const { api, path } = this.#page;
    const { recordings_without_language: count } = await api.get(`${path}/source-search?limit=1`);
    byId("no-language").hidden = count === 0;
    renderIfChanged(byId("no-language"), count, () =>
      [element("p", {}, t("download.no-language", { count })), languageButton(this.#page, this.#reload)]);
  }

  /** @type {(options: any, job: import("./state.js").Job) => void} */
  #chooseAgain(options, job) {
    const purpose = purposeOf(this.#page.project, options, job);
    this.#openAICalls.checked = Boolean(job.options?.styles?.includes(OPENAI_CALLS));
    if (purpose) this.#chosen = keyOf(purpose);
    else if (this.#formats.some(({ name }) => name === job.format)) {
      this.#chooseFormat(job.format);
      this.#options?.chooseQuestion(job.options?.question ?? "");
    }
  }

  /** @param {string} value a purpose's key or a format's name */
  #chooseFromMenu(value) {
    if (!this.#purposes.some((each) => keyOf(each) === value)) return this.#chooseFormat(value);
    this.#chosen = value;
    this.#showCards();
  }

  /** @param {string} name a format's, which gets a card beside the purposes */
  #chooseFormat(name) {
    if (name === "") return;
    this.#other = this.#formats.find((format) => format.name === name);
    this.#chosen = OTHER;
    this.#showCards();
  }

  #showCards() {
    if (this.#purposes.some((each) => each.isSecondary && keyOf(each) === this.#chosen)) this.#promoted = this.#chosen;
    const cards = this.#purposes
      .filter((each) => !each.isSecondary || keyOf(each) === this.#promoted)
      .map((each) => [keyOf(each), purposeTitle(each), t(`download.for.${each.name}.text`)]);
    if (this.#other) cards.push([OTHER, this.#other.title, this.#other.summary]);
    renderIfChanged(byId("purposes"), cards, () => cards.map(card));
    for (const input of byId("purposes").querySelectorAll("input")) input.checked = input.value === this.#chosen;
    const isOther = this.#chosen === OTHER;
    this.#menu.value = isOther ? this.#other.name : "";
    if (isOther) this.#options?.showFor(this.#other);
    byId("format-options").hidden = !isOther;
    byId("file-type").hidden = this.choice.request !== null;
    byId("call-layout").hidden = !this.choice.isForChats;
  }
}

/** @param {Purpose} purpose */
function keyOf({ name, request }) {
  return `${name} ${request?.question ?? ""}`;
}

/** @param {string[]} parts */
function card([value, title, text]) {
  const input = element("input", { type: "radio", name: "purpose", value });
  return element("label", { class: "option" }, input, element("b", {}, title), " ", element("small", {}, text));
}
