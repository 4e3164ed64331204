import { progressBar, totalOf } from "../charts/progress-bar.js";
import { byId, element, renderIfChanged, tightStack } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";
import { verdict } from "../ui/status.js";
import { showToast } from "../ui/toast.js";
import { describeState, describeTasks, describeTerms } from "./descriptions.js";

/** The summary and the list of allocations, each with its progress and its people. */
export class AllocationList {
  #page;

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
  }

  async load() {
    const { allocations } = await this.#page.api.get(`${this.#page.path}/allocations`);
    renderIfChanged(byId("reserved"), allocations, summary);
    byId("allocation-list").hidden = allocations.length === 0;
    renderIfChanged(byId("allocation-list"), allocations, () => allocations.map((allocation) => this.#item(allocation)));
  }

  /** Shows an allocation that was just created. */
  async announce({ id, tasks }) {
    const text = tasks.open > 0 ? t("allocations.created", { count: tasks.open }) : t("allocations.created-empty");
    showToast(text, { undo: () => this.#setEnded(id, true) });
    await this.load();
  }

  #item(allocation) {
    const { state, tasks, people } = allocation;
    const title = describeTasks(allocation);
    const total = totalOf(tasks) - tasks.discarded;
    const isPast = state === "ended" || state === "overdue";
    const label = { "aria-label": t("allocations.end-named", { title }) };
    return element(
      "li",
      {},
      tightStack(
        element("h3", {}, title),
        element("p", { class: "muted" }, describeTerms(allocation).join(" · ")),
        state !== "active" && element("p", { class: state === "blocked" && "blocked" }, describeState(allocation)),
      ),
      tightStack(
        total > 0 && progressBar(tasks),
        element("p", {}, total > 0 ? t("allocations.settled", { ...tasks, total }) : t("allocations.no-tasks")),
        element("ul", { class: "row people" }, people.map((person) => this.#person(person, allocation))),
      ),
      !isPast && busyButton("button small", t("allocations.end"), () => this.#end(allocation.id), label),
    );
  }

  #person({ id, name, answers, state }, { quota }) {
    const count = quota === null ? formatCount(answers) : t("allocations.of-quota", { answers, quota });
    return element(
      "li",
      {},
      element("a", { href: pageURL(this.#page.project, "tasks", { annotator: id }), dir: "auto" }, name),
      " ",
      element("span", { class: "number nowrap" }, count),
      state !== "working" && [" ", verdict(state === "finished" ? "pass" : "warn", t(`allocations.person.${state}`))],
    );
  }

  async #end(id) {
    await this.#setEnded(id, true);
    showToast(t("allocations.ended"), { undo: () => this.#setEnded(id, false) });
  }

  async #setEnded(id, isEnded) {
    const { api, path } = this.#page;
    await (isEnded ? api.put(`${path}/allocations/${id}/end`) : api.delete(`${path}/allocations/${id}/end`));
    await this.load();
  }
}

function summary(allocations) {
  const openIn = (...states) =>
    allocations.filter(({ state }) => states.includes(state)).reduce((sum, { tasks }) => sum + tasks.open, 0);
  const [reserved, blocked] = [openIn("active", "blocked"), openIn("blocked")];
  const rest = blocked > 0 ? t("allocations.headline.blocked", { count: blocked }) : t("allocations.headline.rest");
  if (reserved > 0) return [t("allocations.headline.reserved", { count: reserved }), " ", rest];
  return t("allocations.headline.pool");
}
