// The proposals of a dispute as buttons: under their words, or as a list.

import { element, toolButton } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { said } from "../../ui/said.js";
import { proposalKey } from "../votes/tally.js";
import { voteDots } from "../votes/vote-count.js";
import { edgesOf } from "./ranges.js";

/**
 * @typedef {import("./ranges.js").TextRange} TextRange
 *
 * @typedef {object} Offer a proposal as it is shown
 * @property {{words: string, label: string, color: number}[]} parts
 * @property {string[]} voters
 * @property {() => void} take
 *
 * @typedef {{none: string, showsWho: boolean, hasKeys: boolean}} Look `none` names the proposal without parts
 */

/** A longer span is written with only this many characters of its start and of its end. */
const SHOWN_END_LENGTH = 50;

/** @type {(offers: Offer[], look: Look) => HTMLElement[]} each with its words written out */
export function proposalRows(offers, look) {
  return offers.map((offer, index) => {
    const parts = offer.parts.map(({ words, label }) =>
      element("span", { class: "proposed-part" }, said(shortened(words)), element("bdi", { class: "caption" }, label)),
    );
    const content = element("span", {}, parts.length > 0 ? parts : look.none);
    return proposalButton("button proposal-row", content, offer, index, look);
  });
}

/**
 * Disputed words with a row for each proposal, in which a bar lies under exactly the words of each span.
 *
 * @param {import("./span-votes.js").Place} place
 * @param {Offer[]} offers one for each of its proposals
 * @param {Look & {className: string}} look
 * @returns {import("./marked-text.js").Inset}
 */
export function disputeInset(place, offers, look) {
  const edges = edgesOf([place, ...place.proposals.flatMap(({ parts }) => parts)]);
  const line = (/** @type {number} */ offset) => edges.indexOf(offset) + 1;
  // After the words comes one more column, which takes the width that a long label needs.
  const area = (/** @type {number} */ row, /** @type {TextRange} */ { start, end }, fills = true) =>
    ({ "grid-area": `${row + 2} / ${line(start)} / auto / ${end === place.end && fills ? -1 : line(end)}` });
  const extents = place.proposals.map(({ parts }) => parts.map(({ start, end }) => `${start}-${end}`).join());
  const differsInEdges = new Set(extents.filter(Boolean)).size > 1;
  const rows = place.proposals.map(({ parts }, row) => {
    const offer = offers[row];
    const bars = parts.map((span, index) =>
      element("i", { class: `extent color-${offer.parts[index].color}`, style: area(row, span, !differsInEdges) }),
    );
    const withWords = offer.parts.map(({ words, label }) => t("answers.span", { text: shortened(words), label }));
    const name = element("bdi", {}, (differsInEdges ? withWords.join(" + ") : labelsOf(offer)) || look.none);
    const button = proposalButton("proposal-bar", name, offer, row, look);
    button.style.gridArea = area(row, { start: parts[0]?.start ?? place.start, end: place.end })["grid-area"];
    return [bars, button];
  });
  const properties = {
    class: `span-dispute ${look.className} ${differsInEdges ? "quoting" : ""}`, dir: "auto", role: "group",
    "aria-label": t("answers.spans.dispute"), style: { "--columns": edges.length - 1 },
  };
  const wrap = (/** @type {HTMLElement[][]} */ columns) =>
    element("span", properties, columns.map((pieces) => element("span", { class: "disputed" }, pieces)), rows);
  return { start: place.start, end: place.end, edges, wrap };
}

/** @type {(className: string, content: Node, offer: Offer, index: number, look: Look) => HTMLElement} */
function proposalButton(className, content, { parts, voters, take }, index, { none, showsWho, hasKeys }) {
  const texts = parts.map(({ words, label }) => (label ? t("answers.span", { text: words, label }) : words));
  const count = t("tasks.answer-count", { count: voters.length });
  const name = [texts.join(" + ") || none, count, ...(showsWho ? voters : [])].join(", ");
  const color = parts.length > 0 ? `color-${parts[0].color}` : "unmarked";
  const children = [hasKeys && proposalKey(index), content, voteDots(voters.length, showsWho ? voters : null)];
  return toolButton(`${className} ${color}`, children, take, { "aria-label": name });
}

/** @param {Offer} offer */
function labelsOf({ parts }) {
  return parts.map(({ label }) => label).join(" + ");
}

/** @param {string} words whose edges are what proposals differ in */
function shortened(words) {
  const characters = Array.from(words);
  if (characters.length <= 2 * SHOWN_END_LENGTH) return words;
  return `${characters.slice(0, SHOWN_END_LENGTH).join("")} … ${characters.slice(-SHOWN_END_LENGTH).join("")}`;
}
