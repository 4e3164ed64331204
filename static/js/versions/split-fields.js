import { element, stack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { checkbox, numberField } from "../settings/controls.js";

/**
 * @typedef {{ratios: Record<string, number>, seed: number, keep_splits: boolean}} SplitSettings a version has them too
 */

export const SPLITS = ["train", "validation", "test"];
const DEFAULT_RATIOS = { train: 0.8, validation: 0.1, test: 0.1 };

/** @type {(page: import("../frame/project-page.js").ProjectPage) => Promise<number>} the tasks that came with a split */
export async function countImportedSplits({ api, path }) {
  const { train, validation, test } = await api.get(`${path}/imported-splits`);
  return train + validation + test;
}

/** The options of a new version: its shares, its seed, and what decides before them. They belong in a `Form`. */
export class SplitFields {
  element;
  /** @type {Record<string, number>} */
  #ratios = DEFAULT_RATIOS;

  /**
   * @param {any} project
   * @param {number} imported the number of tasks that came with a split
   * @param {any} [latest] the version to follow, so that no row changes its split. The first keeps imported splits.
   */
  constructor({ form: { fields: [main] } }, imported, latest) {
    const keepHint = element("span", { class: "muted" }, t("freeze.keep-splits-hint", { count: imported }));
    const keep = checkbox("keep_splits", element("span", {}, t("freeze.keep-splits"), " ", keepHint));
    keep.hidden = imported === 0;
    const tie = checkbox("tie_rewordings", t("freeze.tie-rewordings"));
    tie.hidden = main.type === "audio" && !main.list;
    const shares = SPLITS.map((split) => numberField(split, t(`freeze.${split}`), { min: 0, max: 100, step: "any" }));
    const seed = numberField("seed", t("freeze.seed"), { min: 0, max: Number.MAX_SAFE_INTEGER, hint: t("freeze.seed-hint") });
    this.element = stack(keep, tie, element("div", { class: "columns small-fields" }, shares), seed);
    this.fill(latest ?? { ratios: DEFAULT_RATIOS, seed: 0, keep_splits: imported > 0 });
  }

  /** @param {SplitSettings} settings */
  fill({ ratios, seed, keep_splits: keepsSplits }) {
    this.#ratios = ratios;
    for (const split of SPLITS) this.#input(split).defaultValue = this.#input(split).value = String(percent(ratios[split]));
    this.#input("seed").defaultValue = this.#input("seed").value = String(seed);
    this.#input("keep_splits").checked = keepsSplits;
  }

  /** The body of a request to freeze. */
  get draft() {
    const shares = this.#shares;
    // Rounded ratios would count as other ones, and all rows would be placed anew.
    const isUnchanged = SPLITS.every((split, index) => shares[index] === percent(this.#ratios[split]));
    return {
      ratios: isUnchanged ? this.#ratios : Object.fromEntries(SPLITS.map((split, index) => [split, shares[index] / 100])),
      seed: this.#input("seed").valueAsNumber,
      keep_splits: this.#input("keep_splits").checked,
      tie_rewordings: this.#input("tie_rewordings").checked,
    };
  }

  get isValid() {
    return this.element.querySelector(":invalid") === null && this.check() === null;
  }

  /** @returns {[string, string] | null} what is wrong with the shares together, as `Form` expects it */
  check() {
    const total = this.#shares.reduce((sum, share) => sum + (share || 0), 0);
    return Math.abs(total - 100) > 1e-5 ? ["train", t("freeze.wrong-total", { total })] : null;
  }

  get #shares() {
    return SPLITS.map((split) => this.#input(split).valueAsNumber);
  }

  /** @param {string} name */
  #input(name) {
    return /** @type {HTMLInputElement} */ (this.element.querySelector(`[name=${name}]`));
  }
}

/** @param {number} ratio */
function percent(ratio) {
  return Number((ratio * 100).toFixed(6));
}
