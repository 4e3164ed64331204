// The server translates its own messages. This is for the few that a page finds in a file, or has to recognise.

import { language } from "./language.js";
import { loadCatalogue } from "./messages.js";

const templates = await loadCatalogue(`messages/${language}`);

/** @param {string} id that of a message without arguments, which is its English text */
export function serverMessage(id) {
  return Object.hasOwn(templates, id) ? templates[id] : id;
}
