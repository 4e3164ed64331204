import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { keyOf } from "../../keys/key-names.js";
import { addToShortcuts } from "../../keys/keys.js";
import { fixedKeyList } from "../../keys/shortcuts-dialog.js";
import { colorAt, option, question } from "../option.js";
import { bringIntoSight } from "../sight.js";
import { Palette } from "../spans/palette.js";
import { counted } from "../votes/dispute-cursor.js";
import { Board } from "./board.js";
import { EndIDs, matchEnds } from "./ends.js";
import { agreedPairs, readGroups, renumbered, tidied, writeGroups } from "./links.js";
import { isAt, RelationReview } from "./relation-review.js";
import { endNames, groupChips, groupText } from "./relation-text.js";

/**
 * @typedef {import("./ends.js").End} End
 * @typedef {import("./links.js").Group} Group
 */

/** The input for relations: pick one end, then the other, and then a label if there are several. */
export class RelationAnswer {
  static shape = "relations";
  static isJSON = true;

  /** @type {(project: any, answer: string, part: {options?: End[], text?: string}) => string} */
  static describe(project, answer, { options = [], text = "" }) {
    const names = endNames(options, text);
    const texts = readGroups(answer, project).map((group) => groupText(group, names, project));
    return texts.join("; ") || t("answers.relations.nothing");
  }

  /** @type {(question: any, answer: string, ends: {from: End[], to: End[], overlap?: number}) => string} */
  static moveEnds(question, answer, { from, to, overlap = 0 }) {
    const matches = matchEnds(from, to, overlap);
    return writeGroups(renumbered(readGroups(answer, question), (end) => matches.get(from[end])?.position), question);
  }

  parts;
  #project;
  #root;
  #onChange;
  #onChosen;
  #review;
  #board;
  #list;
  #none;
  #status = element("p", { class: "muted link-status", role: "status" });
  #chips = element("div", { class: "chips", role: "group", "aria-label": t("answers.relations.list") });
  #text = "";
  /** @type {End[]} */
  #ends = [];
  /** @type {string[]} by position */
  #names = [];
  #tracker = new EndIDs();
  /** @type {number[]} by position */
  #ids = [];
  /** Groups of ids, or null for no answer. */
  #answer = /** @type {Group[] | null} */ (null);
  /** The position of the end that the keys act on, or -1. */
  #current = -1;
  /** @type {number[]} the ends of the next relation so far */
  #picked = [];

  /**
   * @param {any} project
   * @param {{root: HTMLFieldSetElement, onChange: () => void, onChosen?: () => void}} options
   */
  constructor(project, { root, onChange, onChosen }) {
    this.#project = project;
    this.#root = root;
    this.#onChange = onChange;
    this.#onChosen = onChosen;
    this.#review = new RelationReview(project, (place, groups) => this.#decide(place, groups));
    this.#board = new Board(project, { onPick: (end) => this.#pick(end), onDrag: (from, to) => this.#pick(to, from) });
    this.#list = new Palette(project, (label) => this.#link(label)).list;
    const none = option({ type: "checkbox", value: "", text: t("answers.relations.none"), code: "0" });
    this.#none = none.control;
    this.#none.addEventListener("change", () => this.#commit(this.#none.checked ? [] : null));
    const labels = project.labels.length > 1 && element("div", { class: "palette" }, this.#list.element);
    const { dispute, outvoted } = this.#review;
    this.parts = [question(project, "", this.#board.element, dispute, this.#status, labels, none, this.#chips, outvoted)];
    root.addEventListener("keydown", (event) => this.#pressKey(event));
    addToShortcuts(root, relationKeys);
  }

  /** With fewer than two ends, "none" goes without saying. */
  get value() {
    const groups = this.#groups;
    const isNone = this.#answer?.length === 0 || (this.#ends.length < 2 && !this.#project.optional);
    return groups.length > 0 || isNone ? writeGroups(groups, this.#project) : "";
  }

  /** Whether a relation waits for its label. */
  get isUnfinished() {
    return this.#picked.length === 2;
  }

  get missingMessage() {
    const { length: count } = this.#review.cursor.open;
    if (this.isUnfinished) return this.#hint;
    return count > 0 ? t("answers.missing.relation-disputes", { count }) : t("answers.missing.relations");
  }

  get disputes() {
    return this.#review.hasVotes ? this.#review.counts(this.#groups) : null;
  }

  /** The form brings back the relations themselves. */
  get undoState() {
    return JSON.stringify([this.value, this.#review.cursor.decided]);
  }

  /** @param {boolean} showsWho */
  set showsWho(showsWho) {
    this.#review.showsWho = showsWho;
    this.#draw();
  }

  /** @param {string} state an `undoState` */
  restore(state) {
    this.#review.cursor.decided = JSON.parse(state)[1];
    this.#draw();
  }

  /** @type {(task: {chunk: {text: string}, options: End[]}, value: string) => void} */
  show(task, value) {
    const { chunk, options } = task;
    [this.#text, this.#tracker, this.#answer] = [chunk.text, new EndIDs(), null];
    this.#setEnds(options);
    this.#tracker.settle();
    if (value !== "" && (options.length > 1 || this.#project.optional)) {
      this.#answer = renumbered(readGroups(value, this.#project), (end) => this.#ids[end]);
    }
    this.#review.show(task);
    this.#review.noteDecisions(this.#groups);
    this.#list.reset();
    this.#draw();
  }

  /**
   * Takes the ends as they are now. Returns whether they have changed.
   *
   * @param {End[]} ends
   * @param {() => import("../votes/tally.js").Vote[]} [votes] for a reviewer, the answers; a new end gets its
   *   relations that have a quorum
   */
  followEnds(ends, votes) {
    if (JSON.stringify(ends) === JSON.stringify(this.#ends)) return false;
    const before = this.#ids;
    this.#setEnds(ends);
    const annotations = votes?.() ?? [];
    this.#addAgreed(new Set(before.map((id) => this.#tracker.latest(id))), counted(annotations).map(({ answer }) => answer));
    this.#review.count(annotations, ends);
    this.#draw();
    return true;
  }

  focus() {
    this.#board.element.focus({ preventScroll: true });
  }

  /**
   * A digit picks the selected end. On a second end, or in a dispute, it chooses the label.
   *
   * @param {string} digit
   */
  press(digit) {
    const dispute = this.#review.cursor.current;
    if (this.#list.awaitsDigit) return this.#list.press(digit);
    if (digit === "0" && dispute) this.#decide(dispute, []);
    else if (digit === "0") this.#chooseNone();
    else if (this.#current >= 0 && this.#picked.length === 0) this.#pick(this.#current);
    else if (this.#project.labels.length < 2) this.#link(this.#project.labels[0]);
    else return this.#list.press(digit);
    return true;
  }

  /** @param {number} index */
  takeProposal(index) {
    const { dispute, cursor: { current } } = this.#review;
    if (!current?.proposals[index]) return false;
    if (!bringIntoSight(dispute)) this.#decide(current, current.proposals[index].parts);
    return true;
  }

  /** @param {1 | -1} step */
  stepDispute(step) {
    if (!this.#review.cursor.step(step)) return false;
    this.#current = -1;
    this.#draw();
    this.#revealDispute();
    return true;
  }

  /** For a reviewer, 0 decides a dispute, so one press too many must not take away the agreed relations. */
  get #isZeroFree() {
    return !this.#review.hasVotes || (this.#groups.length === 0 && !this.#review.cursor.current);
  }

  #chooseNone() {
    if (this.#isZeroFree) this.#none.click();
  }

  /** The groups of ids, also those that have lost an end. */
  get #held() {
    return tidied(renumbered(this.#answer ?? [], (id) => this.#tracker.latest(id)), this.#project);
  }

  /** Those that have their ends, with positions for members. `source` is the index in `#held`. */
  get #groups() {
    const positions = new Map(this.#ids.map((id, position) => [id, position]));
    return this.#held.flatMap((held, source) =>
      tidied(renumbered([held], (id) => positions.get(id)), this.#project).map((group) => ({ ...group, source })),
    );
  }

  get #hint() {
    const [from, to] = this.#picked.map((end) => this.#names[end]);
    if (to) return t("answers.relations.choose-label", { from, to });
    return from ? t("answers.relations.choose-second", { from }) : t("answers.relations.choose-first");
  }

  /** @param {End[]} ends */
  #setEnds(ends) {
    this.#ids = this.#tracker.follow(ends, this.#text !== "");
    [this.#ends, this.#names, this.#current] = [ends, endNames(ends, this.#text), -1];
    this.#board.show(ends, this.#text);
  }

  /** @type {(known: Set<number>, answers: string[]) => void} `known` has the ids of the ends that are not new */
  #addAgreed(known, answers) {
    const added = this.#ids.flatMap((id, position) => (known.has(id) ? [] : position));
    const pairs = agreedPairs(added, { answers, agree: Number.parseInt(this.#project.policy) }, this.#project);
    if (pairs.length > 0) this.#answer = [...this.#held, ...renumbered(pairs, (end) => this.#ids[end])];
  }

  /** @param {KeyboardEvent} event */
  #pressKey(event) {
    const isOnBoard = event.target === this.#board.element;
    if (isOnBoard && !this.#review.cursor.current) this.#list.pressKey(event);
    // Otherwise the letter that has just started the search would be taken for a proposal's.
    if (isOnBoard && document.activeElement !== event.target) event.stopPropagation();
    if (event.defaultPrevented) return;
    const [key, forward] = [keyOf(event) ?? "", this.#board.isRightToLeft ? -1 : 1];
    const step = { ArrowRight: forward, ArrowLeft: -forward }[key];
    if (key === "Escape" && this.#picked.length > 0) this.#changed();
    else if (!isOnBoard || this.#ends.length === 0) return;
    else if (step) this.#move(step);
    else if (key === "Delete" || key === "Backspace") {
      this.#remove(this.#groups.filter(({ members }) => members.includes(this.#current)).at(-1)?.source, this.#current);
    } else return;
    event.preventDefault();
  }

  /** @param {number} step */
  #move(step) {
    const index = this.#ends.findIndex(({ position }) => position === this.#current) + step;
    this.#current = this.#ends[Math.min(Math.max(index, 0), this.#ends.length - 1)].position;
    this.#board.reveal(this.#current);
    this.#showPicks(`${this.#names[this.#current]} · ${this.#hint}`);
  }

  /** @type {(end: number, first?: number) => void} */
  #pick(end, first = this.#picked[0]) {
    if (this.#root.disabled) return;
    this.#current = end;
    this.#picked = first === undefined ? [end] : first === end ? [] : [first, end];
    if (this.isUnfinished && this.#project.labels.length < 2) this.#link(this.#project.labels[0]);
    else this.#showPicks();
  }

  /** @param {string} [label] */
  #link(label) {
    const [from, to = this.#current] = this.#picked;
    const dispute = this.#review.cursor.current;
    this.focus();
    if (from === undefined && dispute) return this.#decide(dispute, [{ ...dispute.proposals[0].parts[0], label }]);
    if (from === undefined || from === to) return this.#showPicks();
    const groups = [...this.#held, { label, members: [this.#ids[from], this.#ids[to]] }];
    const text = groupText({ label, members: [from, to] }, this.#names, this.#project);
    this.#commit(groups, t("answers.relations.added", { text }));
  }

  /** @type {(place: import("./relation-review.js").Place, links: Group[]) => void} */
  #decide(place, links) {
    if (this.#root.disabled) return;
    const replaced = this.#groups.filter((group) => group.members.length === 2 && isAt(group, place));
    const kept = this.#held.filter((_, source) => !replaced.some((group) => group.source === source));
    const text = links.map((link) => groupText(link, this.#names, this.#project)).join(", ");
    this.#current = -1;
    this.focus();
    const message = text ? t("answers.relations.added", { text }) : undefined;
    this.#commit([...kept, ...renumbered(links, (end) => this.#ids[end])], message, place);
    this.#revealDispute();
  }

  #revealDispute() {
    for (const end of [...this.#review.cursor.current?.members ?? []].reverse()) this.#board.reveal(end);
    this.#review.dispute.scrollIntoView({ block: "nearest" });
  }

  /** @type {(source: number | undefined, end: number) => void} takes an end out of its relation or group */
  #remove(source, end) {
    if (source === undefined || this.#root.disabled) return;
    const groups = this.#held;
    groups.splice(source, 1, ...renumbered([groups[source]], (id) => (id === this.#ids[end] ? undefined : id)));
    this.#commit(groups.length > 0 ? groups : null, t("answers.relations.removed", { text: this.#names[end] }));
    this.focus();
  }

  /** @type {(groups: Group[] | null, message?: string, decided?: import("./relation-review.js").Place) => void} */
  #commit(groups, message = undefined, decided = undefined) {
    const { cursor } = this.#review;
    const hadDisputes = cursor.open.length > 0;
    this.#answer = groups;
    this.#tracker.settle();
    if (decided) cursor.decide(decided);
    this.#review.noteDecisions(this.#groups);
    this.#changed(message);
    if (hadDisputes && cursor.open.length === 0) this.#onChosen?.();
  }

  /** @param {string} [message] */
  #changed(message) {
    this.#draw(message);
    this.#onChange();
  }

  /** @param {string} [message] */
  #draw(message) {
    const [rules, names] = [this.#project, this.#names];
    const groups = this.#groups.map((group, index) => (
      { ...group, color: colorAt(rules.transitive ? index : Math.max(rules.labels.indexOf(group.label), 0)) }
    ));
    this.#picked = [];
    this.#none.checked = this.value === "[]";
    this.#none.parentElement.querySelector("kbd").hidden = !this.#isZeroFree;
    const { open, current } = this.#review.cursor;
    this.#board.draw(groups, open.map(({ members }) => members));
    this.#board.highlight("disputed", current?.members ?? []);
    this.#review.draw(groups, names);
    this.#chips.replaceChildren(...groups.map((group, index) =>
      groupChips(group, {
        number: index + 1, names, rules, votes: this.#review.votesOn(group),
        onRemove: (end) => this.#remove(group.source, end),
      }),
    ));
    this.#showPicks(message);
  }

  #showPicks(message = this.#hint) {
    this.#board.highlight("current", [this.#current]);
    this.#board.highlight("picked", this.#picked);
    if (this.#status.textContent !== message) this.#status.textContent = message;
  }
}

function relationKeys() {
  return fixedKeyList("relations");
}
