const counts = new Map();

/** The name itself the first time, and with a number after that, because a page can have several players. */
export function uniqueID(name) {
  const count = (counts.get(name) ?? 0) + 1;
  counts.set(name, count);
  return count === 1 ? name : `${name}-${count}`;
}
