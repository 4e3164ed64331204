import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { formatUnit } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { icon } from "../player/icons.js";
import { BY_NUMBER, comparedColumns, fixedColumns, isSortedBy, optionalColumns } from "./columns.js";
import { rowWaveform } from "./row-waveform.js";
import { taskName } from "./task-numbers.js";

const TIGHT_EXCEPT = new Set(["text", "label", "suggestion", "answer"]);

/** One page of tasks as a table with sortable headers. */
export class TaskTable {
  #page;
  #address;
  #onPlay;
  #selection;
  #table = byId("table");
  #body = this.#table.tBodies[0];
  #current = null;

  /** @param {{onPlay: (task: number) => void, selection: Selection}} options */
  constructor(page, address, { onPlay, selection }) {
    this.#page = page;
    this.#address = address;
    this.#onPlay = onPlay;
    this.#selection = selection;
    this.#body.addEventListener("click", (event) => this.#click(event));
  }

  /** The ID of the highlighted task. */
  get current() {
    return this.#current;
  }

  /** Only the highlighted row is a tab stop. The arrow keys reach the others. */
  set current(id) {
    this.#current = id;
    const rows = [...this.#body.rows];
    const current = rows.find((row) => row.dataset.task === String(id));
    for (const row of rows) {
      row.ariaSelected = row === current ? "true" : null;
      const tabIndex = row === (current ?? rows[0]) ? 0 : -1;
      for (const control of row.querySelectorAll("a, button, input")) control.tabIndex = tabIndex;
    }
  }

  focusCurrent() {
    this.#body.querySelector("[aria-selected] a")?.focus({ preventScroll: true });
    this.scrollToCurrent();
  }

  scrollToCurrent() {
    this.#body.querySelector("[aria-selected]")?.scrollIntoView({ block: "nearest" });
  }

  /** Redraws only the rows that have changed, which keeps the focus and the scroll position. */
  show(tasks, choices) {
    this.#table.hidden = tasks.length === 0;
    const columns = this.#columns(tasks, choices);
    const layout = columns.map(({ id, room, title }) => [id, room, String(title)]);
    const hadFocus = this.#body.contains(document.activeElement);
    this.#table.classList.toggle("with-text", columns.some(({ id }) => id === "text"));
    renderIfChanged(this.#table.tHead, [layout, this.#address.order], () =>
      element("tr", {}, columns.map((column) => this.#header(column))),
    );
    const ids = tasks.map(({ id }) => id);
    renderIfChanged(this.#body, ids, () => ids.map((task) => element("tr", { dataset: { task } })));
    const rows = [...this.#body.rows];
    for (const [index, task] of tasks.entries()) {
      renderIfChanged(rows[index], [task, layout], () =>
        columns.map((column) => element("td", { class: classOf(column) }, column.cell(task))),
      );
    }
    this.#selection.show(tasks);
    this.current = this.#current;
    if (hadFocus && document.activeElement === document.body) this.#body.querySelector("[tabindex='0']")?.focus();
  }

  #columns(tasks, choices) {
    const shown = this.#address.shownColumns;
    const isNeeded = (column) => shown?.includes(column.id) || isSortedBy(this.#address, column);
    const hasRoom = Object.values(this.#address.compared).every((name) => name === "");
    const optional = optionalColumns(choices.columns).flatMap((column) => {
      if (isNeeded(column)) return { ...column, room: null };
      return shown === null && hasRoom && column.room ? column : [];
    });
    const hasAudio = tasks.some(({ chunk }) => chunk.text === null);
    const hasText = tasks.some(({ chunk }) => chunk.text !== null);
    const fixed = fixedColumns(this.#page.project, { hasText, textName: choices.column_names.text })
      .map((column) => (isNeeded(column) ? { ...column, room: null } : column));
    const compared = comparedColumns(this.#page.project, this.#address.compared, choices);
    return [
      this.#selection.column,
      { id: "id", title: t("tasks.column.id"), heading: () => "#", order: BY_NUMBER, cell: (task) => this.#link(task) },
      hasAudio && { id: "sound", title: t("tasks.column.sound"), order: null, cell: (task) => this.#clip(task) },
      ...fixed.flatMap((column) => (column.id === "state" ? [...compared, column] : column)),
      ...optional,
    ].filter(Boolean);
  }

  #header(column) {
    const { title, order, heading = () => element("bdi", {}, title) } = column;
    const isDescending = this.#address.get("order") === "desc";
    const isSorted = isSortedBy(this.#address, column);
    const sort = () => this.#address.change({ ...order, order: isSorted && !isDescending ? "desc" : "" });
    return element(
      "th",
      { scope: "col", class: classOf(column), "aria-sort": isSorted && (isDescending ? "descending" : "ascending") },
      order ? actionButton(null, heading(), sort, { "aria-label": title, title }) : title,
    );
  }

  #link({ id, number }) {
    return element("a", { href: `?task=${id}`, "aria-label": taskName({ number }) }, String(number));
  }

  #clip({ id, number, chunk }) {
    if (chunk.duration === null) return null;
    const play = { class: "button quiet icon", type: "button", "aria-label": t("tasks.play", { task: String(number) }) };
    return element(
      "span",
      { class: "clip" },
      element("button", play, icon("play")),
      rowWaveform(this.#page.api, id),
      element("span", { class: "muted" }, formatUnit(chunk.duration, "second", 1)),
    );
  }

  #click(event) {
    const id = Number(event.target.closest("tr")?.dataset.task);
    if (event.target.matches("input")) return;
    // With a modifier, the link opens in another tab.
    if (!id || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    this.current = id;
    if (event.target.closest("button")) return this.#onPlay(id);
    this.focusCurrent();
    this.#address.change({ task: id });
  }
}

function classOf({ id, room, isNumeric }) {
  const kind = id.startsWith("column:") ? "imported" : id.split(":")[0];
  return [`cell-${kind}`, !TIGHT_EXCEPT.has(kind) && "tight", isNumeric && "numeric", room].filter(Boolean).join(" ");
}
