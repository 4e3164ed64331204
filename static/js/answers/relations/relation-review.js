import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { said } from "../../ui/said.js";
import { colorAt } from "../option.js";
import { proposalRows } from "../spans/proposals.js";
import { counted, DisputeCursor, groupVotes } from "../votes/dispute-cursor.js";
import { voteDots } from "../votes/vote-count.js";
import { pairKey, pairsOf, readGroups, tidied } from "./links.js";
import { groupText } from "./relation-text.js";

/**
 * @typedef {import("./ends.js").End} End
 * @typedef {import("./links.js").Group} Group its members are positions
 * @typedef {import("../votes/tally.js").Vote} Vote
 * @typedef {{key: string, members: number[], proposals: import("../votes/dispute-cursor.js").Proposal<Group>[]}} Place
 *   two ends that somebody has linked
 */

/** For a reviewer, the votes on relations: the proposals for each disputed pair of ends, and what was outvoted. */
export class RelationReview {
  /** @type {DisputeCursor<Place>} */
  cursor = new DisputeCursor();
  showsWho = false;
  /** The proposals of the current dispute. */
  dispute = element("div", { class: "link-dispute", role: "group", "aria-label": t("answers.spans.proposals") });
  outvoted = element("p", { class: "row note muted", hidden: true });
  #question;
  #onTake;
  /** @type {{draft: any[], undecided: {part: {from: number, to: number}}[]} | undefined} */
  #details;
  #isSettled = true;
  /** @type {string[]} the keys of the pairs that the server lists as undecided */
  #undecided = [];
  /** @type {Map<string, string[]>} by `pairKey` */
  #voters = new Map();
  /** @type {Place[]} */
  #places = [];
  #count = 0;

  /**
   * @param {any} question
   * @param {(place: Place, groups: Group[]) => void} onTake
   */
  constructor(question, onTake) {
    this.#question = question;
    this.#onTake = onTake;
  }

  get hasVotes() {
    return this.#count > 0;
  }

  /** @type {(task: {options: End[], annotations?: Vote[], details?: any, isSettled?: boolean}) => void} */
  show({ options, annotations = [], details, isSettled = true }) {
    [this.#details, this.#isSettled] = [details, isSettled];
    this.#undecided = this.#details?.undecided.map(({ part }) => placeKey([part.from, part.to], options)) ?? [];
    this.cursor.start([]);
    this.count(annotations, options);
  }

  /**
   * Counts again for the ends that there are now. What has been decided stays so.
   *
   * @type {(given: Vote[], ends: End[]) => void}
   */
  count(given, ends) {
    const annotations = counted(given);
    /** @type {Map<string, {members: number[], votes: {annotator: string, parts: Group[]}[]}>} */
    const pairs = new Map();
    const noVotes = () => annotations.map(({ annotator }) => ({ annotator, parts: /** @type {Group[]} */ ([]) }));
    [this.#voters, this.#count] = [new Map(), annotations.length];
    annotations.forEach(({ annotator, answer }, index) => {
      for (const link of readGroups(answer, this.#question).flatMap(pairsOf)) {
        const key = placeKey(link.members, ends);
        const pair = pairs.get(key) ?? { members: link.members, votes: noVotes() };
        pairs.set(key, pair);
        pair.votes[index].parts.push(link);
        this.#voters.set(pairKey(link), [...this.#votersOf(link), annotator]);
      }
    });
    this.#places = [...pairs].map(([key, { members, votes }]) => ({ key, members, proposals: groupVotes(votes, pairKey) }))
      .sort((a, b) => Math.min(...a.members) - Math.min(...b.members) || Math.max(...a.members) - Math.max(...b.members));
    this.cursor.all = this.#isSettled ? [] : this.#oneForEachJoin(this.#disputed);
  }

  /** @param {Group[]} groups the reviewer's; a link that has no quorum can only be their decision */
  noteDecisions(groups) {
    const own = groups.flatMap(pairsOf).filter((link) => !this.#hasQuorum(link));
    for (const place of this.cursor.open) if (own.some((link) => isAt(link, place))) this.cursor.decide(place);
  }

  /** @type {(groups: Group[]) => {open: number, agreed: number}} */
  counts(groups) {
    const agreed = groups.filter((group) => pairsOf(group).some((link) => this.#hasQuorum(link)));
    return { open: this.cursor.open.length, agreed: agreed.length };
  }

  /** @type {(group: Group) => Node | null} dots for those who have all of it */
  votesOn(group) {
    const [first, ...others] = pairsOf(group).map((link) => this.#votersOf(link));
    const voters = first.filter((name) => others.every((names) => names.includes(name)));
    return voters.length > 0 ? voteDots(voters.length, this.showsWho ? voters : null) : null;
  }

  /** @type {(groups: Group[], names: string[]) => void} */
  draw(groups, names) {
    this.#drawDispute(names);
    this.#drawOutvoted(groups, names);
  }

  /** @param {string[]} names */
  #drawDispute(names) {
    const { current, all } = this.cursor;
    const offers = current?.proposals.map(({ parts, voters }) => ({
      parts: parts.map(({ label = "", members }) => ({
        words: groupText({ members }, names, this.#question),
        label,
        color: colorAt(Math.max(this.#question.labels.indexOf(label), 0)),
      })),
      voters,
      take: () => this.#onTake(current, parts),
    })) ?? [];
    const position = current && t("answers.spans.dispute-position", { number: all.indexOf(current) + 1, total: all.length });
    const rows = proposalRows(offers, { none: t("answers.relations.unlinked"), showsWho: this.showsWho, hasKeys: true });
    this.dispute.hidden = !current;
    const head = element("p", { class: "dispute-head" }, element("b", {}, position));
    this.dispute.replaceChildren(head, element("div", { class: "proposal-rows" }, rows));
  }

  /** @type {(groups: Group[], names: string[]) => void} */
  #drawOutvoted(groups, names) {
    const { all } = this.cursor;
    const held = new Set(groups.flatMap(pairsOf).map(pairKey));
    const lost = this.#oneForEachJoin(this.#places).filter(({ key }) => !all.some((place) => place.key === key))
      .flatMap(linksOf).filter((link) => !held.has(pairKey(link)));
    this.outvoted.hidden = lost.length === 0;
    this.outvoted.replaceChildren(t("answers.relations.outvoted"), ...lost.map((link) =>
      element("span", { class: "outvoted-link" }, said(groupText(link, names, this.#question)), this.votesOn(link)),
    ));
  }

  /** The places where neither side has a quorum. If whole answers differ too much, those with any difference. */
  get #disputed() {
    const agree = this.#agree;
    const differing = this.#places.filter(({ proposals }) => proposals.length > 1);
    const undecided = differing.filter((place) => {
      const links = linksOf(place);
      const linkers = place.proposals.flatMap(({ parts, voters }) => (parts.length > 0 ? voters : [])).length;
      const isSplit = links.some((link) => !this.#hasQuorum(link) && this.#count - this.#votersOf(link).length < agree);
      const lacksLabel = linkers >= agree && !links.some((link) => this.#hasQuorum(link));
      return isSplit || lacksLabel || this.#undecided.includes(place.key);
    });
    return undecided.length === 0 && this.#details ? differing : undecided;
  }

  get #agree() {
    return Math.min(Number.parseInt(this.#question.policy), this.#count);
  }

  /** @type {(places: Place[]) => Place[]} all pairs between two agreed groups ask the same, so the first stands for them */
  #oneForEachJoin(places) {
    if (!this.#question.transitive) return places;
    const groups = tidied(this.#places.flatMap(linksOf).filter((link) => this.#hasQuorum(link)), this.#question);
    const leader = (/** @type {number} */ end) => groups.find(({ members }) => members.includes(end))?.members[0] ?? end;
    const joins = places.map(({ members }) => members.map(leader).sort().join());
    return places.filter((_, index) => joins.indexOf(joins[index]) === index);
  }

  /** @param {Group} link */
  #votersOf(link) {
    return this.#voters.get(pairKey(link)) ?? [];
  }

  /** @param {Group} link */
  #hasQuorum(link) {
    return this.#votersOf(link).length >= this.#agree;
  }
}

/** @type {(link: Group, place: Place) => boolean} */
export function isAt({ members }, place) {
  return place.members.every((member) => members.includes(member));
}

/** @type {(place: Place) => Group[]} */
function linksOf({ proposals }) {
  return [...new Map(proposals.flatMap(({ parts }) => parts).map((link) => [pairKey(link), link])).values()];
}

/** @type {(members: number[], ends: End[]) => string} stays the same while other ends come and go */
function placeKey(members, ends) {
  return members.map((member) => ends.find(({ position }) => position === member)?.key ?? member).sort().join(" ");
}
