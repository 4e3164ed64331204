const STORAGE_KEY = "quorum.language";

/** The languages that have a catalogue in `static/locales`, each with its own name for itself. */
export const LANGUAGES = { en: "English", de: "Deutsch", ar: "العربية" };
const RIGHT_TO_LEFT = new Set(["ar"]);

const baseOf = (tag) => tag.split("-")[0].toLowerCase();

/** The interface language: the user's choice, else the browser's first supported language, else English. */
export const language =
  [localStorage.getItem(STORAGE_KEY), ...navigator.languages.map(baseOf)].find((tag) => tag in LANGUAGES) ?? "en";

/** The locale for `Intl`: the language with the browser's region, such as `de-CH`. */
export const locale = navigator.languages.find((tag) => baseOf(tag) === language) ?? language;

export const direction = RIGHT_TO_LEFT.has(language) ? "rtl" : "ltr";

/** Keeps left-to-right text, such as a name, from reordering the right-to-left sentence around it. */
export function isolate(text) {
  return direction === "rtl" ? `\u2068${text}\u2069` : text;
}

/** Stores the language for this browser and reloads the page in it. */
export function switchLanguage(tag) {
  localStorage.setItem(STORAGE_KEY, tag);
  location.reload();
}
