import { element } from "../dom.js";
import { locale } from "../i18n/language.js";

const COMMON_LANGUAGES = ["en", "de", "es", "fr", "it", "pt", "ru", "zh", "ja", "ar", "hi"];

/**
 * The options of a `datalist` for a file's language: each tag with its name.
 *
 * @returns {HTMLElement[]}
 */
export function languageOptions() {
  const names = new Intl.DisplayNames(locale, { type: "language" });
  return COMMON_LANGUAGES.map((value) => element("option", { value }, names.of(value)));
}
