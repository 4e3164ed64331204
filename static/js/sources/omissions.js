import { t, translateServerMessage } from "../i18n/messages.js";

/** One of the importer's lines, such as "2 answers left out: skipped (row 3 first)". */
const OMISSION = /(\d+) (record|answer|prediction)s? left out: (.*?) \(row (\d+)(?: first)?\)/g;

/** Translates each line in `text` that says what an import left out. */
export function translateOmissions(text) {
  return text.replace(OMISSION, (_, number, part, reason, row) =>
    t(`import-left-out.${part}`, { count: Number(number), number, reason: translateReason(reason), row }),
  );
}

/** A reason is a phrase, or an error's sentence without its final period. */
function translateReason(reason) {
  for (const candidate of [reason, `${reason}.`]) {
    const translation = translateServerMessage(candidate);
    if (translation !== candidate) return translation.replace(/\.$/, "");
  }
  return reason;
}
