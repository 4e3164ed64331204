import { actionButton, element } from "../../dom.js";
import { formatCount } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { ROW_MOVES, ROW_STEPS, TIE_KEY } from "../../keys/actions.js";
import { keyOf } from "../../keys/key-names.js";
import { addToShortcuts } from "../../keys/keys.js";
import { fixedKeyList } from "../../keys/shortcuts-dialog.js";
import { said } from "../../ui/said.js";
import { digitBadge, option, question } from "../option.js";
import { contestReasons, rankingText, readTiers, writeTiers } from "./ranking-text.js";
import { dragRow } from "./row-drag.js";
import { moved, placed, tierOf, tieToggled } from "./tiers.js";

/**
 * @typedef {import("../../fields/options.js").Option} Option
 * @typedef {import("../../fields/fields-view.js").FieldsView} FieldsView
 * @typedef {import("./tiers.js").Tiers} Tiers
 */

/** The input for a ranking: a short row for each option. Their first order is no answer until it is confirmed. */
export class RankingAnswer {
  static shape = "ranking";
  static isJSON = true;

  /** @type {(project: any, answer: string, part: {options?: Option[]}) => string} */
  static describe(project, answer, { options = [] }) {
    return rankingText(JSON.parse(answer), options);
  }

  parts;
  missingMessage = t("answers.missing.ranking");
  #project;
  #root;
  #onChange;
  #allowsTies;
  #list = element("ol", { class: "ranking" });
  #undecided = element("div");
  #status = element("p", { class: "visually-hidden", role: "status" });
  #confirmed;
  /** @type {FieldsView | undefined} */
  #fields;
  /** @type {Option[]} */
  #options = [];
  /** @type {any[]} one for each option */
  #rows = [];
  /** @type {Tiers} */
  #tiers = [];
  #current = 0;
  /** @type {number[]} the options that digits have put at the top so far */
  #typed = [];

  /**
   * @param {any} project
   * @param {{root: HTMLFieldSetElement, onChange: () => void}} options
   */
  constructor(project, { root, onChange }) {
    this.#project = project;
    this.#root = root;
    this.#onChange = onChange;
    this.#allowsTies = project.ties !== false;
    const confirm = option({ type: "checkbox", value: "", text: t("answers.ranking.confirm"), code: "0" });
    this.#confirmed = confirm.control;
    this.#confirmed.addEventListener("change", onChange);
    this.#list.addEventListener("focusout", () => this.#fields?.point());
    const ties = this.#allowsTies && t("answers.ranking.hint-ties");
    const hint = element("p", { class: "note muted" }, t("answers.ranking.hint"), " ", ties);
    this.parts = [question(project, "", this.#undecided, hint, this.#list, confirm, this.#status)];
    addToShortcuts(root, rankingKeys);
  }

  get value() {
    return this.#confirmed.checked ? writeTiers(this.#tiers, this.#options, this.#project.labels) : "";
  }

  /** @type {(task: {options: Option[], fields?: FieldsView, details?: any}, value: string) => void} */
  show({ options, fields, details }, value) {
    const read = (/** @type {any} */ stored) => readTiers(stored ?? [], options, this.#project.labels);
    const given = value ? read(JSON.parse(value)) : null;
    const tiers = given ?? read(details?.draft) ?? options.map((_, index) => [index]);
    [this.#options, this.#fields, this.#typed] = [options, fields, []];
    this.#tiers = this.#allowsTies ? tiers : tiers.flat().map((index) => [index]);
    this.#confirmed.checked = given !== null;
    this.#rows = options.map((each, index) => this.#row(each, index));
    this.#current = tiers.flat()[0];
    this.#undecided.replaceChildren(...(details ? contestReasons(details, options) : []));
    this.#draw();
  }

  focus() {
    this.#rows.forEach((row, index) => (row.tabIndex = index === this.#current ? 0 : -1));
    this.#rows[this.#current]?.focus({ preventScroll: true });
  }

  /**
   * Digits name the options from the best down. One that was named already starts again at the top.
   *
   * @param {string} digit
   */
  press(digit) {
    const index = Number(digit) - 1;
    if (digit === "0") this.#confirmed.click();
    else if (index < this.#options.length) {
      const above = this.#typed.includes(index) ? [] : this.#typed;
      const tier = tierOf(this.#tiers, above.at(-1) ?? -1);
      this.#commit(index, placed(this.#tiers, index, "after", tier), [...above, index]);
    }
    return true;
  }

  /** @type {(option: Option, index: number) => HTMLElement} */
  #row({ position, title, text, picture }, index) {
    /** @type {(name: string, symbol: string, click: () => void) => HTMLElement} */
    const button = (name, symbol, click) => {
      const label = t(`answers.ranking.button.${name}`, { name: title });
      return actionButton(`rank-${name}`, symbol, click, { tabindex: -1, title: label, "aria-label": label });
    };
    const on = {
      keydown: (/** @type {KeyboardEvent} */ event) => this.#pressKey(event, index),
      pointerdown: (/** @type {PointerEvent} */ event) => this.#grab(event, index),
    };
    const content = [element("bdi", {}, title), text && said(text), picture && this.#fields?.thumbnail(picture, title)];
    return element(
      "li",
      { on, dataset: { option: position } },
      element("span", { class: "rank-place number" }),
      element("div", { class: "rank-option" }, content),
      digitBadge(index < 9 && String(index + 1)),
      button("up", "↑", () => this.#move(index, -1)),
      button("down", "↓", () => this.#move(index, 1)),
      this.#allowsTies && button("tie", "=", () => this.#toggleTie(index)),
    );
  }

  /** @type {(event: KeyboardEvent, index: number) => void} */
  #pressKey(event, index) {
    const [key, order] = [keyOf(event) ?? "", this.#tiers.flat()];
    if (key in ROW_STEPS) this.#visit(order[order.indexOf(index) + ROW_STEPS[key]] ?? index);
    else if (key in ROW_MOVES) this.#move(index, ROW_MOVES[key]);
    else if (key === TIE_KEY && this.#allowsTies) this.#toggleTie(index);
    else return;
    event.preventDefault();
    this.#rows[this.#current].scrollIntoView({ block: "nearest" });
  }

  /** @type {(event: PointerEvent, index: number) => void} */
  #grab(event, index) {
    if (event.button !== 0 || !event.isPrimary || event.target instanceof HTMLButtonElement) return;
    this.#visit(index);
    if (this.#root.disabled) return;
    dragRow(event, this.#rows[index], {
      rows: [...this.#list.children],
      allowsTies: this.#allowsTies,
      onDrop: ({ row, side }) =>
        this.#commit(index, placed(this.#tiers, index, side, tierOf(this.#tiers, this.#rows.indexOf(row)))),
    });
  }

  /** @param {number} index */
  #visit(index) {
    this.#current = index;
    this.focus();
    this.#fields?.point(this.#options[index].place);
  }

  /** @type {(index: number, step: number) => void} */
  #move(index, step) {
    this.#commit(index, moved(this.#tiers, index, step));
  }

  /** @param {number} index */
  #toggleTie(index) {
    this.#commit(index, tieToggled(this.#tiers, index), this.#typed);
  }

  /** @type {(index: number, tiers: Tiers, typed?: number[]) => void} */
  #commit(index, tiers, typed = []) {
    // A move that goes nowhere must not confirm the order.
    const isIdle = typed.length === 0 && JSON.stringify(tiers) === JSON.stringify(this.#tiers);
    if (this.#root.disabled || isIdle) return;
    [this.#current, this.#tiers, this.#typed] = [index, tiers, typed];
    this.#confirmed.checked = true;
    this.#draw();
    this.focus();
    this.#status.textContent = rankingText(JSON.parse(this.value), this.#options);
    this.#onChange();
  }

  #draw() {
    const rows = this.#tiers.flatMap((tier, place) => tier.map((index, within) => {
      const row = this.#rows[index];
      row.tabIndex = index === this.#current ? 0 : -1;
      row.firstChild.textContent = formatCount(place + 1);
      row.classList.toggle("tied", within > 0);
      row.querySelector(".rank-tie")?.setAttribute("aria-pressed", within > 0);
      return row;
    }));
    this.#list.replaceChildren(...rows);
  }
}

function rankingKeys() {
  return fixedKeyList("ranking");
}
