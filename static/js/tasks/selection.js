import { actionButton, byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { actionButtons } from "./action-buttons.js";

/** The tasks that an expert has checked on this page of the table, or all matches, and what can be done with them. */
export class Selection {
  #page;
  #address;
  #rows = [];
  #chosen = new Set();
  /** The query whose matches are all selected, or null. */
  #wholeQuery = null;
  /** The number of matches, or null until they are counted. */
  #matches = null;
  #buttons;
  #count = element("b", { role: "status" });
  #extend = actionButton("button quiet", null, () => this.#toggleWhole());
  #all = checkbox(t("tasks.select.all"), (isChecked) => this.#choose(this.#ids, isChecked));

  /** @param {() => void} onChange follows a change to the tasks */
  constructor(page, address, onChange) {
    this.#page = page;
    this.#address = address;
    this.#buttons = actionButtons(page, () => this.#target, ({ state }) => {
      if (state === "applied") this.#choose(this.#ids, false);
      onChange();
    });
    byId("selection").append(this.#count, this.#extend, ...Object.values(this.#buttons));
  }

  /** The table's column of checkboxes, or false for somebody who cannot act on tasks. */
  get column() {
    const cell = ({ id, number }) =>
      checkbox(t("tasks.select.task", { task: String(number) }), (isChecked) => this.#choose([id], isChecked));
    return this.#page.may("adjudicate") && { id: "select", title: this.#all, order: null, cell };
  }

  /** Follows the table. A task that has left it is no longer selected, so that no action reaches one out of sight. */
  show(rows) {
    this.#rows = rows;
    if (this.#wholeQuery !== null && !this.#isWhole) this.#choose([...this.#chosen], false);
    this.#chosen = new Set(this.#ids.filter((id) => this.#isWhole || this.#chosen.has(id)));
    this.#render();
  }

  /** @param {number | null} count */
  set matches(count) {
    this.#matches = count;
    this.#render();
  }

  get #ids() {
    return this.#rows.map(({ id }) => id);
  }

  get #isWhole() {
    return this.#wholeQuery === this.#address.query();
  }

  get #target() {
    if (this.#isWhole) return { selection: { filter: this.#address.filter }, count: this.#matches };
    const rows = this.#rows.filter(({ id }) => this.#chosen.has(id));
    return { selection: { tasks: [...this.#chosen] }, count: rows.length, row: rows.length === 1 ? rows[0] : null };
  }

  #choose(ids, isChecked) {
    this.#wholeQuery = null;
    for (const id of ids) {
      if (isChecked) this.#chosen.add(id);
      else this.#chosen.delete(id);
    }
    this.#render();
  }

  #toggleWhole() {
    if (this.#isWhole) return this.#choose(this.#ids, false);
    this.#wholeQuery = this.#address.query();
    this.show(this.#rows);
  }

  #render() {
    const [chosen, isWhole] = [this.#chosen.size, this.#isWhole];
    const count = isWhole ? (this.#matches ?? chosen) : chosen;
    for (const box of byId("table").querySelectorAll("td.cell-select input")) {
      box.checked = this.#chosen.has(Number(box.closest("tr").dataset.task));
    }
    this.#all.checked = chosen > 0 && chosen === this.#rows.length;
    this.#all.indeterminate = chosen > 0 && !this.#all.checked;
    this.#count.textContent = t("tasks.select.count", { count });
    this.#extend.hidden = !isWhole && (this.#matches ?? 0) <= chosen;
    const total = this.#matches ?? 0;
    this.#extend.textContent = isWhole ? t("tasks.select.none") : t("tasks.select.matches", { total });
    // Spans, turns and list items belong to one task.
    const hasParts = this.#page.project.form.questions.some(({ kind, each }) => kind === "span" || each);
    this.#buttons.setLabel.hidden = hasParts && (isWhole || count > 1);
    this.#buttons.reopen.hidden = !isWhole && !this.#rows.some(({ id, state }) => this.#chosen.has(id) && state === "settled");
    this.#buttons.serveAgain.hidden = !isWhole && !this.#rows.some((row) => this.#chosen.has(row.id) && isSkipped(row));
    if (chosen === 0 && byId("selection").contains(document.activeElement)) byId("scroll").focus();
    byId("selection").hidden = chosen === 0;
  }
}

export function isSkipped({ state, skips }) {
  return state === "open" && skips > 0;
}

function checkbox(name, onChange) {
  const change = ({ target }) => onChange(target.checked);
  return element("input", { type: "checkbox", "aria-label": name, on: { change } });
}
