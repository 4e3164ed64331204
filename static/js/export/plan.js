import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { withAction } from "../ui/row-action.js";
import { showToast } from "../ui/toast.js";
import { describeFreezing } from "../versions/freeze-dialog.js";
import { countImportedSplits } from "../versions/split-fields.js";
import { isActive } from "../versions/verdict.js";
import { addedNotice, addedQuestions, isAskingAgain } from "./added-questions.js";
import { showCard } from "./card.js";
import { FormatStep } from "./format-step.js";
import { requestKeeping } from "./purposes.js";
import { RowPreview } from "./row-preview.js";
import { RowsStep } from "./rows-step.js";
import { SplitStep } from "./split-step.js";
import { mayExport, rowsWritten } from "./state.js";

/**
 * @typedef {import("./state.js").State} State
 *
 * @typedef {import("./format-step.js").Choice & {judge: string | null, isPairs: boolean}} Choice with its conditions
 */

const LINK = new URLSearchParams(location.search);

/** The form that plans an export: its steps and the card. It exports today's labels, unless a version is chosen. */
export class Plan {
  #page;
  #delivery;
  #reload;
  #onChange;
  #element = /** @type {HTMLFormElement} */ (byId("plan"));
  #form;
  #format;
  #selection;
  #splits;
  #preview;
  /** @type {State | null} null until the form is shown */
  #state = null;
  /** @type {string | null} the earlier version to export */
  #version = null;
  /** Whether the user has changed the splits or the version since the last export. */
  #hasOtherRows = false;
  /** The conditions and the judge that the preview was last asked about. */
  #counted = "";
  /** @type {{job: import("./state.js").Job, rows: number} | null} the last export that has finished */
  #last = null;

  /**
   * @param {import("./state.js").ProjectPage} page
   * @param {import("./delivery.js").Delivery} delivery
   * @param {() => Promise<void>} reload
   * @param {() => void} onChange called when `rows` or the delivery have changed
   */
  constructor(page, delivery, reload, onChange) {
    this.#page = page;
    this.#delivery = delivery;
    this.#reload = reload;
    this.#onChange = onChange;
    this.#preview = new RowPreview(() => this.#count(), () => this.#render(), new Notice(byId("split-error")));
    this.#format = new FormatStep(page, reload);
    this.#selection = new RowsStep(page.project, () => this.#render());
    this.#splits = new SplitStep(page, () => {
      this.#hasOtherRows = true;
      return this.#preview.now();
    });
    // `Form` skips hidden fields, so invalid options are unfolded before it looks at them.
    this.#element.addEventListener("submit", () => this.#hasValidSplits());
    this.#form = new Form(this.#element, {
      check: () => this.#check(),
      fields: { ratios: "train" },
      submit: () => this.#export(),
    });
    this.#element.addEventListener("change", () => this.#render());
    withAction(byId("freeze"), () => this.#freeze(), (error) => this.#form.reject("", error.message));
    byId("use-current").addEventListener("click", () => this.useVersion(null));
    const progress = { class: "button primary", href: pageURL(page.project, "progress") };
    byId("next-step").append(element("a", progress, t("versions.see-progress")));
  }

  /** What the export would hold, or null until it is counted. */
  get rows() {
    return this.#preview.rows;
  }

  /** @returns {Choice} */
  get choice() {
    const { choice } = this.#format;
    const request = requestKeeping(this.#page.project, choice, this.#selection.keep);
    const judge = this.#version === null ? this.#selection.judge : null;
    return { ...choice, request, judge, isPairs: choice.isForChats && request?.format === "preference" };
  }

  /** What the headline needs besides `rows`, or null until the form is shown. */
  get summary() {
    if (this.#state === null) return null;
    const { choice } = this;
    const job = this.#last?.job;
    const isAlike = job?.format === choice.request?.format && String(job?.options?.keep) === String(choice.request?.keep);
    return { choice, last: this.#last && isAlike ? { version: this.#last.job.version, examples: this.#last.rows } : null };
  }

  /** @param {State} state */
  async show(state) {
    const { project } = this.#page;
    if (!mayExport(this.#page)) return;
    renderIfChanged(byId("blanks"), addedQuestions(project, state.tasks), (added) =>
      added.map((question) => addedNotice(project, question)));
    this.#splits.showOptions(state.versions, await countImportedSplits(this.#page));
    const job = state.jobs.find((each) => each.export_name && each.state === "done");
    const rows = await rowsWritten(this.#page, state, job);
    this.#last = job && rows !== null ? { job, rows } : null;
    const hasOtherTasks = state.tasks.settled !== this.#state?.tasks.settled;
    if (this.#state === null) this.#preselect(state);
    this.#state = state;
    this.#render();
    // During a job the page refreshes every second, which is too often to count.
    if (hasOtherTasks || !state.jobs.some(isActive)) this.#preview.soon();
    await this.#format.showMissingLanguages();
  }

  /** @param {string | null} name the version to export, or null for today's labels */
  useVersion(name) {
    this.#version = name;
    this.#hasOtherRows = true;
    this.#delivery.dismiss();
    this.#preview.rows = null;
    this.#preview.now();
    /** @type {HTMLElement | null} */ (byId("purposes").querySelector(":checked"))?.focus();
  }

  /**
   * Starts from the conditions and the judge in the address, where the Model page puts them, or else from the last export.
   *
   * @param {State} state
   */
  #preselect(state) {
    const job = LINK.has("keep") ? undefined : state.jobs.find((each) => each.export_name);
    this.#format.show(state.options, { hasRows: this.#hasRows(state), isEarlier: false }, job);
    if (LINK.has("keep")) this.#format.chooseFilterable();
    const { isForChats } = this.#format.choice;
    const judge = LINK.get("judge") ?? state.versions.find(({ name }) => name === job?.version)?.judge ?? null;
    if (LINK.has("keep") || job) this.#selection.preselect(isForChats, job ? job.options?.keep ?? [] : LINK.getAll("keep"), judge);
    this.#showSelection(state);
    this.#counted = this.#subjectOfCount;
  }

  /** @param {State} state */
  #hasRows({ tasks, options }) {
    const gradesChats = options.formats.some((/** @type {any} */ format) => format.writes_chats);
    const hasVerdicts = options.models.length > 0 && (gradesChats || LINK.has("judge"));
    return this.#version !== null || tasks.settled > 0 || hasVerdicts;
  }

  /** @param {State} state */
  #showSelection({ options }) {
    this.#selection.show(options, this.#format.choice, this.#version !== null);
  }

  get #subjectOfCount() {
    return JSON.stringify([this.#selection.keep, this.#selection.judge]);
  }

  /** The options with which to freeze today's labels. */
  get #draft() {
    return { ...this.#splits.fields.draft, judge: this.#selection.judge ?? undefined };
  }

  /** @returns {[string, string] | null} */
  #check() {
    const { isPairs, request, judge } = this.choice;
    if (isPairs && !request?.keep) return ["", t("export.keep.needed")];
    if (this.#version !== null) return null;
    if (request !== null && judge === null && this.#state?.tasks.settled === 0) return ["", t("export.keep.no-labels")];
    return this.#splits.fields.check();
  }

  #render() {
    const state = this.#state;
    if (state === null) return;
    const isEarlier = this.#version !== null;
    const hasRows = this.#hasRows(state);
    this.#element.hidden = !hasRows && !isAskingAgain(this.#page.project, state.tasks);
    byId("next-step").hidden = !this.#element.hidden;
    byId("split-step").hidden = !hasRows;
    this.#format.show(state.options, { hasRows, isEarlier }, state.jobs.find((job) => job.export_name));
    this.#showSelection(state);
    if (this.#counted !== this.#subjectOfCount) {
      this.#counted = this.#subjectOfCount;
      this.#hasOtherRows = true;
      // Counting renders the plan again.
      this.#preview.now();
      return;
    }
    const { choice } = this;
    this.#splits.showRows(this.#preview, isEarlier, remarkOnSplits(choice, isEarlier));
    const addJudge = this.#selection.mayAddJudge ? () => this.#selection.addJudge() : null;
    this.#splits.warnOfSmallTrain(isEarlier || choice.request === null || this.#preview.isOutdated ? null : this.rows, addJudge);
    const isCertain = !this.#preview.isOutdated && (isEarlier || !this.#splits.fields.draft.tie_rewordings);
    showCard(this.#page, state, { choice, rows: this.rows, isCertain, outcome: this.#ownOutcome(choice) });
    this.#onChange();
  }

  /**
   * The outcome of the last export, for as long as pressing the button would only repeat it.
   *
   * @param {Choice} choice
   */
  #ownOutcome({ request }) {
    const { outcome } = this.#delivery;
    if (outcome === null || this.#hasOtherRows || JSON.stringify(outcome.request) !== JSON.stringify(request)) return null;
    // The name differs once the labels have changed.
    return outcome.phase === "running" || (this.rows?.name ?? outcome.version) === outcome.version ? outcome : null;
  }

  /** @returns {Promise<import("./row-preview.js").Rows> | null} */
  #count() {
    const { api, path } = this.#page;
    const name = this.#version;
    const { fields } = this.#splits;
    const { keep, judge } = this.#selection;
    const draft = { ...this.#draft, keep: keep.length > 0 || judge !== null ? keep : undefined };
    if (name === null) return fields.isValid ? api.post(`${path}/version-preview`, draft) : null;
    return api.get(`${path}/versions/${name}/splits`).then((/** @type {{splits: Record<string, number>}} */ { splits }) =>
      ({ name, isEarlier: true, splits, examples: Object.values(splits).reduce((sum, rows) => sum + rows, 0) }));
  }

  #hasValidSplits() {
    const { isValid } = this.#splits.fields;
    if (!isValid && this.#version === null) this.#splits.unfold();
    return isValid;
  }

  async #export() {
    const { choice } = this;
    const { request } = choice;
    if (this.#ownOutcome(choice)?.phase === "running") return;
    const hasLabels = Boolean(this.#state?.tasks.settled) || choice.judge !== null;
    if (request === null) await this.#delivery.saveSpreadsheet(this.#format.fileType);
    if (this.#version === null && !hasLabels) return;
    this.#hasOtherRows = false;
    const started = this.#delivery.start(request, this.#version ?? this.#draft);
    this.#render();
    await started.finally(() => this.#render());
    this.#preview.refresh();
    await this.#reload();
  }

  async #freeze() {
    const { api, path } = this.#page;
    // Submitting shows what is wrong, and goes no further.
    if (!this.#hasValidSplits()) return this.#element.requestSubmit();
    const earlier = this.#state?.versions ?? [];
    const version = await api.post(`${path}/versions`, this.#draft);
    showToast(describeFreezing(version, earlier));
    await this.#reload();
    byId("split-notes").textContent = version.notes?.join(" ") ?? "";
  }
}

/** @type {(choice: Choice, isEarlier: boolean) => string} what the sizes of the splits do not show */
function remarkOnSplits({ request, judge, isPairs }, isEarlier) {
  if (request === null) return t("splits.not-in-spreadsheet");
  if (isEarlier && request.keep) return t("splits.before-conditions");
  if (isPairs) return t("splits.before-pairing");
  return judge === null ? "" : t("splits.only-people");
}
