import { actionButton, element, renderIfChanged, tightStack } from "../../dom.js";
import { formatCount } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { Notice } from "../../ui/notice.js";
import { table } from "../../ui/table.js";
import { caseList } from "./cases.js";
import { tableHeading } from "./headings.js";

/**
 * @typedef {import("./headings.js").Cell} Cell
 * @typedef {import("./subject.js").Subject} Subject
 */

/** With more answers, the cells that have tasks are listed, the most frequent mistake first. */
const MAX_MATRIX_ANSWERS = 5;
const MAX_LISTED_CELLS = 50;

/** The table of people against the judge. Beside it stand the tasks of the cell that the reader has opened. */
export class VerdictTable {
  #page;
  #heading = element("h2");
  #remark = element("p", { class: "note muted" });
  #cells = element("div");
  #cases = element("div", { "aria-live": "polite" });
  #layout = element("div", { class: "verdicts" }, this.#cells, this.#cases);
  element = element("section", { class: "stack", id: "verdict-table" }, element("div", {}, this.#heading, this.#remark), this.#layout);
  #latestRequest = 0;
  /** @type {Cell | null} */
  #opened = null;
  #source = "";

  /** @param {import("../../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
  }

  /** @type {(subject: Subject, figures: any) => void} */
  show(subject, figures) {
    this.element.hidden = figures.compared === 0;
    this.#heading.textContent = tableHeading(subject, figures);
    this.#remark.textContent = figures.basis === null ? t("judge.table.unrepresentative") : "";
    this.#layout.style.setProperty("--answers", Math.min(figures.answers.length, MAX_MATRIX_ANSWERS));
    const source = JSON.stringify([figures.model, figures.question, figures.table_basis, figures.uses_newer_labels]);
    if (source !== this.#source) {
      [this.#source, this.#opened] = [source, null];
      this.#latestRequest++;
    }
    this.#showCells(subject, figures);
    if (this.#opened !== null) return;
    const earlier = this.#earlierCell(figures);
    if (earlier) this.#open(subject, figures, earlier);
    else this.#invite(subject, figures);
  }

  /** @type {(figures: {table: Cell[]}) => Cell | undefined} the one that was open before the reader left and came back */
  #earlierCell({ table: cells }) {
    const { source, label, verdict } = history.state?.cell ?? {};
    return cells.find((cell) => source === this.#source && cell.label === label && cell.verdict === verdict);
  }

  /** @type {(subject: Subject, figures: any) => void} */
  #showCells(subject, figures) {
    renderIfChanged(this.#cells, [this.#source, figures.table, this.#opened], () => {
      /** @type {(cell: Cell, className: string, ...content: unknown[]) => HTMLElement} */
      const button = (cell, className, ...content) => actionButton(className, content, () => this.#open(subject, figures, cell), {
        "aria-label": cellName(subject, cell),
        "aria-pressed": String(cell.label === this.#opened?.label && cell.verdict === this.#opened.verdict),
        disabled: cell.tasks === 0,
      });
      return (figures.answers.length > MAX_MATRIX_ANSWERS ? cellList : matrix)(subject, figures, button);
    });
  }

  /**
   * Whoever is shown a task's answers cannot answer it any more, so a person who may label opens a cell themselves.
   *
   * @type {(subject: Subject, figures: any) => void}
   */
  #invite(subject, figures) {
    const [worst] = byImportance(figures.table);
    if (!worst) return;
    if (!this.#page.may("label")) return void this.#open(subject, figures, worst);
    const hints = [element("p", {}, t("judge.table.choose")), element("p", { class: "hint" }, t("judge.table.reveals"))];
    this.#cases.replaceChildren(tightStack(hints));
  }

  /** @type {(subject: Subject, figures: any, cell: Cell) => Promise<void>} */
  async #open(subject, figures, cell) {
    const request = ++this.#latestRequest;
    this.#opened = cell;
    history.replaceState({ ...history.state, cell: { ...cell, source: this.#source } }, "");
    this.#showCells(subject, figures);
    const notice = new Notice();
    this.#cases.replaceChildren(notice.element);
    await notice.loading(async () => {
      const list = await caseList(this.#page, subject, figures, cell);
      if (request === this.#latestRequest) this.#cases.replaceChildren(list);
    });
  }
}

/** @typedef {(cell: Cell, className: string, ...content: unknown[]) => HTMLElement} CellButton */

/** @type {(subject: Subject, figures: {answers: string[], table: Cell[]}, button: CellButton) => HTMLElement} */
function matrix(subject, { answers, table: cells }, button) {
  /** @type {(scope: string, key: string, answer: string) => HTMLElement} */
  const header = (scope, key, answer) => element("th", { scope }, t(key, { name: subject.nameOf(answer) }));
  const rows = answers.map((label) => element("tr", {}, header("row", "judge.table.people", label), answers.map((verdict) => {
    const cell = cells.find((each) => each.label === label && each.verdict === verdict) ?? { label, verdict, tasks: 0 };
    const className = label !== verdict && cell.tasks > 0 ? "differs" : "";
    const remark = answers.length === 2 && t(`judge.cell.${cellKind(subject, cell)}`);
    return element("td", {}, button(cell, className, element("b", {}, formatCount(cell.tasks)), " ", remark));
  })));
  const head = element("tr", {}, element("td"), answers.map((verdict) => header("col", "judge.table.judge", verdict)));
  const grid = element("table", { class: "matrix" }, element("thead", {}, head), element("tbody", {}, rows));
  return element("div", { class: "table-frame", role: "group", "aria-label": t("judge.table") }, grid);
}

/** @type {(subject: Subject, figures: {table: Cell[]}, button: CellButton) => unknown[]} */
function cellList(subject, figures, button) {
  const cells = byImportance(figures.table);
  const name = (/** @type {string} */ answer) => element("bdi", {}, subject.nameOf(answer));
  const rows = cells.slice(0, MAX_LISTED_CELLS).map((cell) =>
    [name(cell.label), name(cell.verdict), button(cell, "button small quiet", formatCount(cell.tasks))]);
  const list = table(t("judge.table"), [t("judge.people"), t("judge.judge"), t("takeover.column.tasks")], rows, [2]);
  list.classList.add("cell-list");
  return [list, cells.length > rows.length && element("p", { class: "hint" }, t("judge.table.first", { shown: rows.length, all: cells.length }))];
}

/** @type {(cells: Cell[]) => Cell[]} those with tasks: the disagreements first, and the largest first */
function byImportance(cells) {
  const agrees = (/** @type {Cell} */ { label, verdict }) => Number(label === verdict);
  return cells.filter(({ tasks }) => tasks > 0).sort((a, b) => agrees(a) - agrees(b) || b.tasks - a.tasks);
}

/** @type {(subject: Subject, cell: Cell) => string} */
function cellKind({ goodAnswer }, { label, verdict }) {
  if (label === verdict) return "agreed";
  return goodAnswer === null ? "differed" : verdict === goodAnswer ? "lenient" : "strict";
}

/** @type {(subject: Subject, cell: Cell) => string} */
function cellName(subject, { label, verdict, tasks }) {
  return t("judge.cell", { label: subject.nameOf(label), verdict: subject.nameOf(verdict), tasks: subject.counted(tasks) });
}
