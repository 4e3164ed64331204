import { actionButton, element, renderIfChanged } from "../../dom.js";
import { homeURL, pageURL } from "../../frame/project-nav.js";
import { t } from "../../i18n/messages.js";
import { bindKey, keyHint } from "../../keys/keys.js";
import { openGroupSearch } from "../groups/group-search.js";
import { KINDS } from "./kinds.js";

/** @typedef {{title: string, text?: string | false, step: HTMLElement}} Summary */

/** Stands in for the open item while there is none: one sentence on what is left, and one next step. */
export class RestingPane {
  element = element("div", { class: "empty" });
  #page;
  #inbox;

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {import("../inbox.js").Inbox} inbox
   */
  constructor(page, inbox) {
    this.#page = page;
    this.#inbox = inbox;
    const begin = () => /** @type {HTMLElement | null} */ (this.element.querySelector("#begin"));
    const options = { within: this.element, when: () => begin() !== null, name: t("inbox.begin") };
    bindKey("submit", () => begin()?.click(), options);
  }

  /** @param {import("./item-list.js").ItemList} list */
  show(list) {
    const { title, text, step } = list.items.length > 0 ? this.#waiting(list) : this.#empty(list);
    renderIfChanged(this.element, [title, text, step.textContent], () => [
      element("h1", {}, title),
      text && element("p", { class: "muted" }, text),
      step,
    ]);
  }

  /** @type {(list: import("./item-list.js").ItemList) => Summary} */
  #waiting(list) {
    const { items, filter: { kind, isFinished, question, annotator }, counts } = list;
    if (items.every((item) => list.isPostponed(item))) {
      const step = actionButton("button primary", t("adjudicate.done.resume"), () => this.#inbox.begin());
      return { title: t("inbox.postponed", { count: items.length }), step };
    }
    const [first, ...others] = Object.keys(KINDS)
      .filter((each) => (kind ? each === kind : counts[each] > 0))
      .map((each) => t(`inbox.waiting.${KINDS[each].show}`, { count: counts[each] }));
    const warning = this.#page.may("label") && !(kind && KINDS[kind].isBlind) && t("inbox.opening-shows-answers");
    const isNarrowed = isFinished || question || annotator;
    const label = [t("inbox.begin"), keyHint("submit")];
    return {
      title: isNarrowed || !first ? t("inbox.choose") : first,
      text: [...others, warning].filter(Boolean).join(" "),
      step: actionButton("button primary", label, () => this.#inbox.begin(), { id: "begin" }),
    };
  }

  /** @type {(list: import("./item-list.js").ItemList) => Summary} */
  #empty({ filter: { kind, isFinished, question, annotator }, counts }) {
    const [page, inbox] = [this.#page, this.#inbox];
    /** @type {(href: string, text: string) => HTMLElement} */
    const link = (href, text) => element("a", { class: "button", href }, text);
    const showAll = (/** @type {string | undefined} */ only) =>
      actionButton("button", t("inbox.show-all"), () => inbox.filterBy({ kind: only }));
    if (isFinished || question || annotator) return { title: t("inbox.no-match"), step: showAll(kind) };
    const title = t(`inbox.none.${kind ? KINDS[kind].show : "all"}`);
    if (kind === "group") {
      const step = actionButton("button primary", t("groups.look"), () => openGroupSearch(page, inbox));
      return { title, text: t("groups.introduction"), step };
    }
    if (kind === "spot_check") {
      const text = counts[kind] > 0 && t("spot-checks.left-to-others", { count: counts[kind] });
      return { title, text, step: link(`${pageURL(page.project, "quality")}#spot-checks`, t("inbox.to-spot-checks")) };
    }
    const hasOthers = kind && Object.entries(counts).some(([other, count]) => other !== kind && count > 0);
    const text = kind !== "flag" && page.project.adjudication.experts > 1 && t("inbox.second-reviewer");
    return { title, text, step: hasOthers ? showAll(undefined) : link(homeURL(page.project), t("flags.to-progress")) };
  }
}
