import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { actOnTasks } from "../tasks/task-actions.js";
import { emptyState } from "../ui/status.js";
import { showToast } from "../ui/toast.js";
import { warnBeforeLeaving } from "../ui/unsaved.js";
import { flagEntry } from "./flag-entry.js";

/** A project's open or resolved flags, newest first. It does not refresh by itself, which would move a reply form. */
export class FlagList {
  #page;
  #list = byId("flags");
  #facets = [...byId("states").children];
  #state;
  #next = null;
  /** Counts the reloads, so that a slow response cannot overwrite a newer list. */
  #generation = 0;

  /** @param {ProjectPage} page */
  constructor(page) {
    this.#page = page;
    for (const facet of this.#facets) facet.addEventListener("click", () => this.show(facet.value));
    byId("more").addEventListener("click", () => this.#loadPage());
    warnBeforeLeaving(() => [...this.#list.querySelectorAll(".reply .input")].some((input) => input.value !== ""));
  }

  /** @param {"open" | "resolved"} state */
  async show(state) {
    this.#state = state;
    this.#next = null;
    for (const facet of this.#facets) facet.setAttribute("aria-pressed", String(facet.value === state));
    await this.#loadPage();
  }

  async #loadPage() {
    const { api, path, notice } = this.#page;
    const generation = ++this.#generation;
    const cursor = this.#next === null ? "" : `&before=${this.#next}`;
    await notice.loading(async () => {
      const [page] = await Promise.all([api.get(`${path}/flags?state=${this.#state}${cursor}`), this.#showHeadline()]);
      if (generation !== this.#generation) return;
      if (cursor === "") this.#list.replaceChildren();
      this.#list.append(...page.flags.map((flag) => this.#entry(flag)));
      this.#next = page.next;
      byId("more").hidden = page.next === null;
      this.#showIfEmpty();
    });
  }

  async #showHeadline() {
    const { flags: count } = await this.#page.api.get(`${this.#page.path}/counts`);
    byId("headline").textContent = count > 0 ? t("flags.headline", { count }) : t("flags.headline-none");
  }

  #showIfEmpty() {
    if (this.#list.childElementCount > 0 || this.#next !== null) return;
    const href = pageURL(this.#page.project, "progress");
    const link = element("a", { class: "button", href }, t("flags.to-progress"));
    this.#list.append(emptyState(t(`flags.empty.${this.#state}`), t("flags.empty-hint"), link));
  }

  #entry(flag) {
    const entry = flagEntry(flag, this.#page, () => this.#toggle(flag, entry), () => this.#discard(flag, entry));
    return entry;
  }

  /** Discarding a task resolves its flags for private details, unless a second expert must agree. */
  async #discard(flag, entry) {
    const onChange = async (action) => {
      if (action.state === "undone") return this.show(this.#state);
      const wasDiscarded = action.unchanged.some(({ reason }) => reason === "discarded");
      if (!wasDiscarded && action.changed === action.awaiting_expert) return;
      this.#remove(entry);
      await this.#setResolved(flag, true).catch((error) => this.#page.notice.showError(error));
    };
    await this.#page.notice.attempt(() => actOnTasks(this.#page, { action: "discard", tasks: [flag.task.id] }, onChange));
  }

  #remove(entry) {
    (entry.nextElementSibling?.querySelector("h2") ?? byId("headline")).focus();
    entry.remove();
    this.#showIfEmpty();
  }

  /** Resolves an open flag, or reopens a resolved one. */
  async #toggle(flag, entry) {
    const resolves = flag.resolved_at === null;
    if (!(await this.#page.notice.attempt(() => this.#setResolved(flag, resolves)))) return;
    this.#remove(entry);
    const undo = async () => {
      await this.#setResolved(flag, !resolves);
      await this.show(this.#state);
    };
    showToast(resolves ? t("flags.was-resolved") : t("flags.was-reopened"), { undo });
  }

  async #setResolved(flag, isResolved) {
    const { api, path, refreshCounts } = this.#page;
    const address = `${path}/flags/${flag.id}/resolution`;
    await (isResolved ? api.put(address) : api.delete(address));
    await Promise.all([this.#showHeadline(), refreshCounts()]);
  }
}
