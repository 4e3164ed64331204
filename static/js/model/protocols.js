/**
 * The protocols that a project's model can speak. The first is the usual one.
 * @param {any} project
 * @returns {string[]}
 */
export function protocolsOf({ kind, form }) {
  if (kind !== "form") return [kind === "transcription" ? "transcriptions" : "chat", "label-studio"];
  /** @type {any[]} */
  const questions = form.questions;
  const segments = questions.filter((question) => question.kind === "segments");
  /** @param {string | null} each */
  const transcribes = (each) =>
    questions.some(
      (question) =>
        question.kind === "transcription" && (question.each ?? null) === each && question.on === form.fields[0].name,
    );
  const hasTurns = segments.some(({ name, labels }) => !labels?.length || (labels.length === 1 && transcribes(name)));
  const isAllTimed = questions.every((question) =>
    segments.some(({ name }) => [question.name, question.each, question.on].includes(name)),
  );
  /** @type {string[]} */
  const types = form.fields.map((/** @type {any} */ { type }) => type);
  const hasOtherFiles = types.includes("image") || types.includes("audio", 1);
  const hasControl = (/** @type {any} */ { kind, each, match, options }) =>
    match !== "none" && !each && !["ranking", "relations"].includes(kind) && (kind === "pairwise" || !options);
  return [
    ...(transcribes(null) || hasTurns ? ["transcriptions"] : []),
    ...(isAllTimed ? [] : ["chat"]),
    ...(segments.length > 0 || (!hasOtherFiles && questions.some(hasControl)) ? ["label-studio"] : []),
  ];
}

/** @param {any} project */
export function hasTranscripts({ form }) {
  return form.questions.some((/** @type {any} */ { kind, retired }) => kind === "transcription" && !retired);
}

/** @param {any} project */
export function mayUseWhisper(project) {
  return hasTranscripts(project) && protocolsOf(project).includes("transcriptions");
}
