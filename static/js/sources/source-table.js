import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatBytes, formatDateTime, formatSeconds, formatUnit } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { erase } from "../storage/eraser.js";
import { showHeadline } from "../ui/headline.js";
import { actionsHeader, rowAction } from "../ui/row-action.js";
import { verdict } from "../ui/status.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { DETAILS } from "./cutting.js";
import { sourceRemarks } from "./source-remarks.js";

const PAGE_SIZE = 50;

/** The project's files, a page at a time, and the sentence that sums them up. The search is kept in the address. */
export class SourceTable {
  #page;
  #reload;
  #filters = { q: byId("source-search"), state: byId("source-state") };
  /** The `before` cursors of the pages that the user went through. */
  #cursors = [];
  #result = null;
  #latestRequest;

  /** @param {() => Promise<void>} reload called after a file is removed or erased */
  constructor(page, reload) {
    this.#page = page;
    this.#reload = reload;
    for (const [name, input] of Object.entries(this.#filters)) {
      input.value = new URLSearchParams(location.search).get(name) ?? "";
      input.addEventListener("input", () => {
        history.replaceState(null, "", pageURL(page.project, "sources", this.#filter()));
        this.#turnTo([]);
      });
    }
    byId("newer").addEventListener("click", () => this.#turnTo(this.#cursors.slice(0, -1)));
    byId("older").addEventListener("click", () => this.#turnTo([...new Set([...this.#cursors, this.#result.next])]));
  }

  /** The name of a file on the current page, or undefined. */
  nameOf(id) {
    return this.#result?.sources.find((source) => source.id === id)?.filename;
  }

  /** Returns whether files are still being cut. */
  async load() {
    const query = new URLSearchParams({ ...this.#filter(), limit: PAGE_SIZE });
    if (this.#cursors.length > 0) query.set("before", this.#cursors.at(-1));
    const request = this.#page.api.get(`${this.#page.path}/source-search?${query}`);
    this.#latestRequest = request;
    const result = await request;
    if (request === this.#latestRequest) this.#show(result);
    const isApplying = result.sources.some(({ companion }) => companion?.state === "applying");
    return isApplying || result.counts.queued + result.counts.chunking > 0;
  }

  #filter() {
    const entries = Object.entries(this.#filters).map(([name, input]) => [name, input.value.trim()]);
    return Object.fromEntries(entries.filter(([, value]) => value !== ""));
  }

  #turnTo(cursors) {
    this.#cursors = cursors;
    this.load().catch((error) => this.#page.notice.showError(error, this.#reload));
  }

  #show(result) {
    const { sources, next, counts } = result;
    const count = Object.values(counts).reduce((sum, each) => sum + each);
    this.#result = result;
    if (count > 0) showHeadline(byId("headline"), t("sources.headline", { count }), describeState(result));
    else showHeadline(byId("headline"), t("sources.none"), this.#page.may("curate") ? t("sources.first-step") : null);
    byId("file-list").hidden = count === 0;
    byId("newer").disabled = this.#cursors.length === 0;
    byId("older").disabled = next === null;
    byId("pager").hidden = this.#cursors.length === 0 && next === null;
    renderIfChanged(byId("source-table"), sources, () =>
      sources.length === 0 ? element("p", { class: "muted" }, t("sources.no-match")) : this.#table(sources),
    );
  }

  #table(sources) {
    const details = DETAILS.filter((name) => sources.some((source) => source[name] !== null));
    const headers = ["file", "state", "length", "size", ...details, "added"].map((name) => t(`sources.${name}`));
    const rows = sources.map((source) => [
      this.#name(source),
      state(source, this.#page),
      source.duration === null ? "" : formatSeconds(source.duration, 0),
      formatBytes(source.bytes),
      ...details.map((name) => element("bdi", {}, source[name])),
      formatDateTime(source.created_at),
      this.#deleteButton(source),
    ]);
    return table(t("sources.list"), [...headers, actionsHeader()], rows, [2, 3, headers.length]);
  }

  #name({ id, filename, state, companion }) {
    const name = element("bdi", {}, filename);
    if (state !== "ready" || companion) return name;
    return element("a", { href: pageURL(this.#page.project, "tasks", { source: id }) }, name);
  }

  /** A failed file is simply removed. Erasing any other file also deletes its labels, so it needs confirmation. */
  #deleteButton({ id, filename: name, state }) {
    const { api, path, may } = this.#page;
    const remove = () => api.delete(`${path}/sources/${id}`).then(() => t("sources.removed", { name }));
    const wipe = () => erase(this.#page, { source: id }, name);
    return state === "failed"
      ? may("curate") && rowAction(t("sources.remove"), t("sources.remove-named", { name }), () => this.#delete(remove))
      : may("people") && rowAction(t("sources.erase"), t("sources.erase-named", { name }), () => this.#delete(wipe));
  }

  /** @param {() => Promise<string | null>} deletion resolves to what happened, or to null if the user cancelled */
  async #delete(deletion) {
    const outcome = await deletion();
    if (outcome === null) return;
    showToast(outcome);
    await this.#reload();
    byId(byId("file-list").hidden ? "main" : "source-title").focus();
  }
}

function describeState({ counts, bytes, duration }) {
  const unfinished = counts.queued + counts.chunking;
  if (unfinished > 0) return t("sources.unfinished", { count: unfinished });
  if (counts.failed > 0) return t("sources.failures", { count: counts.failed });
  const size = formatBytes(bytes);
  if (duration === 0) return t("sources.total-size", { size });
  const [unit, seconds] = duration >= 3600 ? ["hour", 3600] : duration >= 60 ? ["minute", 60] : ["second", 1];
  return t("sources.total-length", { length: formatUnit(duration / seconds, unit, 1), size });
}

function state(source, page) {
  const name = ["waiting", "applying"].includes(source.companion?.state) ? "queued" : source.state;
  const text = t(`source-state.${name}`);
  if (name !== "failed") {
    const remarks = sourceRemarks(source, page);
    const list = remarks.length > 0 && element("ul", { class: "remarks muted" }, remarks);
    return [element("span", { class: name === "ready" ? null : "muted" }, text), list];
  }
  return [verdict("fail", text), element("p", { class: "failure", dir: "auto" }, source.failure)];
}
