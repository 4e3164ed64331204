import { element } from "../dom.js";
import { locale } from "../i18n/language.js";

const COMMON_LANGUAGES = ["en", "de", "es", "fr", "it", "pt", "ru", "zh", "ja", "ar", "hi"];

/**
 * The options of a `datalist` for a file's language: each tag with its name, in the page's language and in its own.
 *
 * @returns {HTMLElement[]}
 */
export function languageOptions() {
  return COMMON_LANGUAGES.map((value) => {
    const names = [locale, value].map((tag) => new Intl.DisplayNames(tag, { type: "language" }).of(value));
    return element("option", { value }, [...new Set(names)].join(" · "));
  });
}

/** @param {string} tag a file's language, which is free text and so may be a name already */
export function languageName(tag) {
  try {
    return new Intl.DisplayNames(locale, { type: "language" }).of(tag) ?? tag;
  } catch {
    return tag;
  }
}
