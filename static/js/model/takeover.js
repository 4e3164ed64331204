import { element, flexRow, stack } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { labeledBox } from "../ui/field.js";
import { helpTip } from "../ui/help-tip.js";
import { busyButton } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { figuresOf, labelFigures } from "./amounts.js";

/** @typedef {{open: number, settled: number, contested: number, discarded?: number}} TaskCounts */

/** The choice of how many tasks a model labels, and with which labels. */
export class Takeover {
  /** The chosen offer. */
  offer;
  element;
  /** @type {string[]} */
  #withoutLabels = [];
  #amounts;
  #onChoice;
  #button;
  #shares = element("ul", { class: "work-shares" });
  #labels = stack();

  /**
   * @param {any[]} offers at least one, the smallest first
   * @param {((offer: any, withoutLabels: string[]) => Promise<void>) | null} accept null if the user may only look
   * @param {() => void} onChoice
   */
  constructor(offers, accept, onChoice) {
    this.offer = offers[Math.floor((offers.length - 1) / 2)];
    this.#onChoice = onChoice;
    this.#amounts = offers.map((offer) => ({ offer, tasks: element("b"), wrong: element("span") }));
    this.#button = busyButton("button primary", "", () => accept?.(this.offer, this.#skipped()));
    const options = this.#amounts.map(({ offer, tasks, wrong }) => {
      const on = { change: () => this.#choose(offer) };
      const radio = element("input", { type: "radio", name: "amount", checked: offer === this.offer, on });
      return element("label", { class: "option" }, radio, tasks, " ", wrong);
    });
    const amounts = stack(
      head(t("takeover.title"), t("takeover.hint"), " ", helpTip(t("takeover.likely"), t("takeover.likely.meaning"))),
      element("div", { class: "options number", role: "radiogroup", "aria-label": t("takeover.title") }, options),
      accept && [flexRow(this.#button), element("p", { class: "caption" }, t("takeover.consequence"))],
    );
    this.element = element("div", { class: "takeover" }, this.#shares, amounts, this.#labels);
    this.#showLabels();
  }

  /**
   * Updates the figures, and returns the page's headline.
   *
   * @param {TaskCounts} counts
   */
  show({ open, settled, contested }) {
    for (const amount of this.#amounts) {
      const figures = figuresOf(amount.offer, this.#withoutLabels);
      amount.tasks.textContent = t("takeover.tasks", { count: figures.tasks });
      amount.wrong.textContent = figures.wrong > 0 ? t("takeover.wrong", { count: figures.wrong }) : t("takeover.hardly-wrong");
    }
    const { tasks, wrong, most } = figuresOf(this.offer, this.#withoutLabels);
    // People may have labeled some of the offered tasks since.
    const count = Math.min(tasks, open);
    this.#button.textContent = t("takeover.accept", { count });
    this.#button.disabled = count === 0;
    const parts = Object.entries({ done: settled, model: count, rest: open + contested - count }).filter(([, size]) => size > 0);
    this.#shares.replaceChildren(...parts.map(([name, size]) =>
      element("li", { class: name, style: { "--size": size } }, element("b", {}, formatCount(size)), " ", t(`takeover.share.${name}`))));
    return [t("takeover.headline", { tasks: count, count: open }), t(wrong > 0 ? "takeover.errors" : "takeover.few-errors", { wrong, most })];
  }

  #skipped() {
    return labelFigures(this.offer).map(({ label }) => label).filter((label) => this.#withoutLabels.includes(label));
  }

  /** @param {any} offer */
  #choose(offer) {
    this.offer = offer;
    this.#showLabels();
    this.#onChoice();
  }

  #showLabels() {
    const labels = labelFigures(this.offer).filter(({ label }) => label !== "");
    labels.sort((a, b) => Number(b.standsOut) - Number(a.standsOut));
    const rows = labels.map(({ label, tasks, wrong, standsOut }) => {
      const change = (/** @type {any} */ { target }) => {
        this.#withoutLabels = target.checked ? this.#withoutLabels.filter((each) => each !== label) : [...this.#withoutLabels, label];
        this.#onChoice();
      };
      const estimate = wrong < 0.5 ? t("takeover.hardly-any") : t("takeover.about", { wrong: Math.round(wrong) });
      const box = labeledBox({ checked: !this.#withoutLabels.includes(label), on: { change } }, element("bdi", {}, label));
      return [box, formatCount(tasks), element(standsOut ? "strong" : "span", {}, estimate)];
    });
    const worst = labels.filter(({ standsOut }) => standsOut).map(({ label }) => label);
    const title = worst.length > 0 ? t("takeover.worst", { labels: formatList(worst) }) : t("takeover.labels");
    const headers = ["label", "tasks", "wrong"].map((name) => t(`takeover.column.${name}`));
    this.#labels.hidden = rows.length === 0;
    this.#labels.replaceChildren(head(title, t("takeover.untick")), table(t("takeover.labels"), headers, rows, [1, 2]));
  }
}

/** @type {(title: string, ...remark: unknown[]) => HTMLElement} */
const head = (title, ...remark) => element("div", {}, element("h2", {}, title), element("p", { class: "note muted" }, remark));
