// What has changed from one version of a judge's instructions to the next.

/** @typedef {{prompt: string | null, guidelines: string | null, instructions: string}} Version */

/**
 * The sentences that a version adds, each after a plus, and then those that it removes, each after a minus.
 *
 * @type {(version: Version, earlier: Version | undefined) => string}
 */
export function describeChange(version, earlier) {
  if (!earlier) return version.prompt || version.guidelines || "";
  const written = (/** @type {Version} */ { prompt, guidelines }) => `${prompt ?? ""}\n${guidelines ?? ""}`;
  // The whole instructions also have the questions and their labels.
  return difference(written(version), written(earlier)) || difference(version.instructions, earlier.instructions);
}

/** @type {(text: string, earlier: string) => string} */
function difference(text, earlier) {
  const [now, before] = [text, earlier].map((each) => new Set(each.split(/\n|(?<=[.!?؟。])\s+/).map((sentence) => sentence.trim())));
  const added = [...now].filter((sentence) => sentence && !before.has(sentence)).map((sentence) => `+ ${sentence}`);
  const removed = [...before].filter((sentence) => sentence && !now.has(sentence)).map((sentence) => `− ${sentence}`);
  return [...added, ...removed].join(" ");
}
