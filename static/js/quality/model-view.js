import { byId, element, renderIfChanged } from "../dom.js";
import { Form } from "../ui/form.js";
import { formatCount, formatDateTime, formatPercent, formatPlural } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { dayTable } from "./day-table.js";
import { errorRateCell, matchRateCell } from "./rate-cells.js";
import { table } from "../ui/table.js";

/** Compares models with the annotators' labels, and lets a manager accept predictions as labels. */
export class ModelView {
  #api;
  #path;
  #isText;
  #mayAccept;
  #form;
  #notice = new Notice(byId("accept-notice"));

  constructor(api, path, project, mayAccept) {
    this.#api = api;
    this.#path = `${path}/acceptances`;
    this.#isText = project.answer_shape === "text";
    this.#mayAccept = mayAccept;
    byId("accept-form").hidden = !mayAccept;
    this.#form = new Form(byId("accept-form"), { submit: () => this.#accept() });
  }

  async show(models) {
    byId("models-card").hidden = models.length === 0;
    if (models.length === 0) return;
    renderIfChanged(byId("models"), models, () => this.#table(models));
    const dated = models.filter(({ days }) => days.length > 1);
    byId("model-days-frame").hidden = dated.length === 0;
    renderIfChanged(byId("model-days"), dated, () => dayTable(dated, this.#isText));
    this.#updateModelOptions(models.map(({ model }) => model));
    await this.#loadAcceptances();
  }

  #table(models) {
    const headers = ["Model", "Predictions", "Matches final label"];
    if (this.#isText) headers.push("Word error rate");
    return table(
      headers,
      models.map((entry) => [
        entry.model,
        formatCount(entry.predictions),
        matchRateCell(entry.labels),
        ...(this.#isText ? [errorRateCell(entry.word_error_rate)] : []),
      ]),
      [1, 2, 3],
    );
  }

  #updateModelOptions(names) {
    const select = byId("accept-model");
    const chosen = select.value;
    renderIfChanged(select, names, () => names.map((name) => element("option", { value: name }, name)));
    if (names.includes(chosen)) select.value = chosen;
  }

  /** Lists the acceptances: batches of predictions that became labels, with a sample held out for annotators. */
  async #loadAcceptances() {
    const { acceptances } = await this.#api.get(this.#path);
    const headers = ["Accepted", "Model", "Minimum score", "Labels", "Spot-checked", "Spot-check accuracy", ""];
    renderIfChanged(byId("acceptances"), acceptances, () =>
      acceptances.length === 0
        ? []
        : table(headers, acceptances.map((entry) => this.#row(entry)), [2, 3, 4, 5]),
    );
  }

  #row(entry) {
    return [
      element("span", { class: "nowrap" }, formatDateTime(entry.created_at)),
      entry.model,
      String(entry.threshold),
      formatCount(entry.accepted),
      `${formatCount(entry.checked)} (${formatPercent(entry.checked_share)})`,
      matchRateCell(entry.labels),
      entry.undone_at !== null ? "undone" : this.#mayAccept ? this.#undoButton(entry) : "",
    ];
  }

  #undoButton(entry) {
    const button = element("button", { class: "button small", type: "button" }, "Undo");
    button.setAttribute("aria-label", `Undo ${formatPlural(entry.accepted, "label", "labels")} of ${entry.model}`);
    button.addEventListener("click", async () => {
      button.disabled = true;
      try {
        await this.#api.delete(`${this.#path}/${entry.id}`);
        await this.#loadAcceptances();
      } catch (error) {
        button.disabled = false;
        this.#notice.show("bad", error.message);
      }
    });
    return button;
  }

  async #accept() {
    this.#notice.clear();
    const result = await this.#api.post(this.#path, {
      model: this.#form.text("model"),
      threshold: this.#form.number("threshold"),
      checked_share: this.#form.number("checked_share") / 100,
    });
    this.#notice.show(
      "good",
      `${formatPlural(result.accepted, "task has", "tasks have")} a label now; annotators will spot-check ` +
        `${formatPlural(result.checked, "other", "others")}.`,
    );
    await this.#loadAcceptances();
  }
}
