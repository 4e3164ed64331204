// What a project's models cost and save, and how far their drafts can be trusted.

import { element, renderIfChanged, stack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field, select } from "../ui/field.js";
import { Notice } from "../ui/notice.js";
import { isBuiltIn } from "./local-models.js";
import { modelTitle } from "./model-names.js";
import { groupTables, holdoutPart } from "./savings-comparisons.js";
import { figures, summary } from "./savings-summary.js";

/** Fills an empty section, which stays empty while the project has no predictions. */
export class SavingsView {
  #api;
  #project;
  #path;
  #container;
  #onModels;
  #notice = new Notice();
  #report = null;
  #currency;
  #chosenModel = null;
  #expandedTables = new Set();
  #isLarge = false;

  /** @param {(models: object[]) => void} onModels gets the report of each model */
  constructor(api, project, container, onModels) {
    this.#onModels = onModels;
    this.#api = api;
    this.#project = project;
    this.#path = `/projects/${project.id}`;
    this.#container = container;
    container.classList.add("savings", "dense");
  }

  /** A large project shows a sample first, and is measured in full only once per visit. */
  async load() {
    if (this.#isLarge) return;
    const [report, { model }] = await Promise.all([
      this.#api.get(`${this.#path}/model/report?extent=sample`),
      this.#api.get(`${this.#path}/model`),
    ]);
    if (this.#isLarge) return;
    this.#currency = model?.prices.currency;
    this.#show(report);
    this.#isLarge = report.is_sample;
    if (this.#isLarge) this.#notice.loading(async () => this.#show(await this.#api.get(`${this.#path}/model/report`)));
  }

  #show(report) {
    // Nobody sees the built-in model's suggestions, so they save no time.
    report.models = report.models.filter(({ model }) => !isBuiltIn(model));
    this.#report = report;
    this.#onModels(report.models);
    const model = report.models.find(({ model: name }) => name === this.#chosenModel) ?? report.models[0];
    renderIfChanged(this.#container, [report, model?.model], () => (model ? this.#parts(model) : []));
  }

  #parts(model) {
    const { is_sample: isSample, tasks: count } = this.#report;
    const opening = stack(
      summary(model, this.#currency),
      this.#modelChoice(model),
      isSample && element("p", { class: "muted" }, t("savings.sample", { count })),
      this.#notice.element,
      figures(model),
    );
    const groups = groupTables(model, this.#expandedTables);
    const parts = [holdoutPart(model, this.#project), groups];
    return [opening, ...parts.filter(Boolean)];
  }

  #modelChoice(shown) {
    const names = this.#report.models.map(({ model }) => model);
    if (names.length === 1) return element("p", { class: "muted" }, t("savings.of-model", { model: modelTitle(shown.model) }));
    const choice = select("model", names.map((name) => [name, modelTitle(name)]), shown.model);
    // The label lets the focus find the new element after a render.
    choice.ariaLabel = t("savings.version");
    choice.addEventListener("change", () => {
      this.#chosenModel = choice.value;
      this.#show(this.#report);
    });
    return field(t("savings.version"), choice);
  }
}
