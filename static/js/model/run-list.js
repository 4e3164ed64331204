import { byId, element, flexRow } from "../dom.js";
import { formatCount, formatDateTime, formatMoney } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";
import { showSection } from "../ui/section.js";
import { verdict } from "../ui/status.js";
import { table } from "../ui/table.js";
import { modelTitle } from "./model-names.js";
import { explainProblem } from "./problem.js";

const PAGE_SIZE = 25;
const FIRST_ROWS = 5;
const COLUMNS = ["started", "model", "state", "predicted", "empty", "failed"];

/** A project's runs, each with the model version that it used. */
export class RunList {
  #page;
  #runs = [];
  #next = null;
  #rows = FIRST_ROWS;
  #currency = null;

  constructor(page) {
    this.#page = page;
  }

  /** Returns a page of runs, by default the newest. */
  fetch(before = null) {
    const { api, path } = this.#page;
    return api.get(`${path}/model/runs?limit=${PAGE_SIZE}${before === null ? "" : `&before=${before}`}`);
  }

  /** @param {string | null} currency null if no model is connected */
  show({ runs, next }, currency) {
    const joint = this.#runs.findIndex(({ id }) => id === next);
    const older = joint < 0 ? [] : this.#runs.slice(joint + 1);
    this.#runs = [...runs, ...older];
    if (older.length === 0) this.#next = next;
    this.#currency = currency;
    this.#render();
  }

  async #showMore() {
    if (this.#next !== null && this.#rows >= this.#runs.length) {
      const { runs, next } = await this.fetch(this.#next);
      [this.#runs, this.#next] = [[...this.#runs, ...runs], next];
    }
    this.#rows = this.#runs.length;
    this.#render();
    byId("runs").querySelector(".table-frame").focus({ preventScroll: true });
  }

  #render() {
    const runs = this.#runs.slice(0, this.#rows);
    const hasMore = runs.length < this.#runs.length || this.#next !== null;
    const currency = runs.some(({ usage }) => usage.cost > 0) ? this.#currency : null;
    showSection("runs", runs.length > 0 ? [runs, hasMore, currency] : null, () => {
      const headers = [...COLUMNS, ...(currency ? ["cost"] : [])].map((column) => t(`model.runs.${column}`));
      const list = table(t("model.runs.title"), headers, runs.map((run) => row(run, currency)), [3, 4, 5, 6]);
      list.classList.add("dense");
      const more = flexRow(busyButton("button quiet", t("common.more"), () => this.#showMore()));
      return [element("h2", { id: "runs-title" }, t("model.runs.title")), list, hasMore && more];
    });
  }
}

function row(run, currency) {
  const time = formatDateTime(run.created_at);
  return [
    element("span", { class: "nowrap" }, run.automatic ? t("model.runs.automatic", { time }) : time),
    element("bdi", { class: "nowrap" }, modelTitle(run.model ?? "–")),
    state(run),
    ...[run.predicted, run.empty, run.failed].map(formatCount),
    ...(currency ? [formatMoney(run.usage.cost, currency)] : []),
  ];
}

function state({ state, problem }) {
  const name = t(`model.run-state.${state}`);
  if (state !== "failed") return name;
  const reason = problem && element("span", { class: "muted" }, explainProblem(problem));
  return element("div", { class: "stopped-run" }, verdict("fail", name), reason);
}
