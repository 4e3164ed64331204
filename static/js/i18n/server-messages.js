// The server translates its own messages. This is for those that a page finds in a file, or has to recognise.

import { loadCatalogues } from "./messages.js";

const { english, translated } = await loadCatalogues("locales/messages");

/** @param {string} id that of a message without arguments, which is its English text */
export function serverMessage(id) {
  return serverTemplate(id) ?? id;
}

/**
 * Returns the wording of a message with its numbered placeholders, or undefined if the English of its ID applies.
 *
 * @param {string} id
 * @returns {string | undefined}
 */
export function serverTemplate(id) {
  return templateIn(translated, id) ?? templateIn(english, id);
}

/** @type {(id: string) => boolean} whether the catalogue of the current language has the message */
export function isTranslated(id) {
  return templateIn(translated, id) !== undefined;
}

/** @type {(templates: Record<string, string>, id: string) => string | undefined} */
function templateIn(templates, id) {
  if (Object.hasOwn(templates, id)) return templates[id];
  // A sentence loses its period when it becomes a clause of another.
  return /\p{L}/u.test(id) && Object.hasOwn(templates, `${id}.`) ? templates[`${id}.`].replace(/\.$/, "") : undefined;
}
