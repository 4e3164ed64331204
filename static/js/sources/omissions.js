import { t, translateServerMessage } from "../i18n/messages.js";

/** One of the importer's lines, such as "2 answers left out: skipped (ann.jsonl, row 3 first)". */
const OMISSION = /(\d+) (record|answer|relation|prediction)s? left out: (.*?) \((?:([^()]*), )?row (\d+)(?: first)?\)/g;
/** The command line's words for a suggestion. Quoted text and file names are the user's, so they match apart. */
const SUGGESTION = /"[^"]*"|“[^”]*”|(?<=^| )(?:draft|prediction)(s?)(?=$|[ ,;]|\.(?!\w))/g;

/** Translates a line of an import's report. One that stays in English gets the pages' word for a suggestion. */
export function translateRemark(text) {
  const rename = (match, plural) => (plural === undefined ? match : `suggestion${plural}`);
  return translateOmissions(text).replace(SUGGESTION, rename);
}

/** Translates each part of `text` that says what an import left out, or else the text as a whole. */
export function translateOmissions(text) {
  const translation = text.replace(OMISSION, (_, number, part, reason, file, row) => {
    const line = t(`import-left-out.${part}`, { count: Number(number), number, reason: translateReason(reason), row });
    return file === undefined ? line : `${file}: ${line}`;
  });
  return text.search(OMISSION) < 0 ? translateServerMessage(text) : translation;
}

/** A reason is a phrase, or an error's sentence without its final period. */
export function translateReason(reason) {
  for (const candidate of [reason, `${reason}.`]) {
    const translation = translateServerMessage(candidate);
    if (translation !== candidate) return translation.replace(/\.$/, "");
  }
  return reason;
}
