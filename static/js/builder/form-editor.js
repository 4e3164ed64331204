import { actionButton, columns, element, flexRow, folded, stack, tightStack } from "../dom.js";
import { titleOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { checkbox } from "../settings/controls.js";
import { showToast } from "../ui/toast.js";
import { kindOfQuestion, Outline } from "./outline.js";
import { PartInputs } from "./part-inputs.js";
import { questionInputs, repetitionText } from "./question-inputs.js";

/** @typedef {import("./outline.js").Field} Field */
/** @typedef {"fields" | "questions"} Section */

const TYPES = ["text", "markdown", "chat", "audio", "image"];
const MAX_PARTS = 50;

/** Edits a form's fields and questions. Each is one line, which unfolds into its settings. */
export class FormEditor {
  element = element("div", { class: "stack loose" });
  outline = new Outline({ fields: [], questions: [] });
  /** @type {Field[] | null} the columns that fields can show, or null if there is no table */
  columns = null;
  /** @type {Set<object>} The parts that answers depend on. Others can still be added. */
  locked = new Set();
  /** @type {(question: string) => void} Leads to where the labels of a locked question are changed. */
  onEditLabels = () => {};
  #onChange;
  #heading;
  /** @type {Map<object, HTMLDetailsElement>} */
  #entries = new Map();

  /**
   * @param {() => void} onChange called after each of the user's changes
   * @param {string} heading the tag of the two headings
   */
  constructor(onChange, heading = "h2") {
    this.#onChange = onChange;
    this.#heading = heading;
    this.element.addEventListener("input", (/** @type {any} */ { target }) => this.#edited(target));
  }

  /** @param {Outline} outline */
  show(outline) {
    this.outline = outline;
    this.element.replaceChildren(this.#section("fields"), this.#section("questions"));
    if (this.locked.size > 0) this.element.prepend(element("p", { class: "notice" }, t("builder.locked")));
  }

  /** @param {object} part a field or a question that is shown */
  unfold(part) {
    this.#entries.get(part)?.setAttribute("open", "");
  }

  /** @param {{kind: string}} answers its new kind, with labels or a scale */
  replaceFirstQuestion(answers) {
    Object.assign(this.outline.questions[0], { match: undefined, tolerance: undefined, scale_ends: undefined }, answers);
    this.outline.mend();
    this.show(this.outline);
    this.#onChange();
  }

  /**
   * The name of the input that shows the server's error about a path.
   *
   * @param {string} [path]
   */
  inputFor(path) {
    const [part] = path?.match(/^form\.\w+\.\d+/) ?? [];
    if (!path || !part) return path;
    const names = [...this.element.querySelectorAll(".input:enabled")].map(({ name }) => name);
    return names.find((name) => `${name}.`.startsWith(`${path}.`) || path.startsWith(`${name}.`)) ?? `${part}.title`;
  }

  /** @param {Section} section */
  #section(section) {
    const parts = this.outline[section];
    const add = { class: "button", type: "button", name: `add-${section}`, on: { click: () => this.#add(section) } };
    const mayAdd = parts.length < MAX_PARTS;
    const list = [
      section === "questions" && this.outline.revealingTexts.map((text) => this.#revealWarning(text)),
      element("div", { class: "form-parts" }, parts.map((part) => this.#entry(section, part))),
      mayAdd && element("p", {}, element("button", add, t(`builder.add.${section}`))),
    ];
    const content = section === "fields" && this.columns ? this.#columnChoice(this.columns, list) : list;
    return tightStack(element(this.#heading, {}, t(`builder.${section}`)), content);
  }

  /** @param {any} question */
  #revealWarning(question) {
    const remedy = t(this.locked.has(question) ? "builder.reveals.retire" : "builder.reveals.change");
    return element("p", { class: "notice warn" }, t("builder.reveals", { name: titleOf(question) }), " ", remedy);
  }

  /** @type {(all: Field[], settings: unknown) => HTMLElement[]} a checkbox for each column, above the fields' settings */
  #columnChoice(all, settings) {
    const { fields } = this.outline;
    const boxes = all.map((column, index) => {
      const field = fields.find(({ name }) => name === column.name);
      const box = checkbox(`show.${index}.column`, element("bdi", {}, column.name), Boolean(field));
      box.control.disabled = field ? fields.length === 1 || this.outline.isJudged(field) : fields.length === MAX_PARTS;
      box.addEventListener("input", () => (field ? this.outline.remove(field) : fields.push({ ...column })));
      return box;
    });
    const fold = folded(t("builder.field-details"), settings);
    fold.open = Boolean(this.element.querySelector(".cards + [open]")) || fields.some(({ name }) => !name);
    return [element("div", { class: "cards", role: "group", "aria-label": t("builder.fields") }, boxes), fold];
  }

  /** @type {(section: Section, part: any) => HTMLDetailsElement} */
  #entry(section, part) {
    const path = `form.${section}.${this.outline[section].indexOf(part)}`;
    const inputs = new PartInputs(part, path, this.locked.has(part));
    const settings =
      section === "fields"
        ? this.#fieldInputs(part, inputs)
        : questionInputs(part, this.outline, inputs, this.locked.has(part) ? () => this.onEditLabels(part.name) : null);
    const growth = section === "questions" && this.locked.size > 0 && this.#growthInput(part, path);
    const actions = !this.locked.has(part) && this.#actions(section, part, path);
    const [before, isOnly] = [this.#entries.get(part), section === "questions" && this.outline.questions.length === 1];
    const entry = element(
      "details",
      { open: Boolean(before?.open) || isOnly || !part.name || part.labels?.length === 0 },
      summary(section, part),
      stack(settings, growth, actions),
    );
    entry.classList.toggle("only", isOnly);
    if (before?.querySelector("[open]")) entry.querySelector("details").open = true;
    this.#entries.set(part, entry);
    return entry;
  }

  /**
   * A question that has answers can be retired. For a new one, the lead says what becomes of the answered tasks.
   *
   * @param {any} question
   * @param {string} path
   */
  #growthInput(question, path) {
    const inputs = new PartInputs(question, path, false);
    const retire = this.locked.has(question) && inputs.toggle("retired", t("builder.retire"));
    const choices = ["blank", "ask"].map((value) => [value, t(`builder.earlier.${value}`)]);
    const options = { value: question.earlier_tasks ?? "blank", hint: t("builder.earlier-hint") };
    const isAdded = !retire || Boolean(question.earlier_tasks);
    return [isAdded && inputs.choice("earlier_tasks", t("builder.earlier"), choices, options), retire];
  }

  /** @type {(field: Field, inputs: PartInputs) => HTMLElement[]} */
  #fieldInputs(field, inputs) {
    const set = (/** @type {string} */ name) => {
      // Taking another field's column swaps the two.
      const other = this.outline.fields.find((each) => each.name === name);
      if (name && other) other.name = field.name;
      field.name = name;
    };
    const names = this.columns?.map(({ name }) => [name, name]);
    const column = names
      ? inputs.choice("name", t("builder.column"), [["", t("import.choose")], ...names], { required: true, set })
      : inputs.text("name", t("builder.column"), { required: true, maxlength: 64 });
    return [
      inputs.text("title", t("builder.heading"), { maxlength: 300, disabled: false }),
      columns(column, inputs.choice("type", t("builder.type"), TYPES.map((type) => [type, t(`builder.type.${type}`)]))),
      inputs.toggle("list", t("builder.is-list")),
    ];
  }

  /** @type {(section: Section, part: any, path: string) => HTMLElement} */
  #actions(section, part, path) {
    /** @type {any[]} */
    const parts = this.outline[section];
    const index = parts.indexOf(part);
    /** @type {(name: string, isPossible: boolean, click: () => void) => HTMLElement | false} */
    const button = (name, isPossible, click) => {
      const style = name === "remove" ? "button quiet danger push" : "button quiet";
      return isPossible && actionButton(style, t(`builder.action.${name}`), click, { name: `${path}.${name}` });
    };
    const move = (/** @type {string} */ name, /** @type {number} */ upper) => {
      const [first, second] = [parts[upper], parts[upper + 1]];
      // A question stays below those that it depends on.
      const isBound = [second?.each, second?.on].includes(first) || second?.when?.has(first);
      return button(name, Boolean(first && second) && !isBound, () => {
        parts.splice(upper, 2, second, first);
        this.#changed(part, `form.${section}.${parts.indexOf(part)}.${name}`);
      });
    };
    const mayRemove = parts.length > 1 && !this.outline.isJudged(part);
    const remove = button("remove", mayRemove, () => this.#remove(section, part));
    return flexRow(move("up", index - 1), move("down", index), remove);
  }

  /** @param {Section} section */
  #add(section) {
    const { outline } = this;
    const unused = this.columns?.find(({ name }) => !outline.parts.some((part) => part.name === name));
    const field = { name: this.columns ? "" : outline.freeName("text"), type: "text", ...unused };
    const question = { name: outline.freeName("question"), kind: "classification", options: [], when: new Map() };
    /** @type {any} */
    const part = section === "fields" ? field : question;
    outline.unnamed.add(question);
    for (const entry of this.#entries.values()) entry.open = false;
    if (section === "fields") outline.fields.push(field);
    else outline.addQuestion(question);
    this.#changed(part, `form.${section}.${outline[section].length - 1}.title`);
  }

  /** @type {(section: Section, part: any) => void} */
  #remove(section, part) {
    const { outline } = this;
    const restore = outline.remove(part);
    this.#changed(part, `add-${section}`);
    const undo = async () => {
      restore();
      this.show(outline);
      this.#onChange();
    };
    showToast(t("builder.removed", { name: titleOf(part) }), { undo });
  }

  /** @param {HTMLInputElement} input */
  #edited(input) {
    const edited = this.outline.parts.find((part) => this.#entries.get(part)?.contains(input)) ?? {};
    if (input.matches("select, [type='checkbox']")) return this.#changed(edited, input.name);
    // The input that is typed in stays. Other questions may quote it.
    const section = this.outline.questions.includes(edited) ? "questions" : "fields";
    this.#entries.get(edited)?.firstElementChild?.replaceWith(summary(section, edited));
    for (const question of this.outline.questions.filter((each) => each !== edited)) {
      this.#entries.get(question)?.replaceWith(this.#entry("questions", question));
    }
    this.#onChange();
  }

  /**
   * @param {object} part the one that has changed
   * @param {string} focused the name of the control that gets the focus, or its start
   */
  #changed(part, focused) {
    this.outline.mend();
    this.outline.alignComparedTypes(part, this.locked);
    this.show(this.outline);
    const entry = this.#entries.get(part);
    entry?.setAttribute("open", "");
    (this.element.querySelector(`[name^="${focused}"]`) ?? entry?.firstElementChild)?.focus();
    this.#onChange();
  }
}

/** @type {(section: Section, part: any) => HTMLElement} */
function summary(section, part) {
  const facts = [
    section === "fields" ? t(`builder.type.${part.type}`) : kindOfQuestion(part).name,
    part.match === "none" && t("builder.comment"),
    part.list && t("builder.list"),
    section === "fields" && part.title && part.name && t("builder.from-column", { name: part.name }),
    part.each && repetitionText(part),
    part.when?.size > 0 && t("builder.conditional"),
    part.optional && t("builder.optional"),
    part.retired && t("builder.retired"),
  ];
  const note = element("span", { class: "hint" }, facts.filter(Boolean).join(" · "));
  return element("summary", {}, element("bdi", {}, titleOf(part)), " ", note);
}
