import { formatPlural } from "../i18n/format.js";

const RETENTION_STARTS = {
  settled: "the last task of their file was decided",
  frozen: "the first version with them was frozen",
};

/** The project's upload requirements as sentences; empty if it has none. */
export function requirements({ types, needs_consent: needsConsent, needs_licence: needsLicence }) {
  return [
    types.length > 0 && `Accepted file types: ${types.join(", ")}.`,
    needsConsent && "Each file must state the consent of the people in it.",
    needsLicence && "Each file must state its licence.",
  ].filter(Boolean);
}

/** The project's upload and retention rules as sentences. */
export function describeRules(storage) {
  const { media_days: media, media_after: start, draft_days: drafts } = storage.retention;
  const days = (count) => formatPlural(count, "day", "days");
  const upload = requirements(storage);
  return [
    ...(upload.length > 0 ? upload : ["All file types are accepted. Licence and consent are optional."]),
    media === null
      ? "Recordings are kept."
      : `Recordings are erased ${days(media)} after ${RETENTION_STARTS[start]}. Other data is kept.`,
    drafts === null
      ? "Files that failed are kept."
      : `Files that failed are erased after ${days(drafts)}.`,
  ];
}
