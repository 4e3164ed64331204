/** The labels that nearly every set of named entities has one of. */
const ENTITY_LABEL = /^(per|person|org|organi[sz]ation|loc|location|place|gpe|name)$/i;

/** The `overlap` at which spans agree only if they have the same edges. */
export const EXACT_OVERLAP = 1;
/** The server's, for a question that sets none. */
export const DEFAULT_OVERLAP = 0.5;

/**
 * Whether a question's spans may be called names. Others mark answers, errors or claims.
 *
 * @param {{kind: string, labels?: string[]}} question or a project without a form
 */
export function marksNames({ kind, labels = [] }) {
  return kind === "span" && labels.some((label) => ENTITY_LABEL.test(label));
}
