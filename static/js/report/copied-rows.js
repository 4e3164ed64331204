// The rows of a problem about copies, which `findings.json` lists for each split or pair of splits.

/**
 * @typedef {import("./checks.js").Problem} Problem
 * @typedef {import("./checks.js").Rows} Rows
 */

/**
 * Returns the rows of all lines of a problem, or undefined if it is not about copies or duplicates.
 *
 * @type {(problem: Problem, findings: import("./checks.js").Findings) => Rows | undefined}
 */
export function copiedRows(problem, { copies = [] }) {
  // An observation beside a defect has the places that the defect lacks.
  const isOwn = (/** @type {string[]} */ splits) => (problem.defect ? !covers(problem.defect, splits) : covers(problem, splits));
  const parts = copies.filter((each) => each.problem === problem.id && isOwn(each.splits)).map(({ rows }) => rows);
  return parts.length > 1 ? joined(parts) : parts[0];
}

/** @type {(problem: Problem, splits: string[]) => boolean} in a report of an earlier release, each pair is a problem */
function covers(problem, splits) {
  return (problem.lines ?? [problem]).some((line) => `${line.splits}` === `${splits}`);
}

/**
 * Joins the rows of several places. One row can be in two pairs of splits, so the counts by split are left out.
 *
 * @type {(parts: Rows[]) => Rows}
 */
function joined(parts) {
  const distinct = (/** @type {"all" | "surplus" | "doubted"} */ name) => [...new Set(parts.flatMap(({ tasks }) => tasks?.[name] ?? []))];
  const sets = parts.flatMap(({ tasks }) => tasks?.sets ?? []);
  /** @type {Record<string, number>} */
  const kinds = {};
  for (const [kind, count] of parts.flatMap((part) => Object.entries(part.kinds))) kinds[kind] = (kinds[kind] ?? 0) + count;
  return {
    rows: parts.reduce((sum, { rows }) => sum + rows, 0),
    surplus: parts.reduce((sum, { surplus = 0 }) => sum + surplus, 0),
    splits: {},
    columns: {},
    kinds,
    examples: parts.flatMap(({ examples }) => examples),
    tasks: parts[0].tasks && { all: distinct("all"), surplus: distinct("surplus"), doubted: distinct("doubted"), sets },
  };
}
