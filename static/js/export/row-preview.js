/**
 * @typedef {{task: number, number: number, chunk: any, old_split: string, new_split: string}} MovedTask
 *
 * @typedef {object} Comparison with the last export, or else the last version
 * @property {string} version
 * @property {boolean} is_exported
 * @property {number} examples that version's
 * @property {number} removed
 * @property {number} moved
 * @property {{old_split: string, new_split: string, examples: number}[]} moves
 * @property {MovedTask[]} moved_tasks the first of them
 * @property {"settings" | "copies" | "ties" | null} cause
 * @property {number[]} copies the new tasks that connect rows of different splits
 *
 * @typedef {object} Kept the rows that meet the export's conditions
 * @property {number} examples
 * @property {number} by_people
 * @property {number} by_judge
 * @property {number} accepted the rows with an accepted prediction
 * @property {number} left_out
 * @property {Record<string, number>} splits
 * @property {number | null} bad how many of the judge's rows people would not keep
 * @property {number | null} max_bad its upper bound
 * @property {string | null} problem why the sample says nothing about the judge
 * @property {boolean} flatters whether the judge's instructions were changed after people had labeled the sample
 *
 * @typedef {object} Rows what an export would hold
 * @property {string} name of its version
 * @property {boolean} [isEarlier] whether they are those of an earlier version that the user chose
 * @property {number} examples
 * @property {Record<string, number>} splits
 * @property {number} [withheld]
 * @property {number} [omitted_model_labels]
 * @property {number} [waiting_in_sample] the tasks of the random sample that have no label yet
 * @property {number} [held_out_sample] the rows of the random sample that are in validation and test
 * @property {Comparison | null} [comparison]
 * @property {Kept | null} [kept]
 */

/** Counting searches all texts for copies, so it pauses this many times its own duration before it counts again. */
const REST_FACTOR = 5;

/** Counts the rows and splits of the next export, without freezing anything and without holding up the page. */
export class RowPreview {
  /** @type {Rows | null} */
  rows = null;
  /** Whether `rows` may be wrong, because the options have changed or counting has failed. */
  isOutdated = true;
  #count;
  #onChange;
  #notice;
  #latestRequest = 0;
  #isCounting = false;
  #isStale = false;
  #restsUntil = 0;
  #timer = 0;

  /**
   * @param {() => Promise<Rows> | null} count returns null while the options are invalid
   * @param {() => void} onChange
   * @param {import("../ui/notice.js").Notice} notice shows errors
   */
  constructor(count, onChange, notice) {
    this.#count = count;
    this.#onChange = onChange;
    this.#notice = notice;
  }

  /** Counts at once, because the user has changed something. */
  async now() {
    this.isOutdated = true;
    this.#onChange();
    await this.refresh();
  }

  /** Counts when the server has rested, because the project may have changed. */
  soon() {
    this.#isStale = true;
    if (this.#isCounting) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.refresh(), this.#restsUntil - performance.now());
  }

  /** Counts at once, and keeps the earlier counts meanwhile. */
  async refresh() {
    const [request, start] = [++this.#latestRequest, performance.now()];
    clearTimeout(this.#timer);
    this.#isCounting = true;
    this.#isStale = false;
    const [result] = await Promise.allSettled([this.#count()]);
    if (request !== this.#latestRequest) return;
    this.#isCounting = false;
    this.#restsUntil = performance.now() + REST_FACTOR * (performance.now() - start);
    if (result.status === "rejected") this.#notice.showError(result.reason, () => this.now());
    else this.#notice.clear();
    const counted = result.status === "fulfilled" ? result.value : null;
    this.rows = counted ?? this.rows;
    this.isOutdated = counted === null;
    this.#onChange();
    if (this.#isStale) this.soon();
  }
}
