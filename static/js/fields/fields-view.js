import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { ChatView } from "./chats/chat-view.js";
import { outline } from "./chats/outline.js";
import { fileView, showText } from "./contents.js";
import { FieldLoader } from "./field-loader.js";
import {
  comparedFields, fieldTitle, fieldValues, formAsShown, holdsFiles, itemOrder, itemTitle, sideOrder, textOf,
} from "./values.js";

/** @typedef {import("./values.js").Field} Field */

/** Before an import, a cell only names its file. */
const FILE_URL = /^(\/api\/v1\/tasks\/|blob:)/;
/** Whether Markdown is shown as it was written. It carries over from task to task. */
let showsSource = false;

/** The fields of one task. What is compared stands side by side. A main recording is left to the page's player. */
export class FieldsView {
  element = element("div", { class: "task-fields" });
  /** @type {HTMLElement | null} the outline of the task's runs, for the screen to place */
  outline = null;
  #form;
  #taskID;
  #values;
  #loader;
  /** @type {Map<string, HTMLElement>} */
  #places = new Map();
  /** @type {Map<HTMLElement, string>} */
  #markdown = new Map();
  /** @type {Map<string, ChatView>} by field */
  #chats = new Map();

  /**
   * @param {any} api
   * @param {import("./values.js").Form} form
   * @param {any} task
   */
  constructor(api, form, task) {
    this.#form = formAsShown(form, task);
    this.#taskID = task.id;
    this.#values = fieldValues(form, task);
    this.#loader = new FieldLoader(api, form, task);
    const sides = sideOrder(this.#form).flatMap((name) => form.fields.filter((field) => field.name === name));
    const firstSide = form.fields.find((field) => sides.includes(field));
    for (const field of form.fields) {
      const isPlayed = field === form.fields[0] && task.chunk.duration > 0;
      const isEmpty = (this.#values.get(field.name) ?? "").length === 0;
      if (field === firstSide) this.element.append(this.#sideBySide(sides.map((side) => this.#field(side))));
      else if (!sides.includes(field) && !isPlayed && !isEmpty) this.element.append(this.#field(field));
    }
    // Compared runs need the whole width.
    const entries = sides.length > 0 ? [] : [...this.#chats.values()].flatMap((chat) => chat.entries);
    if (entries.length > 0) this.outline = outline(entries);
    if (this.#markdown.size === 0) return;
    this.element.append(this.#sourceSwitch());
    this.#showMarkdown();
    if ([...this.#markdown.values()].every((text) => this.#loader.html(text))) return;
    this.#loader.renderMarkdown().then(() => this.#showMarkdown());
  }

  /**
   * Where the questions about a field go, or those about one of its items or turns.
   *
   * @param {string} name
   * @param {number} [index]
   */
  place(name, index) {
    return this.#places.get(JSON.stringify([name, index]));
  }

  /**
   * A chat's tool call.
   *
   * @param {string} name
   * @param {number} position among the chat's calls
   */
  call(name, position) {
    return this.#chats.get(name)?.calls[position];
  }

  /**
   * Marks the field or item that the person is at. Without one, removes the mark.
   *
   * @param {[string, number?]} [place]
   */
  point(place) {
    this.element.querySelector(".pointed")?.classList.remove("pointed");
    if (place) this.place(...place)?.parentElement?.classList.add("pointed");
  }

  /** @type {(url: string, title: string) => HTMLElement | null} */
  thumbnail(url, title) {
    return FILE_URL.test(url) ? fileView(false, title, () => this.#loader.file(url)) : null;
  }

  /** @param {Field} field */
  #field(field) {
    const { name } = field;
    const [value, title] = [this.#values.get(name), fieldTitle(this.#form, name)];
    if (!field.list) return this.#part("task-field", title, this.#content(field, value, title), [name, null]);
    const values = [value].flat();
    const items = itemOrder(this.#form, name, values.length).map((index) => {
      const own = itemTitle(this.#form, name, index);
      return this.#part("task-item", own, this.#content(field, values[index], `${title} ${own}`), [name, index]);
    });
    const isCompared = comparedFields(this.#form).includes(name);
    const list = isCompared ? this.#sideBySide(items) : element("div", { class: "task-items" }, items);
    return this.#part("task-field", title, list);
  }

  /** @param {HTMLElement[]} sides */
  #sideBySide(sides) {
    return element("div", { class: "task-items sides" }, sides);
  }

  /**
   * @param {string} className
   * @param {string} title
   * @param {unknown} content
   * @param {[string, number | null]} [place]
   */
  #part(className, title, content, place) {
    const questions = element("div", { class: "own-questions" });
    if (place) this.#places.set(JSON.stringify(place), questions);
    const field = place?.[1] === null && place[0];
    const heading = element("p", { class: "field-title", "data-field": field }, element("bdi", {}, title));
    return element("div", { class: className }, heading, element("div", { class: "field-content" }, content), questions);
  }

  /**
   * @param {Field} field
   * @param {any} value
   * @param {string} title
   */
  #content(field, value, title) {
    if (field.type === "chat" && Array.isArray(value)) return this.#chat(field, value);
    const isFile = holdsFiles(field) && FILE_URL.test(value);
    if (!isFile) return this.#text(value, field.type === "markdown");
    return fileView(field.type === "audio", title, () => this.#loader.file(value));
  }

  /**
   * @param {Field} field
   * @param {any[]} turns
   */
  #chat(field, turns) {
    const { name, list } = field;
    const chat = new ChatView(turns, { form: this.#form, field, task: this.#taskID }, {
      markdown: (text) => this.#text(text, true),
      turn: (title, content, index) => this.#part("task-turn", title, content, list ? undefined : [name, index]),
    });
    if (!list) this.#chats.set(name, chat);
    return chat.parts;
  }

  /**
   * @param {unknown} value
   * @param {boolean} isMarkdown
   */
  #text(value, isMarkdown) {
    const text = textOf(value);
    if (text === "") return null;
    const container = said("", { tag: "div" });
    if (isMarkdown) this.#markdown.set(container, text);
    else showText(container, text);
    return container;
  }

  #showMarkdown() {
    for (const [container, text] of this.#markdown) showText(container, text, showsSource ? "" : this.#loader.html(text));
  }

  #sourceSwitch() {
    const click = () => {
      showsSource = !showsSource;
      button.textContent = label();
      this.#showMarkdown();
    };
    const label = () => t(showsSource ? "fields.show-formatted" : "fields.show-source");
    const button = actionButton("button quiet small", label(), click);
    return button;
  }
}
