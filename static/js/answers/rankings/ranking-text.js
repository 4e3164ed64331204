// A ranking as it is stored and as it is read. In between, an option is its index in the order shown.

import { element } from "../../dom.js";
import { optionAt } from "../../fields/options.js";
import { formatCount, formatList } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";

/**
 * @typedef {import("../../fields/options.js").Option} Option
 * @typedef {import("./tiers.js").Tiers} Tiers
 * @typedef {number | string} Name a position, or a label
 */

/**
 * Returns null unless it ranks exactly these options.
 *
 * @type {(stored: Name[][], options: Option[], labels: string[]) => Tiers | null}
 */
export function readTiers(stored, options, labels) {
  /** @type {Name[]} */
  const names = options.map(({ position }) => labels[position] ?? position);
  const tiers = stored.map((tier) => tier.map((name) => names.indexOf(name)).sort((a, b) => a - b));
  return tiers.flat().length === names.length && !tiers.flat().includes(-1) ? tiers : null;
}

/** @type {(tiers: Tiers, options: Option[], labels: string[]) => string} */
export function writeTiers(tiers, options, labels) {
  const positions = tiers.map((tier) => tier.map((index) => options[index].position).sort((a, b) => a - b));
  return JSON.stringify(positions.map((tier) => tier.map((position) => labels[position] ?? position)));
}

/** @type {(stored: Name[][], options: Option[]) => string} such as "C > A = B" */
export function rankingText(stored, options) {
  return stored.map((tier) => tier.map((name) => titleOf(name, options)).sort().join(" = ")).join(" > ");
}

/**
 * Like `rankingText`, with a mark on each option whose place differs between the rankings.
 *
 * @type {(rankings: Name[][][], options: Option[]) => unknown[]} the content of an element for each ranking
 */
export function markedRankings(rankings, options) {
  const differs = (/** @type {Name} */ name) =>
    new Set(rankings.map((tiers) => tiers.findIndex((tier) => tier.includes(name)))).size > 1;
  const named = (/** @type {Name} */ name) =>
    element(differs(name) ? "mark" : "span", {}, element("bdi", {}, titleOf(name, options)));
  return rankings.map((tiers) => tiers.flatMap((tier, place) =>
    tier.map((name, within) => [within > 0 ? " = " : place > 0 && " > ", named(name)])));
}

/**
 * Why a ranking is contested. If every pair has a quorum, they contradict each other.
 *
 * @type {(details: {draft: Name[][], undecided: any[]}, options: Option[]) => HTMLElement[]}
 */
export function contestReasons({ draft, undecided }, options) {
  if (undecided.length > 0) return [undecidedPairs(undecided, options)];
  return draft.filter((tier) => tier.length > 2).map((tier) => {
    const names = formatList(tier.map((name) => titleOf(name, options)).sort());
    return element("p", {}, t("answers.ranking.cycle", { names }));
  });
}

/** @type {(pairs: {options: Name[], votes: number[]}[], options: Option[]) => HTMLElement} */
function undecidedPairs(pairs, options) {
  const headings = ["pair", "first", "second", "tied"].map((name) => t(`answers.ranking.undecided.${name}`));
  const rows = pairs.map(({ options: names, votes }) => {
    const [first, second] = names.map((name) => element("bdi", {}, titleOf(name, options)));
    const counts = votes.map((count) => element("td", {}, formatCount(count)));
    return element("tr", {}, element("th", { scope: "row" }, first, " – ", second), counts);
  });
  const head = element("tr", {}, headings.map((text) => element("th", { scope: "col" }, text)));
  return element("table", { class: "undecided-pairs" }, element("thead", {}, head), element("tbody", {}, rows));
}

/** @type {(name: Name, options: Option[]) => string} */
function titleOf(name, options) {
  return typeof name === "string" ? name : optionAt(options, name).title;
}
