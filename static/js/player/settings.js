import { onPreferencesChange, preference, setPreference } from "../keys/preferences.js";

const DEFAULTS = { autoplay: true, stepBack: 1, spectrogram: false };
const STORAGE_KEY = "quorum.player";

/** The player's settings. `stepBack` is the number of seconds that resuming repeats. */
export const settings = { ...DEFAULTS, ...stored(), ...preference("player", {}) };

// The browser's copy serves pages that do not load the person's preferences.
onPreferencesChange(() => Object.assign(settings, preference("player", {})));

export function changeSetting(name, value) {
  settings[name] = value;
  localStorage.setItem(STORAGE_KEY, JSON.stringify(settings));
  setPreference("player", { ...settings });
}

function stored() {
  try {
    // Earlier releases stored only autoplay.
    return JSON.parse(localStorage.getItem(STORAGE_KEY)) ?? { autoplay: localStorage["quorum.play-at-once"] !== "no" };
  } catch {
    return {};
  }
}
