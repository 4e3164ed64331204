// The server words its warnings for commands too. Where the list of captions has a control for one, it says so instead.

import { t } from "../i18n/messages.js";
import { serverMessage } from "../i18n/server-messages.js";
import { languageName } from "../sources/languages.js";

/** The list of a file's tracks says the same as these warnings, and counts from 1 as people do. */
const ABOUT_TRACKS = [
  serverMessage("it has {0} audio streams; stream {1} was cut (numbered from 0)"),
  serverMessage("no speech was found in its default audio stream, {0}"),
  serverMessage("other audio streams with speech: {0}"),
  serverMessage("no speech was found in stream {0}; to get the speech, choose one of these streams: {1}"),
].map(patternOf);
const OTHER_LANGUAGE = patternOf(
  serverMessage("it is transcribed as {0}, but sounds like {1}; if that is its language, start over with {2}"),
);
const NO_SPEECH = patternOf(
  serverMessage("no speech was found, so it has no words; if it has a song or a faint voice, start over with {0}"),
);
const NO_WORDS = patternOf(serverMessage("the model heard no speech"));

/**
 * Says why a file has no captions.
 *
 * @param {import("./state.js").CaptionFile} file
 */
export function whyEmpty({ warnings, places }) {
  if (places.length > 0) return t("speech.captions.empty-with-speech");
  return t(warnings.some((warning) => NO_SPEECH.test(warning)) ? "speech.captions.no-speech" : "speech.captions.empty");
}

/**
 * Returns a file's warnings as sentences, except for those that its list of tracks or `whyEmpty` replaces.
 *
 * @param {import("./state.js").CaptionFile} file
 */
export function warningsOf({ warnings, tracks, language, detected_language: detected }) {
  const languages = detected && language && { detected: languageName(detected), used: languageName(language) };
  const others = warnings.flatMap((warning) => {
    if (languages && OTHER_LANGUAGE.test(warning)) return [];
    if (tracks.length > 1 && ABOUT_TRACKS.some((pattern) => pattern.test(warning))) return [];
    if (NO_SPEECH.test(warning) || NO_WORDS.test(warning)) return [];
    return warning.charAt(0).toUpperCase() + warning.slice(1) + (/[.?!؟]$/.test(warning) ? "" : ".");
  });
  return languages ? [...others, t("speech.captions.other-language", languages)] : others;
}

/** @param {string} template a message with numbered placeholders */
function patternOf(template) {
  const parts = template.split(/\{\d+\}/).map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  return new RegExp(`^${parts.join(".*")}$`, "i");
}
