// Finds a table's columns for the fields of a form.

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

const REPLY = "(response|reply|answer|output|completion|conversation|summary)";
const ONE_REPLY = new RegExp(`^${REPLY}(\\d+|[a-h])$|^(model)?[a-h]${REPLY}$|^${REPLY}?(chosen|rejected)${REPLY}?$`);

const plain = (/** @type {{name: string}} */ { name }) => name.toLowerCase().replace(/[\s_-]/g, "");
const content = (/** @type {Field} */ { type }) => (type === "markdown" ? "text" : type);

export const isOneReply = (/** @type {string} */ name) => ONE_REPLY.test(plain({ name }));
export const isPrompt = (/** @type {string} */ name) => SYNONYMS[0].includes(plain({ name }));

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
 * Renames each field after its column: one of that name, else of a like name, else the next proposed one that holds
 * the same. A field without a column is left without a name.
 *
 * @param {import("./outline.js").Outline} outline
 * @param {{fields: Field[], first: Record<string, any>}} proposed
 */
export function matchColumns(outline, proposed) {
  /** @type {((field: Field, column: Field) => boolean)[]} */
  const rules = [
    (field, column) => field.name === column.name,
    (field, column) => plain(field) === plain(column),
    (field, column) => field.type === "chat" && column.type === "chat",
    (field, column) => (field.type !== "chat" || column.type === "chat") &&
      SYNONYMS.some((names) => names.includes(plain(field)) && names.includes(plain(column))),
    (field, column) =>
      proposed.fields.includes(column) && content(field) === content(column) && !field.list === !column.list,
  ];
  spreadLists(outline, columnsOf(proposed));
  const [waiting, free] = [new Set(outline.fields), new Set(columnsOf(proposed))];
  for (const fits of rules) {
    for (const field of waiting) {
      const column = [...free].find((each) => fits(field, each));
      if (!column) continue;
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
