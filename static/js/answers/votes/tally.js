// The pieces from which votes are drawn.

import { element, toolButton } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { PROPOSAL_KEYS } from "../../keys/actions.js";
import { digitBadge } from "../option.js";
import { voteDots } from "./vote-count.js";

/**
 * @typedef {object} Vote an item of a task's `annotations`
 * @property {string} annotator
 * @property {string} answer
 * @property {boolean} [set_aside]
 * @property {string | null} [suggestion]
 * @property {import("./remarks.js").Remark[]} [remarks] in a form, the comments that explain this answer
 */

/**
 * A dot for each of these votes, and a ring for each that is set aside.
 *
 * @param {Vote[]} votes
 * @param {boolean} showsWho
 */
export function tally(votes, showsWho) {
  const dots = (/** @type {Vote[]} */ own) => voteDots(own.length, showsWho ? own.map(voterName) : null);
  const [counted, aside] = [false, true].map((isAside) => votes.filter((vote) => Boolean(vote.set_aside) === isAside));
  return element(
    "span",
    { class: "tally" },
    counted.length > 0 && dots(counted),
    aside.length > 0 && element("span", { class: "set-aside" }, t("review.set-aside"), dots(aside)),
  );
}

/**
 * A button that takes what some people answered. A click leaves the focus where the keys need it.
 *
 * @param {unknown} content
 * @param {{key?: Node | null, votes: Node, isTaken: boolean, take: () => void}} options
 */
export function proposalButton(content, { key = null, votes, isTaken, take }) {
  const children = [key, element("span", { class: "proposed" }, content), votes];
  return toolButton("proposal", children, take, { "aria-pressed": String(isTaken) });
}

/** @param {number} index of a proposal in its dispute */
export function proposalKey(index) {
  return digitBadge(PROPOSAL_KEYS[index]);
}

/**
 * Replaces a list's rows. Somebody who has pressed one of its buttons by keyboard keeps their place.
 *
 * @param {HTMLElement} list
 * @param {unknown[]} rows
 */
export function redraw(list, rows) {
  const focused = [...list.querySelectorAll("button")].findIndex((button) => button === document.activeElement);
  list.replaceChildren(.../** @type {Node[]} */ (rows));
  list.hidden = rows.length === 0;
  list.querySelectorAll("button")[focused]?.focus({ preventScroll: true });
}

/** @type {(widget: any) => HTMLElement} the element that holds the controls below the question */
export function controlsOf({ parts }) {
  const own = parts.map((/** @type {HTMLElement} */ part) => part.querySelector(".question > .stack")).find(Boolean);
  return own ?? parts[0];
}

/** @param {Vote} vote */
function voterName({ annotator, suggestion }) {
  return suggestion ? `${annotator} ${t(`review.suggestion.${suggestion}`)}` : annotator;
}
