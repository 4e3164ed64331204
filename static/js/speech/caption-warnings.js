import { t } from "../i18n/messages.js";
import { serverMessage } from "../i18n/server-messages.js";
import { languageName } from "../sources/languages.js";

/** The list of a file's tracks says the same as these warnings, and counts from 1 as people do. */
const ABOUT_TRACKS = [
  serverMessage("it has {0} audio streams; stream {1} was cut (numbered from 0)"),
  serverMessage("no speech was found in its default audio stream, {0}"),
  serverMessage("other audio streams with speech: {0}"),
  serverMessage("no speech was found in stream {0}; to get the speech, choose one of these streams: {1}"),
].map(withoutNumbers);

/**
 * Returns a file's warnings as sentences, except for those that its list of tracks replaces.
 *
 * @param {import("./state.js").CaptionFile} file
 */
export function warningsOf({ warnings, tracks, language, detected_language: detected }) {
  // Captions of earlier releases have a detected language, but no warnings.
  if (warnings.length === 0 && detected && language) {
    return [t("speech.captions.other-language", { detected: languageName(detected), used: languageName(language) })];
  }
  return warnings
    .filter((warning) => tracks.length < 2 || !ABOUT_TRACKS.includes(withoutNumbers(warning)))
    .map((warning) => warning.charAt(0).toUpperCase() + warning.slice(1) + (/[.?!؟]$/.test(warning) ? "" : "."));
}

/** @param {string} message */
function withoutNumbers(message) {
  return message.replace(/\P{L}/gu, "").toLowerCase();
}
