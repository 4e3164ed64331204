// Takes JSON apart as it was written. `JSON.parse` would round long numbers, drop repeated keys and reorder others.

/** @typedef {{key: string | null, source: string}} Member the key is in its quotes, and an item of a list has none */

/** These would reorder the text around them without being seen. */
const DIRECTION_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;

/**
 * Returns the text without the white space around it if the text is JSON, or else null.
 *
 * @param {string} text
 */
export function jsonSource(text) {
  try {
    JSON.parse(text);
    return text.trim();
  } catch {
    return null;
  }
}

/** @param {string} source valid JSON */
export function isContainer(source) {
  return source[0] === "{" || source[0] === "[";
}

/**
 * Returns the members of an object or the items of a list, in their order.
 *
 * @param {string} source a valid object or list
 * @returns {Member[]}
 */
export function membersOf(source) {
  /** @type {Member[]} */
  const members = [];
  let [depth, start, colon] = [0, 1, 0];
  for (let index = 0; index < source.length; index += 1) {
    const character = source[index];
    if (character === '"') index = closingQuote(source, index);
    else if (character === "{" || character === "[") depth += 1;
    else if (character === "}" || character === "]") depth -= 1;
    if (depth === 1 && character === ":") colon = index;
    if (depth > 1 || (depth === 1 && character !== ",")) continue;
    const key = colon > start ? source.slice(start, colon).trim() : null;
    const value = source.slice(key === null ? start : colon + 1, index).trim();
    if (value !== "") members.push({ key, source: value });
    start = index + 1;
  }
  return members;
}

/**
 * Returns the source with letters in place of a string's escapes such as `\u00e9`. Other values stay as they are.
 *
 * @param {string} source valid JSON
 */
export function readable(source) {
  if (source[0] !== '"') return source;
  const escape = (/** @type {string} */ control) => `\\u${control.charCodeAt(0).toString(16)}`;
  return JSON.stringify(JSON.parse(source)).replace(DIRECTION_CONTROLS, escape);
}

/**
 * Like `readable`, without a string's quotes.
 *
 * @param {string} source valid JSON
 */
export function unquoted(source) {
  return source[0] === '"' && source.length > 2 ? readable(source).slice(1, -1) : source;
}

/** @type {(source: string, opening: number) => number} */
function closingQuote(source, opening) {
  let index = opening + 1;
  while (source[index] !== '"') index += source[index] === "\\" ? 2 : 1;
  return index;
}
