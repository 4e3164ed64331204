import { t } from "../../i18n/messages.js";
import { showToast } from "../../ui/toast.js";

/** @typedef {import("./source.js").Item} Item */
/** @typedef {import("../inbox.js").Outcome} Outcome */
/** @typedef {{item: Item, undo: NonNullable<Outcome["undo"]>}} Step */

/** Announces what the reviewer has done on this visit, and takes it back on request. */
export class UndoStack {
  #onUndone;
  /** @type {Step[]} oldest first */
  #steps = [];
  /** Outcomes and undos take turns, so that an undo always finds the latest step. */
  #turn = Promise.resolve();
  /** @type {Outcome | Promise<Outcome | null> | null} the latest outcome, until it is announced */
  #unannounced = null;

  /** @param {(item: Item) => Promise<void>} onUndone */
  constructor(onUndone) {
    this.#onUndone = onUndone;
  }

  /** @type {(item: Item, outcome: Outcome | Promise<Outcome | null>) => void} */
  record(item, outcome) {
    this.#unannounced = outcome;
    this.#takeTurn(async () => {
      const { text, undo } = (await outcome) ?? {};
      if (this.#unannounced === outcome) this.#unannounced = null;
      const step = undo && { item, undo };
      if (step) this.#steps.push(step);
      if (text) showToast(text, { undo: step && (() => this.#takeTurn(() => this.#undo(step))) });
    });
  }

  undoLast() {
    const meant = this.#unannounced;
    return this.#takeTurn(async () => {
      // If that was not saved, the step before it must stay.
      if (meant && !(await meant)) return;
      const last = this.#steps.at(-1);
      if (last) await this.#undo(last);
      else showToast(t("review.nothing-to-undo"));
    });
  }

  /** @param {Item} item its latest step was undone in another way */
  forget({ kind, id }) {
    const step = this.#steps.filter(({ item }) => item.kind === kind && item.id === id).pop();
    this.#steps = this.#steps.filter((each) => each !== step);
  }

  /** @param {Step} step */
  async #undo(step) {
    if (!this.#steps.includes(step)) return;
    const text = await step.undo();
    this.#steps = this.#steps.filter((each) => each !== step);
    showToast(typeof text === "string" ? text : t("adjudicate.undone"));
    await this.#onUndone(step.item);
  }

  /** @param {() => Promise<void>} work */
  #takeTurn(work) {
    this.#turn = this.#turn.then(work).catch((error) => showToast(error.message));
    return this.#turn;
  }
}
