import { actionButton, element, toolButton } from "../../dom.js";
import { accountLinks, showHeader } from "../../frame/header.js";
import { homeURL, PAGES } from "../../frame/project-nav.js";
import { formatCount } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { bindKey, keyHint, openShortcuts } from "../../keys/keys.js";
import { closeButton, openDialog } from "../../ui/dialog.js";
import { showMarkdown } from "../../ui/markdown.js";
import { KINDS } from "./kinds.js";
import { openOwnDecisions } from "./own-decisions.js";

/** The bar above the inbox: the filters with their counts, and the reviewer's tools. */
export class InboxBar {
  #filters;
  /** Opens the list on a narrow screen, where it has no room beside the item. */
  #listSwitch;

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {import("../inbox.js").Inbox} inbox
   */
  constructor(page, inbox) {
    const { project, session } = page;
    this.#filters = [undefined, ...Object.keys(KINDS)].map((kind) => {
      const count = element("span", { class: "number" });
      const name = t(`inbox.show.${kind ? KINDS[kind].show : "all"}`);
      return { kind, count, button: toolButton(null, [name, " ", count], () => inbox.filterBy({ kind })) };
    });
    const toggleList = () => (this.#listSwitch.ariaExpanded = String(this.#listSwitch.ariaExpanded !== "true"));
    const switchAttributes = { id: "list-switch", "aria-controls": "rail", "aria-expanded": "false" };
    this.#listSwitch = actionButton("pick", t("inbox.title"), toggleList, switchAttributes);
    const filters = element(
      "div",
      { class: "inbox-filters", role: "group", "aria-label": t("inbox.filters") },
      this.#filters.map(({ button }) => button),
    );
    bindKey("leave", () => this.closeList(), { when: () => this.#listSwitch.ariaExpanded === "true", isListed: () => false });
    bindKey("shortcuts", openShortcuts);
    const undoDecision = async (/** @type {{id: number, task: number}} */ { id, task }) => {
      await page.api.delete(`/adjudications/${id}`);
      inbox.reopenUndone({ kind: "contested", id: task });
    };
    const tools = [
      tool("undo", t("common.undo"), () => inbox.undoLast()),
      tool("history", t("adjudicate.own-decisions"), () => openOwnDecisions(page, undoDecision), { hasHint: false }),
      ...(project.guidelines.trim() === "" ? [] : [tool("guidelines", t("review.guidelines"), () => openGuidelines(project))]),
    ];
    showHeader(
      element("a", { class: "project-name", href: homeURL(project), dir: "auto" }, project.name),
      this.#listSwitch,
      filters,
      element("div", { class: "inbox-tools push" }, tools),
      accountLinks(session, { topic: PAGES.review.topic, onShortcuts: openShortcuts, moreEntries: () => menuEntries(tools) }),
    );
  }

  /** @param {import("./item-list.js").ItemList} list */
  show({ counts, filter }) {
    const countOf = (/** @type {string | undefined} */ kind) =>
      kind ? (counts[kind] ?? 0) : Object.values(counts).reduce((sum, each) => sum + each, 0);
    for (const { kind, count, button } of this.#filters) {
      button.ariaPressed = String(kind === filter.kind);
      count.textContent = countOf(kind) > 0 ? formatCount(countOf(kind)) : "";
    }
    this.#listSwitch.textContent = `${t("inbox.title")} ${formatCount(countOf(filter.kind))}`;
  }

  closeList() {
    this.#listSwitch.ariaExpanded = "false";
  }
}

/** @type {(action: string, name: string, run: () => unknown, options?: {hasHint?: boolean}) => HTMLElement} */
function tool(action, name, run, { hasHint = true } = {}) {
  bindKey(action, run, action === "history" ? { name } : {});
  return toolButton("button quiet small", [name, hasHint && keyHint(action)], run, { id: `inbox-${action}` });
}

/** @param {HTMLElement[]} tools those for which a narrow bar has no room go into its menu */
function menuEntries(tools) {
  const displaced = tools.filter((button) => button.offsetWidth === 0);
  return displaced.map((button) => actionButton(null, button.firstChild?.textContent, () => button.click()));
}

/** @param {{guidelines_html: string}} project */
function openGuidelines(project) {
  const text = element("div", { class: "markdown", dir: "auto" });
  showMarkdown(text, project.guidelines_html);
  openDialog(t("review.guidelines"), text, closeButton());
}
