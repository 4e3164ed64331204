import { element, toolButton, uniqueID } from "../dom.js";
import { formatCount, formatSeconds, formatUnit } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { keyHint } from "../keys/keys.js";
import { onPreferencesChange } from "../keys/preferences.js";
import { Notice } from "../ui/notice.js";
import { icon } from "./icons.js";
import { changeSetting, settings } from "./settings.js";

export const SPEEDS = [0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2];
const STEPS_BACK = [0, 0.5, 1, 1.5, 2, 3];

/** The player's buttons, clock and settings. What is rarely needed is in a popover. */
export class Controls {
  notice = new Notice();
  #actions;
  #showsKeys;
  #buttons = {};
  #position = element("b");
  #duration = element("span", { class: "muted" });
  #speed;
  #hint = element("p", { class: "hint", role: "status", hidden: true }, t("player.autoplay-blocked"));

  /**
   * @param {HTMLElement} container
   * @param {Record<string, () => void>} actions by the names in keys/actions.js, and `speed(rate)`
   * @param {{context: boolean, compact: boolean, keys: boolean, autoplay: boolean}} options
   */
  constructor(container, actions, { context, compact, keys, autoplay }) {
    this.#actions = actions;
    this.#showsKeys = keys;
    const play = this.#button("play", [icon("play"), icon("pause")], compact ? "quiet icon" : "icon play");
    const back = this.#button("back", t("player.back"));
    const loop = this.#button("loop", t("player.loop"));
    const withContext = context && this.#button("context", t("player.context"));
    this.#speed = element(
      "select",
      { class: "pick number push", "aria-label": t("player.speed") },
      SPEEDS.map((rate) => element("option", { value: rate }, `${formatCount(rate)}×`)),
    );
    this.#speed.addEventListener("change", () => actions.speed(Number(this.#speed.value)));
    const menu = this.#menu(compact ? [back, loop, withContext] : [], autoplay);
    const more = { class: "button quiet icon", type: "button", popovertarget: menu.id, "aria-label": t("player.more") };
    container.replaceChildren(
      element(
        "div",
        { class: `row player-controls${compact ? " compact" : ""}`, role: "group", "aria-label": t("player.name") },
        play,
        element("p", { class: "clock" }, this.#position, " ", this.#duration),
        !compact && element("div", { class: "row player-actions" }, back, loop, withContext),
        this.#speed,
        element("button", more, icon("more")),
        menu,
      ),
      this.#hint,
      this.notice.element,
    );
  }

  show({ isLoaded, isPlaying, loops, playsExcerpt, position }, { duration, rate, hasNeighbours, playsSpan }) {
    const { play, loop, context, spectrogram } = this.#buttons;
    play.disabled = !isLoaded;
    play.setAttribute("aria-label", isPlaying ? t("player.pause") : t("player.play"));
    play.classList.toggle("playing", isPlaying);
    loop.setAttribute("aria-pressed", loops);
    spectrogram.setAttribute("aria-pressed", settings.spectrogram);
    context?.setAttribute("aria-pressed", playsExcerpt && !playsSpan);
    context?.toggleAttribute("disabled", !hasNeighbours);
    if (this.#speed.value !== String(rate)) this.#speed.value = rate;
    this.#position.textContent = formatSeconds(Math.min(Math.max(position, 0), duration));
    this.#duration.textContent = t("player.of", { duration: formatSeconds(duration) });
    if (isPlaying || !isLoaded) this.#hint.hidden = true;
  }

  /** Browsers block autoplay until the first click or key press. */
  explainBlockedAutoplay() {
    this.#hint.hidden = false;
  }

  #menu(buttons, autoplay) {
    const stepBack = element(
      "select",
      { class: "pick", on: { change: () => changeSetting("stepBack", Number(stepBack.value)) } },
      STEPS_BACK.map((seconds) => {
        const name = seconds === 0 ? t("player.step-back-off") : formatUnit(seconds, "second", 1);
        return element("option", { value: seconds, selected: seconds === settings.stepBack }, name);
      }),
    );
    onPreferencesChange(() => (stepBack.value = settings.stepBack));
    return element(
      "div",
      { class: "pop player-menu", id: uniqueID("player-menu"), popover: true },
      buttons,
      this.#button("forward", t("player.forward")),
      this.#button("zoom-in", t("player.zoom-in")),
      this.#button("zoom-out", t("player.zoom-out")),
      this.#button("spectrogram", t("player.spectrogram")),
      element("hr"),
      element("label", { class: "check" }, t("player.step-back"), stepBack),
      autoplay && autoplayCheckbox(),
    );
  }

  #button(action, content, style = "quiet") {
    const hint = this.#showsKeys && action !== "play" && keyHint(action);
    this.#buttons[action] = toolButton(`button ${style}`, [content, hint], () => this.#actions[action]());
    return this.#buttons[action];
  }
}

function autoplayCheckbox() {
  const on = { change: (event) => changeSetting("autoplay", event.target.checked) };
  const checkbox = element("input", { type: "checkbox", checked: settings.autoplay, on });
  onPreferencesChange(() => (checkbox.checked = settings.autoplay));
  return element("label", { class: "check" }, t("player.autoplay"), checkbox);
}
