import { actionButton, byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t, tNodes } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { emptyState } from "../ui/status.js";
import { openActionsDialog } from "./actions-dialog.js";
import { FilterBar, matchCount } from "./filter-bar.js";
import { ReviewDialog } from "./review-dialog.js";
import { Selection } from "./selection.js";
import { openSpellingDialog } from "./spelling-dialog.js";
import { TaskPanel } from "./task-panel.js";
import { TaskTable } from "./task-table.js";

const PAGE_SIZE = 50;
const OWN_KEYS = "input:not([type='checkbox']), select, textarea, dialog, [role='slider']";

/** Loads the tasks that the address asks for, and shows them in the table and the side panel. */
export class TasksView {
  /** The number of matches in each state, or null until they are counted. */
  counts = null;
  #page;
  #address;
  #filters;
  #table;
  #panel;
  #selection;
  #rows = [];
  #next = null;
  /** The query of the rows that are shown, and that of the counts. */
  #shown = { rows: null, counts: null };
  /** This is not in the address, so that following a link never costs anybody tasks. */
  #reveals = false;
  #searchInProgress = null;

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor(page, address) {
    this.#page = page;
    this.#address = address;
    address.matchesUnsettled = !page.may("label");
    this.#filters = new FilterBar(page, address);
    const onChange = () => this.#report(this.load());
    const selection = (this.#selection = new Selection(page, address, onChange));
    this.#table = new TaskTable(page, address, { onPlay: (id) => this.#play(id), selection });
    this.#panel = new TaskPanel(page, address, { onChange });
    address.addEventListener("change", () => this.#report(this.#update()));
    this.#panel.addEventListener("close", () => this.#table.focusCurrent());
    byId("next-page").addEventListener("click", () => this.#turnPage(1));
    byId("previous-page").addEventListener("click", () => this.#turnPage(-1));
    byId("task-above").addEventListener("click", () => this.#move(-1, { keepsFocus: true }));
    byId("task-below").addEventListener("click", () => this.#move(1, { keepsFocus: true }));
    if (location.hash === "#review" && page.may("adjudicate")) this.review();
    addEventListener("keydown", (event) => this.#press(event));
  }

  get rows() {
    return this.#rows;
  }

  get choices() {
    return this.#filters.choices;
  }

  get reveals() {
    return this.#reveals;
  }

  /** Loads everything again. */
  async load() {
    await Promise.all([this.#filters.loadChoices(), this.#update({ reloads: true })]);
    this.#table.show(this.#rows, this.#filters.choices);
  }

  get #rowsQuery() {
    const { order, compared } = this.#address;
    const reveal = this.#reveals && { reveal: "true" };
    return this.#address.query({ ...order, ...compared, after: this.#address.get("after"), limit: PAGE_SIZE, ...reveal });
  }

  async #update({ reloads = false } = {}) {
    if (this.#countsQuery !== this.#shown.counts) this.counts = null;
    this.#filters.show(this.counts);
    if (reloads || this.#rowsQuery !== this.#shown.rows) await this.#loadRows(reloads);
    this.#show();
    // Counting reads every task, so it follows the rows.
    await Promise.all([this.#showPanel(), (reloads || this.counts === null) && this.#loadCounts()]);
  }

  /** Runs one search at a time, so that fast typing does not queue up searches that nobody will see. */
  async #loadRows(reloads) {
    while (this.#searchInProgress) await this.#searchInProgress;
    const query = this.#rowsQuery;
    const isNew = query !== this.#shown.rows;
    if (!isNew && !reloads) return;
    byId("scroll").ariaBusy = String(isNew);
    const search = this.#page.api.get(`${this.#page.path}/task-search?${query}`);
    this.#searchInProgress = search.catch(() => {}).then(() => (this.#searchInProgress = null));
    try {
      ({ tasks: this.#rows, next: this.#next } = await search);
    } finally {
      byId("scroll").ariaBusy = "false";
    }
    this.#shown.rows = query;
    if (isNew) byId("scroll").scrollTop = 0;
  }

  get #countsQuery() {
    return this.#address.query({ state: "" });
  }

  async #loadCounts() {
    if (this.#rowsQuery !== this.#shown.rows) return;
    const query = this.#countsQuery;
    const { counts } = await this.#page.api.get(`${this.#page.path}/task-search/counts?${query}`);
    if (query !== this.#countsQuery) return;
    [this.counts, this.#shown.counts] = [counts, query];
    this.#filters.show(counts);
    this.#showFoot();
  }

  #show() {
    this.#table.show(this.#rows, this.#filters.choices);
    byId("empty").replaceChildren(this.#rows.length === 0 ? this.#emptyState() : "");
    this.#showFoot();
  }

  #showFoot() {
    const earlierPages = this.#address.earlierPages;
    const first = (earlierPages?.length ?? 0) * PAGE_SIZE;
    const counted = matchCount(this.counts, this.#address.get("state"));
    this.#selection.matches = counted;
    // Gold tasks are listed but not counted.
    const total = counted === null ? null : Math.max(counted, first + this.#rows.length);
    let range = "";
    if (total !== null && (earlierPages === null || total <= PAGE_SIZE)) range = t("tasks.count", { count: total });
    else if (total !== null) range = t("tasks.range", { first: first + 1, last: first + this.#rows.length, total });
    byId("range").textContent = range;
    const isPaged = this.#next !== null || earlierPages?.length !== 0;
    byId("previous-page").hidden = byId("next-page").hidden = !isPaged;
    byId("previous-page").disabled = earlierPages?.length === 0;
    byId("previous-page").textContent = t(earlierPages === null ? "tasks.first-page" : "tasks.previous");
    byId("next-page").disabled = this.#next === null;
    const key = (name) => element("kbd", {}, name);
    const keys = { up: key("↑"), down: key("↓"), space: key(t("keys.name.space")) };
    const hasAudio = this.#rows.some((row) => row.chunk.text === null);
    byId("key-hints").replaceChildren(...tNodes(hasAudio ? "tasks.keys.audio" : "tasks.keys.text", keys));
    byId("key-hints").hidden = this.#rows.length === 0;
  }

  #emptyState() {
    const { project, may } = this.#page;
    if (this.#address.isFiltered || this.#address.get("after") !== "") {
      const clear = actionButton("button", t("tasks.clear"), () => this.#address.clearFilter());
      const { verdict, reveal, label } = this.#address.filter;
      // Only settled tasks have a label, so showing answers would find no more of those.
      return emptyState(t("tasks.empty.filtered"), t(verdict && !reveal && !label ? "tasks.empty.verdict" : "tasks.empty.widen"), clear);
    }
    if (!may("curate")) return emptyState(t("tasks.empty.title"), t("tasks.empty.wait"));
    const add = element("a", { class: "button primary", href: pageURL(project, "sources") }, t("tasks.empty.add"));
    return emptyState(t("tasks.empty.title"), t("tasks.empty.explanation"), add);
  }

  /** Shows the task in the address, which need not be among the rows, or else the first row. */
  async #showPanel() {
    const id = this.#address.get("task");
    let row = id === "" ? this.#rows[0] : this.#rows.find((each) => String(each.id) === id);
    if (!row && id !== "") {
      const query = new URLSearchParams({ q: `#${id}`, limit: 1 });
      const { tasks } = await this.#page.api.get(`${this.#page.path}/task-search?${query}`);
      if (id !== this.#address.get("task")) return;
      row = tasks.find((each) => String(each.id) === id);
      if (!row) this.#page.notice.show("warn", t("tasks.not-found"));
    }
    this.#table.current = row?.id ?? null;
    await this.#panel.show(row ?? null);
  }

  async showActions() {
    await openActionsDialog(this.#page, () => this.#report(this.load()));
  }

  async replaceSpelling() {
    await openSpellingDialog(this.#page, () => this.#report(this.load()));
  }

  review() {
    const options = { ...this.#address.order, limit: PAGE_SIZE, ...(this.#reveals && { reveal: "true" }) };
    new ReviewDialog(this.#page, (after) => this.#address.query({ ...options, after }), () => this.#report(this.load()));
  }

  #turnPage(step) {
    const earlier = this.#address.earlierPages;
    if (step > 0) {
      const earlierPages = earlier && [...earlier, this.#address.get("after")];
      this.#address.change({ after: this.#next, task: "" }, { earlierPages });
    } else {
      this.#address.change({ after: earlier?.at(-1) ?? "", task: "" }, { earlierPages: earlier?.slice(0, -1) ?? [] });
    }
  }

  async toggleReveal() {
    const warning = [t("tasks.reveal.warning"), t("tasks.reveal.alternative")];
    if (!this.#reveals && !(await confirmed(t("tasks.reveal.title"), warning, t("tasks.reveal.confirm")))) return;
    this.#reveals = !this.#reveals;
    this.#address.matchesUnsettled = this.#reveals;
    await this.#update();
  }

  #play(id) {
    this.#panel.play(id);
    this.#address.change({ task: id });
  }

  #press(event) {
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.target.closest(OWN_KEYS) || document.querySelector("dialog[open], :popover-open")) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const usesSpace = event.target.matches("button, summary, input");
    if (step && !event.target.closest("#panel")) this.#move(step);
    else if (event.key === " " && this.#panel.hasAudio && !usesSpace) this.#panel.play();
    else if (event.key === "/") byId("search").focus();
    else if (event.key === "Escape" && this.#panel.coversList) this.#panel.close();
    else return;
    event.preventDefault();
  }

  #move(step, { keepsFocus = false } = {}) {
    if (this.#rowsQuery !== this.#shown.rows) return;
    const index = this.#rows.findIndex((row) => row.id === this.#table.current) + step;
    if (index === this.#rows.length && this.#next !== null) return this.#turnPage(1);
    if (!this.#rows[index]) return;
    this.#table.current = this.#rows[index].id;
    if (keepsFocus) this.#table.scrollToCurrent();
    else this.#table.focusCurrent();
    if (this.#panel.isOpen) this.#address.change({ task: this.#table.current }, { replace: true });
  }

  async #report(work) {
    this.#page.notice.clear();
    await this.#page.notice.attempt(() => work, () => this.#report(this.load()));
  }
}
