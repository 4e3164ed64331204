import { AnswerInput } from "../answers/input.js";
import { element } from "../dom.js";
import { comparedFields, holdsFiles, titleOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { answersTo, kindOfQuestion } from "./outline.js";

/** @typedef {import("./outline.js").Field} Field */

/** Shows a task of a form as the desk will. It can be tried out, and the answers go nowhere. */
export class FormPreview {
  element = element("div");
  #api;
  /** @type {Map<File, string>} */
  #urls = new Map();
  /** @type {Map<string, unknown>} the answers that were tried, by the JSON of their questions */
  #tried = new Map();

  /** @param {import("../api.js").API} api */
  constructor(api) {
    this.#api = api;
  }

  /**
   * @param {import("./outline.js").Outline} outline
   * @param {import("./gallery.js").Samples} samples a field that the row lacks gets a placeholder
   */
  show(outline, { row, files } = { row: {}, files: [] }) {
    // While they are typed, names may be empty or equal.
    const { parts } = outline;
    const form = outline.form((part) => `part-${parts.indexOf(part)}`);
    const sides = comparedFields(form);
    [...form.fields, ...form.questions].forEach((part, index) => {
      if (part.list || !sides.includes(part.name)) part.title = titleOf({ ...parts[index], about: null }) || "…";
    });
    const values = outline.fields.map((field, index) => {
      const cell = row[field.name] ?? (field.list ? [null, null] : null);
      const items = field.list ? [cell].flat() : [cell];
      // A file that is not at hand, as in an archive, is shown by its name.
      const shown = items.map((item) => (holdsFiles(field) && this.#urlOf(item, files)) || shownAs(field, item));
      return [form.fields[index].name, field.list ? shown : shown[0]];
    });
    form.questions = form.questions.filter(canBeShown).map(withDefaults);
    const project = { id: 0, kind: "form", answer_shape: "form", labels: [], form };
    const task = { id: 0, swapped: false, chunk: { fields: Object.fromEntries(values) } };
    // Choices outlast an edit of other questions, so that one that depends on them stays in view.
    const lasting = form.questions.filter(({ on, prefill }) => !on && !prefill);
    const keys = lasting.map((each) => [each.name, JSON.stringify(each)]);
    const onChange = (/** @type {string} */ draft) => {
      const answer = JSON.parse(draft || "{}");
      this.#tried = new Map(keys.map(([name, key]) => [key, answer[name]]));
    };
    const kept = JSON.stringify(Object.fromEntries(keys.map(([name, key]) => [name, this.#tried.get(key)])));
    new AnswerInput(project, { api: this.#api, container: this.element, onChange }).show(task, kept === "{}" ? "" : kept);
  }

  /** @type {(path: unknown, files: File[]) => string | undefined} */
  #urlOf(path, files) {
    const file = files.find(({ name }) => name === String(path).split("/").pop());
    if (file && !this.#urls.has(file)) this.#urls.set(file, URL.createObjectURL(file));
    return file && this.#urls.get(file);
  }
}

/** @type {(field: Field, value: any) => unknown} */
function shownAs({ type }, value) {
  const given = value ?? t("builder.placeholder");
  const text = typeof given === "string" ? given : JSON.stringify(given);
  if (type !== "chat") return text;
  if (value?.[0]?.role) return value;
  return (value === null ? ["user", "assistant"] : ["user"]).map((role) => ({ role, content: text }));
}

/** @param {import("./outline.js").Question} question */
function canBeShown(question) {
  const { medium, hasTextPair, shape } = kindOfQuestion(question);
  return hasTextPair || (!medium && shape !== "relations") || Boolean(question.on);
}

/** @param {import("./outline.js").Question} question */
function withDefaults(question) {
  const points = answersTo(question);
  const scale = question.scale && { lowest: points[0] ?? 1, highest: points.at(-1) ?? 1 };
  // The input for transcripts asks its project for words, so a plain one stands in for it.
  const kind = kindOfQuestion(question).shape === "text" ? "text" : question.kind;
  return { labels: kindOfQuestion(question).minLabels && !question.options ? ["…"] : [], ...question, kind, scale };
}
