// Patterns for the names of files, built from the lists in file-extensions.js.

import { COMPRESSIONS } from "./file-extensions.js";

/** @type {(extensions: string[]) => string} the source of a pattern for a dot and one of the extensions */
const oneOf = (extensions) => `\\.(?:${extensions.join("|").replaceAll(".", "\\.")})`;

/** Matches a name's extension together with its compression suffix, as in `.csv.gz`, or else the end of the name. */
export const FULL_EXTENSION = new RegExp(`(?:\\.[^.]+(?:${oneOf(COMPRESSIONS)})?)?$`, "i");

/**
 * Returns a pattern for the names that end in one of the extensions, in any case.
 *
 * @param {string[]} extensions
 * @param {{mayBeCompressed?: boolean}} options whether a compression suffix may follow the extension
 * @returns {RegExp}
 */
export function endingIn(extensions, { mayBeCompressed = false } = {}) {
  return new RegExp(`${oneOf(extensions)}${mayBeCompressed ? `(?:${oneOf(COMPRESSIONS)})?` : ""}$`, "i");
}
