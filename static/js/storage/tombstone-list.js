import { byId, element, renderIfChanged } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { tableOr } from "../ui/table.js";
import { describeErasure } from "./eraser.js";

/** The log of erasures. It does not say whose data was erased. */
export class TombstoneList {
  #api;
  #path;
  #shown = [];
  #next = null;

  /** @param {Notice} notice shows errors from loading more entries */
  constructor(api, path, notice) {
    this.#api = api;
    this.#path = `${path}/erasures`;
    byId("more-tombstones").addEventListener("click", () => notice.loading(() => this.#loadMore()));
  }

  /** Shows the newest page. Older pages stay until there is a new entry. */
  async load() {
    const page = await this.#api.get(this.#path);
    const isKnown = this.#shown.length > 0 && JSON.stringify(page.erasures[0]) === JSON.stringify(this.#shown[0]);
    if (!isKnown) this.#show([], page);
  }

  async #loadMore() {
    this.#show(this.#shown, await this.#api.get(`${this.#path}?before=${this.#next}`));
  }

  #show(before, { erasures, next }) {
    this.#shown = [...before, ...erasures];
    this.#next = next;
    byId("more-tombstones").hidden = next === null;
    const headers = [t("storage.time"), t("storage.subject"), t("storage.amount"), t("storage.by")];
    renderIfChanged(byId("tombstones"), this.#shown, (all) =>
      tableOr(t("storage.nothing-erased"), t("storage.erased"), headers, all.map(row)),
    );
  }
}

function row({ kind, name, at, ...erasure }) {
  return [
    element("span", { class: "nowrap" }, formatDateTime(at)),
    element("span", { class: "nowrap" }, t(`storage.kind.${kind}`)),
    element("div", { class: "detail" }, describeErasure(erasure)),
    element("bdi", { class: "nowrap" }, name ?? t("storage.by-service")),
  ];
}
