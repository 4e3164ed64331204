// Gives labels the digits that choose them. A short list has one digit per label. A long one has two: the first names
// a group and the second a label in it.

const GROUP_SIZE = 9;
/** Longer lists have no digits, and are only searched. */
export const MAX_CODED_LABELS = GROUP_SIZE * GROUP_SIZE;
const GROUPED_LABEL = /^(.+?)\s*(?:\/|: | > )\s*(.+)$/;

/**
 * @param {string[]} labels
 * @param {boolean} mayUseZero whether 0 is free to choose a tenth label
 * @returns {{name: string | null, digit: string | null, items: {label: string, text: string, code: string | null}[]}[]}
 */
export function groupLabels(labels, mayUseZero) {
  const isShort = labels.length <= GROUP_SIZE + Number(mayUseZero);
  if (isShort || labels.length > MAX_CODED_LABELS) {
    const code = (index) => (isShort ? String((index + 1) % 10) : null);
    const items = labels.map((label, index) => ({ label, text: label, code: code(index) }));
    return [{ name: null, digit: null, items }];
  }
  return (namedGroups(labels) ?? numberedGroups(labels)).map(({ name, items }, group) => ({
    name,
    digit: String(group + 1),
    items: items.map((item, index) => ({ ...item, code: `${group + 1}${index + 1}` })),
  }));
}

/** The groups of labels that are written like "Money/Refund", or null unless all are and the digits suffice. */
function namedGroups(labels) {
  const groups = new Map();
  for (const label of labels) {
    const [, name, text] = GROUPED_LABEL.exec(label) ?? [];
    if (!name) return null;
    groups.set(name, [...(groups.get(name) ?? []), { label, text }]);
  }
  const fits = groups.size <= GROUP_SIZE && [...groups.values()].every((items) => items.length <= GROUP_SIZE);
  return fits ? [...groups].map(([name, items]) => ({ name, items })) : null;
}

function numberedGroups(labels) {
  return Array.from({ length: Math.ceil(labels.length / GROUP_SIZE) }, (_, group) => ({
    name: null,
    items: labels.slice(group * GROUP_SIZE, (group + 1) * GROUP_SIZE).map((label) => ({ label, text: label })),
  }));
}
