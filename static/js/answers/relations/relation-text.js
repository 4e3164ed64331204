// Relations in words.

import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { chip } from "../chosen-labels.js";

/**
 * @typedef {import("./ends.js").End} End
 * @typedef {import("./links.js").Rules} Rules
 */

const RIGHT_TO_LEFT = /^\P{L}*[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}\p{sc=Adlam}]/u;

/**
 * The names of the ends by position. Equal words are told apart by a number.
 *
 * @type {(ends: End[], text: string) => string[]}
 */
export function endNames(ends, text) {
  const [codePoints, counts] = [Array.from(text), new Map()];
  return [...ends].sort((a, b) => a.position - b.position).map(({ title, region }) => {
    const name = text && region ? codePoints.slice(region.start, region.end).join("") : title;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return counts.get(name) > 1 ? `${name} #${counts.get(name)}` : name;
  });
}

/** @type {(group: import("./links.js").Group, names: string[], rules: Rules) => string} */
export function groupText({ label, members }, names, { symmetric, transitive }) {
  const ends = members.map((member) => names[member] ?? `#${member + 1}`);
  // Browsers do not mirror an arrow in text that runs from the right.
  const arrow = symmetric ? " ↔ " : RIGHT_TO_LEFT.test(ends[0]) ? " ← " : " → ";
  return ends.join(transitive ? " = " : arrow) + (label ? ` (${label})` : "");
}

/**
 * A relation as a button that removes it, or a group with one for each member.
 *
 * @param {import("./board.js").Drawn} group
 * @param {{number: number, names: string[], rules: Rules, votes: Node | null, onRemove: (member: number) => void}} options
 */
export function groupChips(group, { number, names, rules, votes, onRemove }) {
  const { label, members, color } = group;
  const className = `span-chip color-${color}`;
  if (!rules.transitive) {
    const button = chip(groupText(group, names, rules), () => onRemove(members[0]), className);
    button.append(votes ?? "");
    return button;
  }
  const title = t("answers.relations.group", { number }) + (label ? ` (${label})` : "");
  const chips = members.map((member) => chip(names[member], () => onRemove(member), className));
  return element("div", { class: "chips link-group" }, element("span", { class: "note" }, title), chips, votes);
}
