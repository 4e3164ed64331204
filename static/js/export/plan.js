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
import { RowPreview } from "./row-preview.js";
import { SplitStep } from "./split-step.js";
import { mayExport } from "./state.js";

/** @typedef {import("./state.js").State} State */

/** The form that plans an export: its steps and the card. It exports today's labels, unless a version is chosen. */
export class Plan {
  #page;
  #delivery;
  #reload;
  #onChange;
  #element = /** @type {HTMLFormElement} */ (byId("plan"));
  #form;
  #format;
  #splits;
  #preview;
  /** @type {State | null} null until the form is shown */
  #state = null;
  /** @type {string | null} the earlier version to export */
  #version = null;
  /** Whether the user has changed the splits or the version since the last export. */
  #hasOtherRows = false;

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
    this.#splits = new SplitStep(page, () => {
      this.#hasOtherRows = true;
      return this.#preview.now();
    });
    // `Form` skips hidden fields, so invalid options are unfolded before it looks at them.
    this.#element.addEventListener("submit", () => this.#hasValidSplits());
    this.#form = new Form(this.#element, {
      check: () => (this.#version ? null : this.#splits.fields.check()),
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

  /** @param {State} state */
  async show(state) {
    const { project } = this.#page;
    if (!mayExport(this.#page)) return;
    renderIfChanged(byId("blanks"), addedQuestions(project, state.tasks), (added) =>
      added.map((question) => addedNotice(project, question)));
    this.#splits.showOptions(state.versions, await countImportedSplits(this.#page));
    const hasOtherTasks = state.tasks.settled !== this.#state?.tasks.settled;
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

  #render() {
    const state = this.#state;
    if (state === null) return;
    const isEarlier = this.#version !== null;
    const hasRows = isEarlier || state.tasks.settled > 0;
    this.#element.hidden = !hasRows && !isAskingAgain(this.#page.project, state.tasks);
    byId("next-step").hidden = !this.#element.hidden;
    byId("split-step").hidden = !hasRows;
    this.#format.show(state.options, { hasRows, isEarlier }, state.jobs.find((job) => job.export_name));
    const { choice } = this.#format;
    this.#splits.showRows(this.#preview, isEarlier, choice.request === null);
    const isCertain = !this.#preview.isOutdated && (isEarlier || !this.#splits.fields.draft.tie_rewordings);
    showCard(this.#page, state, { choice, rows: this.rows, isCertain, outcome: this.#ownOutcome(choice) });
    this.#onChange();
  }

  /**
   * The outcome of the last export, for as long as pressing the button would only repeat it.
   *
   * @param {import("./format-step.js").Choice} choice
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
    if (name === null) return fields.isValid ? api.post(`${path}/version-preview`, fields.draft) : null;
    return api.get(`${path}/versions/${name}/splits`).then((/** @type {{splits: Record<string, number>}} */ { splits }) =>
      ({ name, isEarlier: true, splits, examples: Object.values(splits).reduce((sum, rows) => sum + rows, 0) }));
  }

  #hasValidSplits() {
    const { isValid } = this.#splits.fields;
    if (!isValid && this.#version === null) this.#splits.unfold();
    return isValid;
  }

  async #export() {
    const { choice } = this.#format;
    const { request } = choice;
    if (this.#ownOutcome(choice)?.phase === "running") return;
    const hasLabels = Boolean(this.#state?.tasks.settled);
    if (request === null) await this.#delivery.saveSpreadsheet(this.#format.fileType);
    if (this.#version === null && !hasLabels) return;
    this.#hasOtherRows = false;
    const started = this.#delivery.start(request, this.#version ?? this.#splits.fields.draft);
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
    const version = await api.post(`${path}/versions`, this.#splits.fields.draft);
    showToast(describeFreezing(version, earlier));
    await this.#reload();
    byId("split-notes").textContent = version.notes?.join(" ") ?? "";
  }
}
