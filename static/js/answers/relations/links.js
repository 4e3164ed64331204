// Relations as they are stored and as they are edited.

import { byCodePoint } from "../label-set-answer.js";

/**
 * @typedef {{label?: string, members: number[]}} Group a relation's two ends, or all that transitive ones connect
 * @typedef {{symmetric?: boolean, transitive?: boolean}} Rules
 */

/** @type {(answer: string, rules: Rules) => Group[]} */
export function readGroups(answer, rules) {
  /** @type {{from: number, to: number, label?: string}[]} */
  const links = JSON.parse(answer);
  return tidied(links.map(({ from, to, label }) => ({ label, members: [from, to] })), rules);
}

/** @type {(groups: Group[], rules: Rules) => string} as the server stores it */
export function writeGroups(groups, rules) {
  const links = tidied(groups, rules).flatMap(({ label, members }) =>
    members.slice(1).map((to, index) => ({ from: members[index], label, to })),
  );
  return JSON.stringify(links.sort((a, b) => a.from - b.from || a.to - b.to || byCodePoint(a.label ?? "", b.label ?? "")));
}

/**
 * A relation that loses an end goes, but the rest of a group stays together.
 *
 * @type {(groups: Group[], number: (member: number) => number | undefined) => Group[]}
 */
export function renumbered(groups, number) {
  return groups
    .map(({ label, members }) => ({ label, members: [...new Set(members.flatMap((member) => number(member) ?? []))] }))
    .filter(({ members }) => members.length > 1);
}

/** @type {(group: Group) => Group[]} a relation itself, or each two members of a group */
export function pairsOf({ label, members }) {
  return members.flatMap((end, index) => members.slice(index + 1).map((other) => ({ label, members: [end, other] })));
}

/** @type {(pair: Group) => string} */
export function pairKey({ label, members }) {
  return JSON.stringify({ label, members });
}

/**
 * The relations of these ends that enough answers have, as pairs.
 *
 * @type {(ends: number[], votes: {answers: string[], agree: number}, rules: Rules) => Group[]}
 */
export function agreedPairs(ends, { answers, agree }, rules) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const answer of answers) {
    const pairs = readGroups(answer, rules).flatMap(pairsOf)
      .filter(({ members }) => members.some((end) => ends.includes(end)));
    for (const pair of pairs.map(pairKey)) counts.set(pair, (counts.get(pair) ?? 0) + 1);
  }
  return [...counts].filter(([, count]) => count >= agree).map(([pair]) => JSON.parse(pair));
}

/**
 * Joins the groups that belong together, and drops repeated ones.
 *
 * @type {(groups: Group[], rules: Rules) => Group[]}
 */
export function tidied(groups, { symmetric, transitive }) {
  const sorted = (transitive ? joined(groups) : groups).map(({ label, members }) => (
    { label, members: symmetric || transitive ? [...members].sort((a, b) => a - b) : members }
  ));
  return [...new Map(sorted.map((group) => [JSON.stringify(group), group])).values()];
}

/** @type {(groups: Group[]) => Group[]} */
function joined(groups) {
  /** @type {Map<string, Group>} by member and label */
  const owners = new Map();
  for (const { label, members } of groups) {
    const met = new Set(members.map((member) => owners.get(`${member} ${label}`) ?? { label, members: [member] }));
    const [largest, ...others] = [...met].sort((a, b) => b.members.length - a.members.length);
    const added = others.flatMap((group) => group.members);
    largest.members.push(...added);
    for (const member of [...members, ...added]) owners.set(`${member} ${label}`, largest);
  }
  return [...new Set(owners.values())];
}
