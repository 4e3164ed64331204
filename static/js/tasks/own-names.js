/** What the importer makes up for a row without an ID or a group: a hash of its text. */
const GENERATED = /^(item-[0-9a-f]{16}|sha256-[0-9a-f]{32}(-\d+)?)$/;

/**
 * An item's ID or group, unless Quorum made it up.
 *
 * @param {string | null} name
 * @returns {string | null}
 */
export function ownName(name) {
  return name === null || GENERATED.test(name) ? null : name;
}
