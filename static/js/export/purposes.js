// What people train, and the export that suits each.

import { marksNames } from "../answers/spans/names.js";
import { t } from "../i18n/messages.js";
import { questionTitle } from "../tasks/questions.js";

/**
 * @typedef {object} Purpose
 * @property {string} name selects its messages
 * @property {string} [subject] the title of its question
 * @property {Request | null} request the export, or null for the table of all tasks
 * @property {boolean} [isForChats] whether the rows are the graded chats themselves, or pairs of them
 * @property {boolean} [isSecondary] whether it is listed under "Something else"
 *
 * @typedef {{format: string, question?: string, features?: string, dtype?: string, columns?: string[], tags?: string,
 *   styles?: string[], keep?: string[]}} Request
 * @typedef {{name: string, tags?: string, questions?: string[], writes_chats?: boolean}} Format
 * @typedef {{formats: Format[], features: string[], filters?: {question: string}[]}} Options a project's export options
 * @typedef {import("../tasks/questions.js").Project} Project
 */

/** @type {(Purpose & {kinds: string[]})[]} */
const PURPOSES = [
  { name: "form", kinds: ["form"], request: { format: "parquet" } },
  { name: "events", kinds: ["segments"], request: { format: "audioset" } },
  { name: "speakers", kinds: ["segments"], request: { format: "rttm" } },
  { name: "elan", kinds: ["segments"], request: { format: "eaf" } },
  { name: "subtitles", kinds: ["segments"], request: { format: "webvtt", styles: ["captions"] } },
  {
    name: "whisper",
    kinds: ["transcription"],
    request: { format: "parquet", features: "whisper-80", dtype: "float16" },
  },
  { name: "srt", kinds: ["transcription"], request: { format: "srt", styles: ["captions"], tags: "empty" } },
  { name: "webvtt", kinds: ["transcription"], request: { format: "webvtt", styles: ["captions"], tags: "empty" } },
  { name: "voice", kinds: ["transcription"], request: { format: "ljspeech" } },
  { name: "nemo", kinds: ["transcription"], request: { format: "nemo" } },
  { name: "classifier", kinds: ["classification"], request: { format: "parquet", columns: ["soft-labels", "weight"] } },
  { name: "classifier", kinds: ["multilabel", "rating"], request: { format: "parquet" } },
  { name: "tagger", kinds: ["span"], request: { format: "conll" } },
  { name: "answers", kinds: ["span"], request: { format: "squad" } },
  { name: "preference", kinds: ["pairwise", "ranking"], request: { format: "preference" } },
  { name: "chat-preference", kinds: ["pairwise", "ranking"], request: { format: "preference", styles: ["messages"] } },
  { name: "corrections", kinds: ["text"], request: { format: "preference" } },
  { name: "chat", kinds: ["classification", "multilabel", "rating", "span", "text"], request: { format: "chat" } },
];
/** @type {Purpose} */
const SPREADSHEET = { name: "spreadsheet", request: null };
/** The style that writes the tool calls of graded chats in OpenAI's layout. */
export const OPENAI_CALLS = "string-arguments";
const MAX_CLASSIFIERS = 2;
/** The purposes that a project of graded chats lists only under "Something else". */
const GENERAL = ["spreadsheet", "form", "classifier"];

/**
 * The purposes that a project's data suits, the likeliest first.
 *
 * @param {Project} project
 * @param {Options} options
 * @returns {Purpose[]}
 */
export function purposesFor(project, options) {
  const [graded, others] = [purposesOfGradedChats(project, options), purposesOfLabels(project, options)];
  if (graded.length === 0) return others;
  // In a project of one kind, the chat model that gives the labels is the grader.
  const rest = others.filter(({ name }) => name !== "chat" || project.kind === "form");
  return [...graded, ...rest.map((each) => ({ ...each, isSecondary: GENERAL.includes(each.name) }))];
}

/** @type {(project: Project, options: Options) => Purpose[]} */
function purposesOfGradedChats(project, { formats, filters = [] }) {
  const [chat, pairs] = ["chat", "preference"].map((name) => formats.find((each) => each.name === name && each.writes_chats));
  if (!chat) return [];
  // A project of one kind has no question to name.
  const questions = chat.questions?.filter((name) => filters.some(({ question }) => question === name)) ?? [undefined];
  const graders = questions.map((question, index) => ({
    name: "grader",
    subject: question && questions.length > 1 ? questionTitle(project, question) : undefined,
    request: { format: "chat", question },
    isSecondary: index > 0,
  }));
  return [
    { name: "chats", request: { format: "chat" }, isForChats: true },
    ...(pairs ? [{ name: "graded-pairs", request: { format: "preference", styles: ["messages"] }, isForChats: true }] : []),
    ...graders,
  ];
}

/** @type {(project: Project, options: Options) => Purpose[]} */
function purposesOfLabels({ kind, form }, { formats, features }) {
  const suited = PURPOSES.flatMap(/** @returns {Purpose[]} */ ({ name, kinds, request }) => {
    const format = formats.find((each) => each.name === request?.format);
    if (!request || !format) return [];
    // A trainer would learn to write or say a tag such as [silence].
    const tags = kinds.includes("transcription") ? format.tags : undefined;
    const suits = (/** @type {any} */ question) => suitsSpans(name, question, form);
    if (kinds.includes(kind) && form.questions.every(suits)) return [{ name, request: { tags, ...request } }];
    if (kind !== "form") return [];
    // A form offers a chat model only for what people wrote or ranked, which keeps the list short.
    const wanted = name === "chat" ? ["text", "ranking"] : kinds;
    return form.questions
      .filter((question) => wanted.includes(question.kind) && suits(question) && format.questions?.includes(question.name))
      .map(({ name: question }) =>
        ({ name, subject: questionTitle({ kind, form }, question), request: { tags, ...request, question } }));
  });
  // The whole dataset has a column for each question, so many classifiers would only crowd out the rest.
  const isCrowded = suited.filter(({ name }) => name === "classifier").length > MAX_CLASSIFIERS;
  const listed = suited.filter(({ name }) => !isCrowded || name !== "classifier");
  const fitsCells = kind !== "form" || form.fields.every(({ type, list }) => !list && (type === "text" || type === "markdown"));
  return fitsCells && features.length === 0 ? [SPREADSHEET, ...listed] : [...listed, SPREADSHEET];
}

/**
 * Names are no answers, and what is marked for a task's own question is no entity.
 *
 * @type {(purpose: string, question: any, form: {fields: {name: string}[]}) => boolean}
 */
function suitsSpans(purpose, question, { fields }) {
  if (marksNames(question)) return purpose !== "answers";
  return purpose !== "tagger" || !fields.some(({ name }) => name === "question");
}

/**
 * The request for the rows that meet some conditions.
 *
 * With conditions and without a question, the format "chat" writes the chats themselves instead of their labels.
 *
 * @type {(project: Project, purpose: {request: any, isForChats?: boolean}, keep: string[]) => Request | null}
 */
export function requestKeeping({ kind, form }, { request, isForChats }, keep) {
  if (request === null) return null;
  const isChat = request.format === "chat";
  if (keep.length === 0) return isChat && isForChats ? { ...request, styles: ["chats", ...(request.styles ?? [])] } : request;
  return isChat && !isForChats && kind !== "form" ? { ...request, keep, question: form.questions[0].name } : { ...request, keep };
}

/**
 * The purpose whose request started an export, if any.
 *
 * @param {Project} project
 * @param {Options} options
 * @param {Record<string, any>} job
 */
export function purposeOf(project, options, job) {
  // A reason and the omission of long clips are added when an export is repeated.
  const sent = { ...job.options, format: job.format, reason: null, omit_too_long: null };
  const ofChats = { ...sent, styles: sent.styles?.filter((/** @type {string} */ style) => style !== OPENAI_CALLS) };
  return purposesFor(project, options).find((purpose) => {
    const request = requestKeeping(project, purpose, job.options?.keep ?? []);
    return request !== null && spelled(request) === spelled(purpose.isForChats ? ofChats : sent);
  });
}

/** @param {object} request */
function spelled(request) {
  return Object.entries(request).filter(([, value]) => String(value ?? "") !== "").sort().join(" ");
}

/** @param {Purpose} purpose */
export function purposeTitle({ name, subject }) {
  const title = t(`download.for.${name}`);
  return subject ? t("versions.named-value", { name: title, value: subject }) : title;
}
