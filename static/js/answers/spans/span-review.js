import { t } from "../../i18n/messages.js";
import { colorAt } from "../option.js";
import { DisputeCursor } from "../votes/dispute-cursor.js";
import { voteDots } from "../votes/vote-count.js";
import { marksNames } from "./names.js";
import { disputeInset, proposalRows } from "./proposals.js";
import { overlaps, spanKey } from "./ranges.js";
import { includes, SpanVotes } from "./span-votes.js";

/**
 * @typedef {import("./ranges.js").Span} Span
 * @typedef {import("./ranges.js").TextRange} TextRange
 * @typedef {import("./span-votes.js").Place} Place
 */

/** What a reviewer sees in a text besides the spans: the open disputes, the votes, and what was outvoted. */
export class SpanReview {
  /** @type {DisputeCursor<Place>} */
  cursor = new DisputeCursor();
  showsWho = false;
  /** What words without a span are called. */
  unmarked;
  #project;
  #votes;
  #textOf;
  #onTake;

  /**
   * @param {any} project
   * @param {{textOf: (range: TextRange) => string, onTake: (place: Place, spans: Span[]) => void}} handlers
   */
  constructor(project, { textOf, onTake }) {
    this.#project = project;
    this.#textOf = textOf;
    this.#onTake = onTake;
    this.#votes = new SpanVotes(project, {}, []);
    this.unmarked = marksNames(project) ? t("answers.spans.no-name") : t("answers.spans.unmarked");
  }

  get hasVotes() {
    return this.#votes.count > 0;
  }

  /** @returns {{open: number, agreed: number}} */
  get counts() {
    const agreed = this.#votes.agreed.filter((span) => !this.cursor.all.some((place) => isProposed(place, span)));
    return { open: this.cursor.open.length, agreed: agreed.length };
  }

  /**
   * A dispute counts as decided if the spans already differ there from the agreed ones, as in a draft.
   *
   * @type {(task: any, spans: Span[], isSameTask: boolean) => void}
   */
  show(task, spans, isSameTask) {
    const label = task.consensus ? JSON.parse(task.consensus.label) : isSameTask ? this.#votes.agreed : spans;
    this.#votes = new SpanVotes(this.#project, task, label);
    const added = spans.filter((span) => !includes(this.#votes.agreed, span));
    const disputes = this.#votes.places.filter(({ isDisputed }) => isDisputed);
    this.cursor.start(disputes, disputes.filter((place) => added.some((span) => overlaps(span, place))));
  }

  /** @type {(selection: TextRange | null) => Place | undefined} the one whose proposals the letters take */
  placeFor(selection) {
    return this.#votes.places.find((place) => selection && overlaps(place, selection)) ?? this.cursor.current;
  }

  /** @type {(spans: Span[], place: Place) => Span[]} the spans that stay, whatever is decided there */
  apartFrom(spans, place) {
    const isBystander = (/** @type {Span} */ span) => includes(this.#votes.agreed, span) && !isProposed(place, span);
    return spans.filter((span) => !overlaps(span, place) || isBystander(span));
  }

  /** @type {(span: Span) => boolean} whether an open dispute shows it among its proposals */
  isInDispute(span) {
    return this.cursor.open.some((place) => isProposed(place, span));
  }

  /** @type {(span: Span) => Element | null} beside disputes, a span that everybody marked needs no dots */
  votesOn(span) {
    const voters = this.#votes.voters(span);
    const isUnanimous = voters.length === this.#votes.count;
    if (voters.length === 0 || (isUnanimous && this.cursor.all.length > 0)) return null;
    return voteDots(voters.length, this.showsWho ? voters : null);
  }

  /** @type {(spans: Span[]) => Span[]} those that lost without a dispute, and are not among these */
  outvoted(spans) {
    const proposed = this.#votes.places.filter(({ isDisputed }) => !isDisputed)
      .flatMap(({ proposals }) => proposals.flatMap(({ parts }) => parts));
    return [...new Map(proposed.map((span) => [spanKey(span), span])).values()].filter((span) => !includes(spans, span));
  }

  /** @type {(spans: Span[]) => Span[]} one of each place where somebody's span has lost, and is not among these */
  lost(spans) {
    return this.#votes.places.flatMap((place) => this.#lostAt(place, spans) ?? []);
  }

  /**
   * Finds the neighbouring dispute, and after the disputes each outvoted span. While some are open, only the way
   * back stops at decided ones.
   *
   * @param {1 | -1} step
   * @param {Span[]} spans
   * @param {TextRange | null} selection
   * @returns {{place: Place, range: TextRange | null} | undefined} `range` is what to select there
   */
  neighbour(step, spans, selection) {
    const { all, open, current } = this.cursor;
    const stops = [...all, ...this.#votes.places.filter(({ isDisputed }) => !isDisputed)];
    const here = selection ? stops.find((place) => overlaps(place, selection)) : current;
    // From a selection elsewhere, the first step leads back to the current dispute.
    if (!here && current) return { place: current, range: null };
    const index = here ? stops.indexOf(here) : all.length - Number(step > 0);
    const ahead = step > 0 ? stops.slice(index + 1) : stops.slice(0, index).reverse();
    // Without a selection or an outvoted span, the way on starts again at the first dispute.
    for (const place of here ? ahead : [...ahead, ...all]) {
      if (open.includes(place)) return { place, range: null };
      const lost = this.#lostAt(place, spans);
      if (lost) return { place, range: lost };
      if (place.isDisputed && (step < 0 || !current)) return { place, range: this.decidedAt(place, spans) ?? place };
    }
    return undefined;
  }

  /** @type {(place: Place, spans: Span[]) => Span | undefined} the first span that a decision has put there */
  decidedAt(place, spans) {
    const others = this.apartFrom(spans, place);
    return spans.find((span) => !others.includes(span));
  }

  /** @type {(spans: Span[], selection: TextRange | null) => import("./marked-text.js").Inset[]} `spans` are those shown */
  insets(spans, selection) {
    const current = this.placeFor(selection);
    return this.cursor.open.map((place) => {
      const classes = [place === current && "current", spans.some((span) => overlaps(span, place)) && "has-marks"];
      const look = { ...this.#look, hasKeys: place === current, className: classes.filter(Boolean).join(" ") };
      return disputeInset(place, this.#offers(place), look);
    });
  }

  /** @type {(place: Place | undefined) => HTMLElement[]} */
  rows(place) {
    return place ? proposalRows(this.#offers(place), this.#look) : [];
  }

  /** @type {(place: Place | undefined) => string} such as "Dispute 1 of 3", or "" unless it is open */
  position(place) {
    const { all, open } = this.cursor;
    if (!place || !open.includes(place)) return "";
    return t("answers.spans.dispute-position", { number: all.indexOf(place) + 1, total: all.length });
  }

  /** @type {(place: Place, spans: Span[]) => Span | undefined} */
  #lostAt({ isDisputed, proposals }, spans) {
    const present = [...spans, ...this.#votes.agreed];
    return isDisputed ? undefined : proposals.flatMap(({ parts }) => parts).find((span) => !includes(present, span));
  }

  get #look() {
    return { none: this.unmarked, showsWho: this.showsWho, hasKeys: true };
  }

  /** @type {(place: Place) => import("./proposals.js").Offer[]} */
  #offers(place) {
    return place.proposals.map(({ parts, voters }) => ({
      parts: parts.map((span) => (
        { words: this.#textOf(span), label: span.label, color: colorAt(this.#project.labels.indexOf(span.label)) }
      )),
      voters,
      take: () => this.#onTake(place, parts),
    }));
  }
}

/** @type {(place: Place, span: Span) => boolean} */
function isProposed({ proposals }, span) {
  return proposals.some(({ parts }) => includes(parts, span));
}
