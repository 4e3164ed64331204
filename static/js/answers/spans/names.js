/** The labels that nearly every set of named entities has one of. */
const ENTITY_LABEL = /^(per|person|org|organi[sz]ation|loc|location|place|gpe|name)$/i;

/** The `overlap` at which spans agree only with the same edges, and the server's default. */
export const [EXACT_OVERLAP, DEFAULT_OVERLAP] = [1, 0.5];

/**
 * Whether a question's spans may be called names. Others mark answers, errors or claims.
 *
 * @param {{kind: string, labels?: string[]}} question or a project without a form
 */
export function marksNames({ kind, labels = [] }) {
  return kind === "span" && labels.some((label) => ENTITY_LABEL.test(label));
}
