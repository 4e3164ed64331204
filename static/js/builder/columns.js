// Finds a table's columns for the fields of a form.

import { isText } from "./outline.js";

/** @typedef {import("./outline.js").Field} Field */

/** Names that datasets use for the same thing. */
const SYNONYMS = [
  ["question", "query", "prompt", "instruction", "input", "userinput", "messages", "conversation", "conversations", "chat"],
  ["answer", "response", "reply", "output", "completion"],
  ["context", "contexts", "passage", "passages", "sources", "documents", "retrievedcontexts"],
  ["replya", "responsea", "answera", "response1", "a", "chosen"],
  ["replyb", "responseb", "answerb", "response2", "b", "rejected"],
  ["premise", "sentence1"],
  ["hypothesis", "sentence2"],
  ["original", "source", "src", "sourcetext"],
  ["translation", "target", "tgt", "mt"],
  ["text", "sentence", "utterance", "comment", "transcript", "transcription", "caption"],
];
const [PROMPTS, , CONTEXTS] = SYNONYMS;

/** Leaves room for the number that tells two names apart. */
const MAX_NAME_BYTES = 60;

const REPLY = "(response|reply|answer|output|completion|conversation|summary)";
const ONE_REPLY = new RegExp(`^${REPLY}(\\d+|[a-h])$|^(model)?[a-h]${REPLY}$|^${REPLY}?(chosen|rejected)${REPLY}?$`);
const MODEL = /gpt|davinci|claude|sonnet|opus|haiku|gemini|gemma|llama|mi[sx]tral|qwen|deepseek|falcon|vicuna|alpaca|olmo|grok|tuned|^phi\d|^o\d|\db$/;
/** Long texts beside a prompt that are not a model's reply. */
const NOT_A_REPLY = /system|reference|gold|truth|rubric|criteri|explanation|rationale|reasoning|solution|hint|note|description|^tests?$/;
/** The min mean length of replies whose columns' names do not tell what they are. */
const MIN_REPLY_LENGTH = 100;

const plain = (/** @type {{name: string}} */ { name }) => name.toLowerCase().replace(/[\s_-]/g, "");
const content = (/** @type {Field} */ { type }) => (type === "markdown" ? "text" : type);

const isOneReply = (/** @type {string} */ name) => ONE_REPLY.test(plain({ name }));
export const isPrompt = (/** @type {string} */ name) => PROMPTS.includes(plain({ name }));

/**
 * The columns of replies: those that are named so, else those named after models, else the long texts beside a prompt.
 *
 * @param {{columns: string[], rows: string[][], roles: Record<string, string>}} table the first rows of a table
 * @returns {string[]}
 */
export function replyColumns({ columns, rows, roles }) {
  const named = columns.filter(isOneReply);
  if (named.length > 0 || !columns.some(isPrompt)) return named;
  const cells = (/** @type {string} */ name) => rows.map((row) => row[columns.indexOf(name)]);
  const texts = columns.filter((name) => !NOT_A_REPLY.test(plain({ name })) && cells(name).some((cell) => /^[^[{].*\s/s.test(cell)));
  const ofModels = texts.filter((name) => MODEL.test(plain({ name })));
  if (ofModels.length > 1 || roles.label) return ofModels;
  const long = texts.filter((name) => !isPrompt(name) && cells(name).join("").length >= MIN_REPLY_LENGTH * rows.length);
  return long.some((name) => SYNONYMS.flat().includes(plain({ name }))) ? [] : long;
}

/**
 * Every column as the field that would show it, starting with those that the server proposes.
 *
 * @param {{fields: Field[], first: Record<string, any>}} proposed
 * @returns {Field[]}
 */
export function columnsOf({ fields, first }) {
  const others = Object.entries(first).filter(([name]) => !fields.some((field) => field.name === name));
  const guessed = others.map(([name, value]) =>
    value?.[0]?.role ? { name, type: "chat" } : { name, type: "text", list: Array.isArray(value) },
  );
  return [...fields, ...guessed];
}

/**
 * Adds the prompt and the replies to the proposed fields. The server leaves out short texts, whatever their names.
 *
 * @param {{fields: Field[], first: Record<string, any>}} proposed
 * @param {string[]} header the table's columns
 * @returns {Field[]}
 */
export function withNamedColumns(proposed, header) {
  const [fields, { first }] = [withPromptFirst(proposed.fields, header), proposed];
  const others = columnsOf(proposed).slice(fields.length).filter(({ name }) => Number.isNaN(Number(first[name])));
  const isReply = (/** @type {Field} */ field) => isOneReply(field.name);
  const replies = [...fields, ...others].filter(isReply).length > 1 ? others.filter(isReply) : [];
  // A recording or an image stays the main field.
  const start = ["audio", "image"].includes(fields[0]?.type) ? 1 : 0;
  return [...fields.slice(0, start), ...others.filter(({ name }) => isPrompt(name)), ...fields.slice(start), ...replies];
}

/**
 * Where it knows no layout, the server may start with a long text, such as a reply that is named after its model.
 *
 * @type {(fields: Field[], header: string[]) => Field[]}
 */
function withPromptFirst(fields, header) {
  const [main] = fields;
  const prompt = fields.find(({ name }) => isPrompt(name));
  if (!prompt || !isText(main) || [...PROMPTS, ...CONTEXTS].includes(plain(main))) return fields;
  const sorted = inOrderOf(header, fields);
  // A passage that stands before its question stays there.
  if (plain(prompt) !== "prompt" && sorted.indexOf(main) < sorted.indexOf(prompt)) return fields;
  return /^system/i.test(main.name) ? fields : [prompt, ...sorted.filter((field) => field !== prompt)];
}

/** @type {(header: string[], fields: Field[]) => Field[]} */
function inOrderOf(header, fields) {
  return [...fields].sort((a, b) => header.indexOf(a.name) - header.indexOf(b.name));
}

/**
 * Renames each field after its column: one of that name, else of a like name, else the next proposed one that holds
 * the same. A field without a column is left without a name.
 *
 * @param {import("./outline.js").Outline} outline
 * @param {{fields: Field[], first: Record<string, any>}} proposed
 * @param {string[]} [header] the table's columns, whose order decides which side of a comparison is `a`
 */
export function matchColumns(outline, proposed, header = []) {
  /** @type {(field: Field, column: Field) => boolean} a prompt can stand for a chat, unless its turns are asked about */
  const mayBeText = (field, column) => field.type === "chat" && isText(column) && !column.list &&
    !outline.questions.some(({ each, on, options }) => each === field || on === field || options.includes(field));
  /** @type {((field: Field, column: Field) => boolean)[]} */
  const rules = [
    (field, column) => field.name === column.name,
    (field, column) => plain(field) === plain(column),
    (field, column) => field.type === "chat" && column.type === "chat",
    (field, column) => (field.type !== "chat" || column.type === "chat" || mayBeText(field, column)) &&
      SYNONYMS.some((names) => names.includes(plain(field)) && names.includes(plain(column))),
    (field, column) =>
      proposed.fields.includes(column) && content(field) === content(column) && !field.list === !column.list,
    (field, column) => proposed.fields.includes(column) && mayBeText(field, column),
  ];
  spreadLists(outline, columnsOf(proposed));
  const [waiting, free] = [new Set(outline.fields), new Set(columnsOf(proposed))];
  for (const fits of rules) {
    for (const field of waiting) {
      const fitting = [...free].filter((each) => fits(field, each));
      const sideCount = [...waiting].filter((each) => outline.isJudged(each)).length;
      const [column] = outline.isJudged(field) ? inOrderOf(header, fitting.slice(0, sideCount)) : fitting;
      if (!column) continue;
      if (field.name !== column.name) {
        renameQuestionsAbout(field, column, outline, proposed.first);
        if (mayBeText(field, column)) Object.assign(field, { type: column.type, title: undefined });
      }
      field.name = column.name;
      // Shown as a text, a chat or a list would be raw JSON.
      if (column.type === "chat") field.type = "chat";
      field.list ||= column.list;
      waiting.delete(field);
      free.delete(column);
    }
  }
  for (const field of waiting) Object.assign(field, { title: field.title || field.name, name: "" });
  for (const question of outline.questions) {
    if (outline.fields.some(({ name }) => name === question.name)) question.name = outline.freeName(question.name);
  }
  outline.mend();
  outline.alignComparedTypes();
}

/**
 * A template's `helpful_a` becomes `helpful_tuned` if it rates the column `tuned`, unless the table has its answers.
 *
 * @type {(field: Field, column: Field, outline: import("./outline.js").Outline, row: object) => void}
 */
function renameQuestionsAbout(field, column, outline, row) {
  for (const question of outline.questions.filter(({ about, name }) => about === field && !Object.hasOwn(row, name))) {
    const [, stem, side] = question.name.match(/^(.+)(_[ab])$/) ?? [];
    const suffix = column.name.replace(/[^\p{L}\p{N}]+/gu, "_");
    const fits = new TextEncoder().encode(`${stem}_${suffix}`).length <= MAX_NAME_BYTES;
    if (stem && fits && !`_${suffix}`.endsWith(side)) question.name = outline.freeName(`${stem}_${suffix}`);
  }
}

/**
 * A list of options becomes several fields if the table has no list, but columns such as `response_1` and `response_2`.
 *
 * @type {(outline: import("./outline.js").Outline, columns: Field[]) => void}
 */
function spreadLists({ fields, questions }, columns) {
  const replies = columns.filter(({ name }) => isOneReply(name));
  const list = fields.find((field) => field.list && questions.some(({ options }) => options.includes(field)));
  if (!list || replies.length < 2 || columns.some((column) => column.list || column.name === list.name)) return;
  const spread = replies.map(({ name }) => ({ name, type: list.type }));
  fields.splice(fields.indexOf(list), 1, ...spread);
  for (const question of questions) if (question.options.includes(list)) question.options = [...spread];
}
