// The uses of columns, and how a user's choice of them goes into a check's settings.

/** @typedef {import("../report/checks.js").Report} Report */

/** The uses that can be taken from a column. A group can only be given to another one. */
const OPTIONAL_ROLES = ["text", "label", "id"];
const SINGLE_ROLES = [...OPTIONAL_ROLES, "group"];
/** Several columns can have one of these. */
const PARTS = ["input", "target"];
const KEYS = [...SINGLE_ROLES, ...PARTS, "ignore"];
export const USES = [...SINGLE_ROLES, ...PARTS];

/** @type {(settings: any) => boolean} */
export const hasRoles = (settings) => KEYS.some((key) => settings[key]?.length > 0);

/** @type {(settings: any) => object} */
export const withoutRoles = (settings) => ({ ...settings, ...Object.fromEntries(KEYS.map((key) => [key, undefined])) });

/** @type {(report: Report) => Map<string, string>} what the last run used each column as */
export function usesOfColumns(report) {
  const reports = report.subsets ? Object.values(report.subsets) : [report];
  /** @type {Map<string, string>} */
  const uses = new Map();
  for (const { inputs, reading, settings: { columns, examples } } of reports) {
    for (const name of inputs.flatMap((input) => input.columns).filter((each) => !uses.has(each))) {
      const use = reading?.roles.find(({ column }) => column === name)?.role
        ?? OPTIONAL_ROLES.find((role) => columns[role]?.column === name)
        ?? PARTS.find((part) => examples?.[part].includes(name));
      uses.set(name, use ?? "unused");
    }
  }
  return uses;
}

/**
 * The settings with other uses for some columns.
 *
 * @param {any} settings
 * @param {Map<string, string>} uses those of the last run
 * @param {Map<string, string>} changes
 */
export function withUses(settings, uses, changes) {
  const [result, ignored] = [{ ...settings }, new Set(settings.ignore)];
  const having = (/** @type {string[]} */ ...wanted) =>
    [...uses].filter(([name, use]) => wanted.includes(changes.get(name) ?? use)).map(([name]) => name);
  // A column that has only lost another use joins the input by itself.
  const extendsInput = [...changes].some(([name, use]) =>
    use === "input" && !OPTIONAL_ROLES.includes(uses.get(name) ?? "") && !ignored.has(name));
  for (const name of changes.keys()) {
    const use = uses.get(name) ?? "";
    ignored.delete(name);
    if (OPTIONAL_ROLES.includes(use)) result[use] = "none";
    else if (result.group === name) delete result.group;
  }
  for (const [name, use] of changes) {
    if (SINGLE_ROLES.includes(use)) result[use] = name;
    if (use === "unused") ignored.add(name);
  }
  const chosen = [...changes.values()];
  if (chosen.includes("text")) delete result.input;
  else if (extendsInput || settings.input?.length > 0) Object.assign(result, { input: having("input", "text"), text: undefined });
  if (chosen.includes("target") || settings.target?.length > 0) result.target = having("target");
  return { ...result, ignore: [...ignored] };
}
