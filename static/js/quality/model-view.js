import { byId, element, renderIfChanged, stack } from "../dom.js";
import { formatCount, formatDateTime, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { isLaterVersion, modelTitle } from "../model/model-names.js";
import { Form } from "../ui/form.js";
import { busyButton } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { dayTable } from "./day-table.js";
import { errorRateCell, matchRateCell, shareCell } from "./rate-cells.js";

const headers = (names) => names.map((name) => t(`quality.column.${name}`));

/** Compares models with the annotators' labels, and lets a manager accept predictions as labels. */
export class ModelView {
  #api;
  #path;
  #isText;
  #mayAccept;
  #form;

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor({ api, path, project, may }) {
    this.#api = api;
    this.#path = `${path}/acceptances`;
    this.#isText = project.answer_shape === "text";
    this.#mayAccept = may("curate") && !project.archived_at;
    byId("accept-form").hidden = !this.#mayAccept;
    this.#form = new Form(byId("accept-form"), { submit: () => this.#accept() });
  }

  async show(models) {
    byId("models-section").hidden = models.length === 0;
    if (models.length === 0) {
      byId("accept-section").hidden = true;
      return;
    }
    renderIfChanged(byId("models"), models, () => this.#table(models));
    const dated = models.filter(({ days }) => days.length > 1);
    byId("model-days-frame").hidden = dated.length === 0;
    renderIfChanged(byId("model-days"), dated, () => dayTable(dated, this.#isText));
    this.#updateModelOptions(models.map(({ model }) => model));
    await this.#loadAcceptances();
  }

  #table(models) {
    const sides = models.some(({ agreement }) => agreement) ? ["judge", "person"] : [];
    const names = ["predictions", ...sides.map((side) => `${side}-agrees`), "labels", ...(this.#isText ? ["word-errors"] : [])];
    const content = table(
      t("quality.models-table"),
      [t("quality.model"), ...headers(names)],
      models.map((entry) => [
        modelTitle(entry.model),
        formatCount(entry.predictions),
        ...sides.map((side) => (entry.agreement ? shareCell(entry.agreement[side]) : "–")),
        matchRateCell(entry.labels),
        ...(this.#isText ? [errorRateCell(entry.word_error_rate)] : []),
      ]),
      names.map((_, index) => index + 1),
    );
    const hints = [
      models.some(({ model }) => isLaterVersion(model)) && "quality.later-version-hint",
      sides.length > 0 ? "quality.alike-hint" : "quality.no-alike-hint",
    ];
    return stack(content, hints.map((key) => key && element("p", { class: "hint readable" }, t(key))));
  }

  #updateModelOptions(names) {
    const select = byId("accept-model");
    const chosen = select.value;
    renderIfChanged(select, names, () => names.map((name) => element("option", { value: name }, modelTitle(name))));
    if (names.includes(chosen)) select.value = chosen;
  }

  /** Lists the acceptances: batches of predictions that became labels, with a sample held out for annotators. */
  async #loadAcceptances() {
    const { acceptances } = await this.#api.get(this.#path);
    const columns = [
      ...headers(["accepted-at"]),
      t("quality.model"),
      t("quality.accept.threshold"),
      ...headers(["accepted", "checked", "checked-accuracy", "state"]),
    ];
    const rows = () => acceptances.map((entry) => this.#row(entry));
    byId("accept-section").hidden = !this.#mayAccept && acceptances.length === 0;
    renderIfChanged(byId("acceptances"), acceptances, () =>
      acceptances.length === 0 ? [] : table(t("quality.accept.table"), columns, rows(), [2, 3, 4, 5, 6]),
    );
  }

  #row(entry) {
    const inForce = this.#mayAccept ? this.#undoButton(entry) : t("quality.accept.in-force");
    return [
      element("span", { class: "nowrap" }, formatDateTime(entry.created_at)),
      modelTitle(entry.model),
      formatCount(entry.threshold),
      formatCount(entry.accepted),
      `${formatCount(entry.checked)} (${formatPercent(entry.checked_share)})`,
      matchRateCell(entry.labels),
      entry.undone_at === null ? inForce : t("quality.accept.undone"),
    ];
  }

  #undoButton({ id, accepted, model }) {
    const label = t("quality.accept.undo", { count: accepted, model: modelTitle(model) });
    return busyButton("button small", t("common.undo"), () => this.#undo(id), { "aria-label": label });
  }

  async #accept() {
    const rule = {
      model: this.#form.text("model"),
      threshold: this.#form.number("threshold"),
      checked_share: this.#form.number("checked_share") / 100,
    };
    const { id, accepted, checked } = await this.#api.post(this.#path, rule);
    showToast(t("quality.accept.done", { count: accepted, checked }), { undo: () => this.#undo(id) });
    await this.#loadAcceptances();
  }

  #undo(id) {
    return this.#api.delete(`${this.#path}/${id}`).then(() => this.#loadAcceptances());
  }
}
