import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { contestedActions } from "./contested-actions.js";

/** The contested tasks that an expert has checked on this page of the table, and what can be done with them. */
export class Selection {
  #mayDecide;
  #offered = [];
  #chosen = new Set();
  #count = element("b", { role: "status" });
  #all = checkbox(t("tasks.select.all"), (isChecked) => this.#choose(this.#offered, isChecked));

  /** @param {() => void} onChange follows a change to the tasks */
  constructor(page, onChange) {
    this.#mayDecide = page.may("adjudicate");
    byId("selection").append(this.#count, ...contestedActions(page, () => [...this.#chosen], onChange));
  }

  /** The table's column of checkboxes, or false if none of these tasks can be selected. */
  column(tasks) {
    const cell = (task) =>
      this.#isOffered(task) &&
      checkbox(t("tasks.select.task", { task: String(task.id) }), (isChecked) => this.#choose([task.id], isChecked));
    return tasks.some((task) => this.#isOffered(task)) && { id: "select", title: this.#all, order: null, cell };
  }

  /** Follows the table. A task that has left it is no longer selected, so that no action reaches one out of sight. */
  show(tasks) {
    this.#offered = tasks.filter((task) => this.#isOffered(task)).map(({ id }) => id);
    this.#chosen = new Set(this.#offered.filter((id) => this.#chosen.has(id)));
    this.#render();
  }

  #isOffered({ state }) {
    return this.#mayDecide && state === "contested";
  }

  #choose(ids, isChecked) {
    for (const id of ids) {
      if (isChecked) this.#chosen.add(id);
      else this.#chosen.delete(id);
    }
    this.#render();
  }

  #render() {
    const count = this.#chosen.size;
    for (const box of byId("table").querySelectorAll("td.cell-select input")) {
      box.checked = this.#chosen.has(Number(box.closest("tr").dataset.task));
    }
    this.#all.checked = count > 0 && count === this.#offered.length;
    this.#all.indeterminate = count > 0 && !this.#all.checked;
    this.#count.textContent = t("tasks.select.count", { count });
    if (count === 0 && byId("selection").contains(document.activeElement)) byId("scroll").focus();
    byId("selection").hidden = count === 0;
  }
}

function checkbox(name, onChange) {
  const change = ({ target }) => onChange(target.checked);
  return element("input", { type: "checkbox", "aria-label": name, on: { change } });
}
