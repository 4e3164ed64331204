import { toolButton } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindKey, keyHint } from "../keys/keys.js";
import { preference } from "../keys/preferences.js";
import { spokenSpan } from "./word-times.js";

/** A model's word times are often off by this much, so a word plays with this margin on both sides. */
const MARGIN_SECONDS = 0.15;

/** Plays the word at the caret, or the selected words. The focus, the caret and the player's position stay as they are. */
export class WordPlayback {
  button = toolButton("button quiet small", [t("answers.play-word"), keyHint("play-word")], () => this.#play(), {
    title: t("keys.action.play-word"), hidden: true,
  });
  #field;
  #player;
  /** @type {import("./word-times.js").TimedWord[]} */
  #timed = [];

  /**
   * @param {HTMLTextAreaElement} field
   * @param {HTMLElement} root
   * @param {import("../player/player.js").Player} [player]
   */
  constructor(field, root, player) {
    this.#field = field;
    this.#player = player;
    const hasTimes = () => this.#timed.length > 0;
    bindKey("play-word", () => this.#play(), { within: root, when: hasTimes, isListed: hasTimes });
    // Browsers may move the caret only after the click. The second click of a pair finds the word playing already.
    field.addEventListener("click", ({ detail }) => detail === 1 && setTimeout(() => this.#playClicked()));
  }

  /** @param {import("./word-times.js").TimedWord[]} timed the words of the task's suggestion */
  show(timed) {
    this.#timed = this.#player ? timed : [];
    this.button.hidden = this.#timed.length === 0;
  }

  /** People correct while they listen, so a click never interrupts the recording. */
  #playClicked() {
    const { value, selectionStart } = this.#field;
    const isBehindText = selectionStart >= value.trimEnd().length;
    const isListening = this.#player?.isPlaying && !this.#player.transport.playsExcerpt;
    if (!isBehindText && !isListening && preference("click-plays-word", true)) this.#play();
  }

  #play() {
    const duration = this.#player?.recording?.duration;
    const span = duration && this.#timed.length > 0 && spokenSpan(this.#timed, duration, this.#field);
    if (span) this.#player?.playAside(span.start - MARGIN_SECONDS, span.end + MARGIN_SECONDS);
  }
}
