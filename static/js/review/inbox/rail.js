import { byId, element, svgElement } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { onPlainClick } from "../../ui/plain-click.js";
import { said } from "../../ui/said.js";
import { addressOf } from "./address.js";
import { isSameItem, itemKey, KINDS } from "./kinds.js";
import { ListTools } from "./list-tools.js";
import { itemTitle } from "./source.js";

/** @typedef {import("./source.js").Item} Item */

/** The list beside the open item. A row has the start of a task's text, and nothing that anybody answered or wrote. */
export class Rail {
  #project;
  #inbox;
  #list;
  #tools;
  /** @type {Map<string, HTMLElement>} by all that they show, so that a refresh keeps the rows that have not changed */
  #rows = new Map();
  #revealedKey = "";

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {import("../inbox.js").Inbox} inbox
   * @param {import("./item-list.js").ItemList} list
   */
  constructor(page, inbox, list) {
    this.#project = page.project;
    this.#inbox = inbox;
    this.#list = list;
    this.#tools = new ListTools(page, inbox);
    byId("more").addEventListener("click", () => page.notice.attempt(() => list.loadMore()));
    byId("rail").hidden = false;
  }

  show() {
    const { items, current, filter, hasMore } = this.#list;
    this.#rows = new Map(items.map((item) => this.#row(item)));
    const rows = [...this.#rows.values()];
    arrange(byId("inbox"), rows);
    const links = rows.map((row) => /** @type {HTMLElement} */ (row.firstChild));
    const index = items.findIndex((item) => isSameItem(item, current));
    links.forEach((link, each) => (link.ariaCurrent = each === index ? "true" : null));
    if (current && index >= 0 && itemKey(current) !== this.#revealedKey) {
      this.#revealedKey = itemKey(current);
      links[index].scrollIntoView({ block: "nearest" });
    }
    byId("more").hidden = !hasMore;
    this.#tools.show(filter);
  }

  /** @type {(item: Item) => [string, HTMLElement]} */
  #row(item) {
    const { icon, caption } = KINDS[item.kind];
    const href = addressOf(this.#project, this.#list.filter, item);
    const facts = [caption(item, this.#list.counts[item.kind]), this.#list.isPostponed(item) && t("review.later")];
    const key = JSON.stringify([href, item.task, facts]);
    const create = () => {
      const link = element(
        "a",
        { href, dataset: { kind: item.kind } },
        svgElement("svg", { viewBox: "0 0 18 18", "aria-hidden": "true" }, svgElement("path", { d: icon })),
        said(itemTitle(this.#project, item)),
        element("span", { class: "caption" }, facts.filter(Boolean).join(" · ")),
      );
      return element("li", {}, onPlainClick(link, () => this.#inbox.open(item)));
    };
    return [key, this.#rows.get(key) ?? create()];
  }
}

/** @type {(list: HTMLElement, rows: HTMLElement[]) => void} leaves rows in place, which keeps the focus and the scrolling */
function arrange(list, rows) {
  const kept = new Set(rows);
  for (const row of Array.from(list.children)) if (!kept.has(/** @type {HTMLElement} */ (row))) row.remove();
  let next = list.firstElementChild;
  for (const row of rows) {
    if (row === next) next = row.nextElementSibling;
    else list.insertBefore(row, next);
  }
}
