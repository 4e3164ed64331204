import { element } from "../dom.js";
import { MOVE_ON_KEY } from "../keys/actions.js";
import { isComposing, keyOf } from "../keys/key-names.js";
import { isKeyFor } from "../keys/keymap.js";
import { addToShortcuts, bindKey } from "../keys/keys.js";
import { fixedKeyList } from "../keys/shortcuts-dialog.js";
import { isComment, partTitle } from "./forms.js";

/** @typedef {import("./form-slot.js").FormSlot} FormSlot */

/** Knows which question of a form the keys act on, and moves on from it. */
export class FormCursor {
  /** @type {FormSlot[]} those that are asked, in the order in which they are answered */
  slots = [];
  /** @type {((from: FormSlot) => boolean)[]} each may lead elsewhere than to the next question, and says if it did */
  detours = [];
  /** @type {(slot: FormSlot) => void} */
  onMark = () => {};
  /** @type {(slot: FormSlot | undefined, from: FormSlot | undefined) => void} may scroll to what the question is about */
  onArrive = () => {};
  /** @type {(slot: FormSlot) => boolean} shows what the question is about, and says if that was out of sight */
  reveal = () => false;
  /** Names the next question to screen readers, while the focus stays on the task. */
  status = element("p", { class: "visually-hidden", "aria-live": "polite" });
  /** @type {FormSlot | undefined} */
  #current;
  /** @type {FormSlot | undefined} the optional text that the last choice has passed over, or stopped before */
  #passedText;
  #fields;
  #isPointing = false;

  /**
   * @param {HTMLElement} root
   * @param {HTMLElement} fields the pane that shows them
   * @param {() => boolean} hasPlayer whether the page plays the task's main recording
   */
  constructor(root, fields, hasPlayer) {
    this.#fields = fields;
    root.addEventListener("focusin", (event) => this.#follow(event));
    root.addEventListener("pointerdown", (event) => {
      this.#isPointing = true;
      this.#follow(event);
    });
    root.addEventListener("keydown", () => (this.#isPointing = false), { capture: true });
    root.addEventListener("keydown", (event) => this.#pressKey(event));
    bindKey("next-question", () => this.#browse(1), { within: root });
    bindKey("previous-question", () => this.#browse(-1), { within: root });
    addToShortcuts(root, () => this.slots.length > 1 && fixedKeyList("form"));
    const plays = (/** @type {KeyboardEvent} */ { key, target }) =>
      key !== "Tab" && !(target instanceof HTMLAudioElement) &&
      (this.#ownRecording ?? (hasPlayer() ? null : fields.querySelector("audio"))) !== null;
    const hasRecording = () => fields.querySelector("audio") !== null;
    bindKey("play", () => this.#play(), { within: root, when: plays, isListed: hasRecording });
  }

  get current() {
    return this.#current;
  }

  /** The text that "Start writing" opens: the one after the last choice, or else the next one, or else the last. */
  get textToWrite() {
    const texts = this.slots.filter((slot) => slot.isOpen && slot.isTyped);
    const start = this.slots.findIndex((slot) => slot === this.#current);
    const next = texts.find((slot) => this.slots.indexOf(slot) >= start);
    return texts.find((slot) => slot === this.#passedText) ?? next ?? texts.at(-1);
  }

  /** Starts again at the first open question or dispute. An optional text would take the first digit, so it comes last. */
  rewind() {
    const open = this.slots.filter((slot) => slot.isOpen);
    const choices = open.filter((slot) => !slot.isOptionalText);
    this.#mark(choices.find((slot) => !slot.isAgreed) ?? choices[0] ?? open[0]);
  }

  focus() {
    this.#current?.focus();
  }

  /** @param {FormSlot} [slot] */
  goTo(slot = this.#current) {
    const from = this.#current;
    this.#mark(slot);
    slot?.element.scrollIntoView({ block: "nearest" });
    this.onArrive(slot, from);
    slot?.focus();
    this.status.textContent = slot && !slot.element.matches(":focus-within") ? partTitle(slot.part) : "";
  }

  /**
   * A choice by key leads to the next question, but never into an optional text, which would swallow a digit that
   * corrects the choice. After a click, nothing moves under the pointer, except that the next call takes its turn.
   */
  moveOn() {
    if (this.#isPointing && !this.#current?.element.matches(".dock .about-call")) return;
    const index = this.slots.findIndex((slot) => slot === this.#current);
    const later = this.slots.slice(index + 1).filter((slot) => slot.isOpen && !slot.isAgreed);
    // Passing a text about a segment would select another segment, so the way on is left to Enter.
    if (later[0]?.isOptionalText && later[0].element.matches(".about-segment")) return;
    if (this.#takeDetour()) return;
    const next = later.find((slot) => !slot.isOptionalText);
    if (next) this.goTo(next);
    if (later[0]?.isOptionalText) this.#passedText = later[0];
  }

  /** @param {string} digit */
  press(digit) {
    this.#isPointing = false;
    let slot = this.#current;
    if (!slot) return false;
    // Once the focus has left an optional text, a digit corrects the choice before it.
    if (slot.isOptionalText && !slot.element.matches(":focus-within")) {
      const earlier = this.slots.slice(0, this.slots.indexOf(slot));
      slot = earlier.reverse().find((each) => each.isOpen && !each.isOptionalText) ?? slot;
    }
    const wasOutOfSight = !slot.element.querySelector("textarea:focus") && this.reveal(slot);
    if (slot !== this.#current) this.#mark(slot);
    return wasOutOfSight || Boolean(slot.isOpen && slot.press(digit));
  }

  /** @param {Event} event */
  #follow({ target }) {
    const slot = this.slots.find((each) => each.element.contains(target) || each.widget?.tools?.contains(target));
    if (slot) this.#mark(slot);
  }

  /** @param {FormSlot | undefined} slot */
  #mark(slot) {
    this.#current?.element.classList.remove("current");
    this.#current = slot;
    this.#passedText = undefined;
    slot?.element.classList.add("current");
    if (slot) this.onMark(slot);
  }

  /**
   * Goes to the neighbouring dispute of this question, or else to the neighbouring question. After the last question
   * about a segment come the differences between the segments.
   *
   * @param {1 | -1} step
   */
  #browse(step) {
    if (this.#current?.widget?.stepDispute?.(step)) return;
    if (this.#step(step, (slot) => !(slot.isOptionalText && isComment(slot.part.question)))) return;
    if (!this.#current?.element.matches(".about-segment")) return;
    this.slots.find(({ part }) => part.question.name === this.#current?.part.question.each)?.widget.stepDispute(step);
  }

  #advance() {
    return this.#takeDetour() || this.#step(1, (slot) => slot.isRequired);
  }

  #takeDetour() {
    return this.detours.some((detour) => this.#current && detour(this.#current));
  }

  /**
   * Returns whether there is a question in that direction.
   *
   * @param {1 | -1} step
   * @param {(slot: FormSlot) => boolean} isStop
   */
  #step(step, isStop) {
    const stops = this.slots.filter((slot) => (slot.isOpen && isStop(slot)) || slot === this.#current);
    const next = stops[stops.findIndex((slot) => slot === this.#current) + step];
    if (next) this.goTo(next);
    return next !== undefined;
  }

  /** @param {KeyboardEvent} event */
  #pressKey(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    if (event.defaultPrevented || isComposing(event)) return;
    if (keyOf(event) === MOVE_ON_KEY && isKeyFor("submit", event) && !target.matches("button, a, summary")) {
      // After the last required question, the key is left to the page, which submits.
      if (event.repeat || this.#advance()) event.preventDefault();
    }
  }

  /** @returns {HTMLAudioElement | null} */
  get #ownRecording() {
    const part = this.#fields.querySelector(".pointed") ?? this.#current?.element.closest(".task-item, .task-field");
    return part?.querySelector("audio") ?? null;
  }

  /** Pauses, or plays the recording that the question is about, or else the next one that has not ended. */
  #play() {
    const all = [...this.#fields.querySelectorAll("audio")];
    const audio = this.#ownRecording ?? all.find(({ paused }) => !paused) ?? all.find(({ ended }) => !ended) ?? all[0];
    if (!audio.paused) return audio.pause();
    if (all.every(({ ended }) => ended)) for (const each of all) each.currentTime = 0;
    // A file that cannot be played says so in its place.
    audio.play().catch(() => {});
  }
}
