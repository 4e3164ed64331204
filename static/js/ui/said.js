import { element } from "../dom.js";

/**
 * Text that people said or wrote, in the serif font and its own direction.
 *
 * @param {string | (string | Node)[]} content
 * @param {{language?: string, tag?: string}} [options] an unknown language is marked as such, so that screen readers do
 *   not assume the interface's
 */
export function said(content, { language, tag = "span" } = {}) {
  return element(tag, { class: "said", dir: "auto", lang: languageTag(language) }, content);
}

/** Like `said`, truncated to one line. */
export function saidInOneLine(content, { language } = {}) {
  const line = said(element("span", {}, content), { language });
  line.classList.add("one-line");
  return line;
}

/** A value for the `lang` attribute. A source's language is free text, so it may be a name such as "German". */
export function languageTag(language) {
  return /^[a-z]{2,3}(-[a-z0-9]{2,8})*$/i.test(language ?? "") ? language : "";
}

/** The start of a text, up to a whole word where it has spaces. */
export function excerpt(text, length = 90) {
  const characters = Array.from(text.slice(0, 2 * length + 2));
  if (characters.length <= length) return text;
  return `${characters.slice(0, length).join("").replace(/\s+\S{0,20}$/, "")} …`;
}
