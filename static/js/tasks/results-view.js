import { byId, element, renderIfChanged } from "../dom.js";
import { taskCard } from "./task-card.js";

const PAGE_SIZE = 20;

/** The Results section: a paginated list of tasks with their answers, filtered by state. */
export class ResultsView {
  #api;
  #path;
  #project;
  #state = "";
  /** The `after` cursors of the previous pages. */
  #previousCursors = [];
  #after = null;
  #next = null;

  constructor(api, path, project) {
    this.#api = api;
    this.#path = path;
    this.#project = project;
    byId("state-filter").addEventListener("click", (event) => {
      const button = event.target.closest("button");
      if (button) this.#choose(button);
    });
    byId("next-page").addEventListener("click", () => this.#navigate(() => {
      this.#previousCursors.push(this.#after);
      this.#after = this.#next;
    }));
    byId("previous-page").addEventListener("click", () => this.#navigate(() => {
      this.#after = this.#previousCursors.pop() ?? null;
    }));
  }

  /** Reloads the current page. Returns false, which tells `Refresher` that no work is in progress. */
  async load() {
    const query = this.#query;
    const page = await this.#api.get(`${this.#path}/tasks?${query}`);
    // Ignore the response if the user has moved to another page.
    if (query === this.#query) this.#show(page);
    return false;
  }

  get #query() {
    const query = new URLSearchParams({ limit: PAGE_SIZE });
    if (this.#state) query.set("state", this.#state);
    if (this.#after !== null) query.set("after", this.#after);
    return query.toString();
  }

  /** Each task has its own container, so that updating one does not interrupt another's audio. */
  #show({ tasks, next }) {
    this.#next = next;
    const ids = tasks.map((task) => task.id);
    renderIfChanged(byId("tasks"), [ids, this.#query], () =>
      ids.length > 0 ? ids.map(() => element("div")) : element("p", { class: "card muted" }, this.#emptyMessage()),
    );
    for (const [index, task] of tasks.entries()) {
      renderIfChanged(byId("tasks").children[index], task, () => taskCard(task, this.#project));
    }
    byId("previous-page").disabled = this.#previousCursors.length === 0;
    byId("next-page").disabled = next === null;
    byId("page-number").textContent = `Page ${this.#previousCursors.length + 1}`;
  }

  #emptyMessage() {
    if (this.#previousCursors.length > 0) return "No more tasks.";
    return this.#state ? `No task is ${this.#state}.` : "No tasks yet: upload a source first.";
  }

  #choose(chosen) {
    for (const button of byId("state-filter").querySelectorAll("button")) {
      button.setAttribute("aria-pressed", String(button === chosen));
    }
    this.#navigate(() => {
      this.#state = chosen.dataset.state;
      this.#previousCursors = [];
      this.#after = null;
    });
  }

  async #navigate(change) {
    change();
    try {
      await this.load();
      byId("state-filter").scrollIntoView({ block: "nearest" });
    } catch (error) {
      renderIfChanged(byId("tasks"), error.message, () => element("p", { class: "notice bad" }, error.message));
    }
  }
}
