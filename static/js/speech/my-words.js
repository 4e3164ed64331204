import { element, flexRow, tightStack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { lines } from "../settings/controls.js";
import { openSpellingDialog } from "../tasks/spelling-dialog.js";
import { Notice } from "../ui/notice.js";
import { busyButton } from "../ui/row-action.js";
import { said } from "../ui/said.js";
import { paragraph } from "./parts.js";

/** Edits the project's glossary. */
export class MyWords {
  #api;
  #path;
  #list = element("ul", { class: "my-words" });
  #notice = new Notice();
  #input = element("input", {
    class: "input small",
    dir: "auto",
    autocomplete: "off",
    placeholder: t("speech.words.new"),
    "aria-label": t("speech.words.new"),
  });
  /** @type {Promise<unknown>} changes are saved one after another, so that quick typing loses none */
  #saving;

  /** @param {import("./state.js").Page} page */
  constructor(page) {
    this.#api = page.api;
    this.#path = `${page.path}/transcription-aids`;
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.save();
    };
    const add = element("button", { class: "button small" }, t("speech.words.add"));
    const form = element("form", { class: "row", on: { submit } }, this.#input, add);
    const replace = busyButton("button small quiet", t("spelling.title"), () => openSpellingDialog(page));
    const purpose = paragraph(t("speech.words.text"));
    this.element = tightStack(purpose, this.#list, flexRow(form, replace), this.#notice.element);
    this.#saving = this.#notice.loading(async () => this.#show(await this.#api.get(this.#path)));
  }

  /** @param {string[]} added */
  add(added) {
    return added.length > 0 ? this.#change((terms) => [...new Set([...terms, ...added])]) : this.#saving;
  }

  /** Adds the term that is typed, if any, and waits for all changes. */
  async save() {
    const typed = this.#input.value;
    this.#input.value = "";
    if (!(await this.#notice.loading(() => this.add(lines(typed))))) this.#input.value ||= typed;
  }

  /** @param {(terms: string[]) => string[]} edit */
  #change(edit) {
    const change = this.#saving.then(async () => {
      const { body, etag } = await this.#api.getWithETag(this.#path);
      this.#show(await this.#api.put(this.#path, { ...body, glossary: edit(body.glossary) }, etag));
    });
    this.#saving = Promise.allSettled([change]);
    return change;
  }

  /** @param {{glossary: string[]}} aids */
  #show({ glossary }) {
    this.#list.replaceChildren(...glossary.map((term) => {
      const remove = () => {
        this.#input.focus();
        return this.#change((terms) => terms.filter((other) => other !== term));
      };
      const label = { "aria-label": t("speech.remove-named", { name: term }) };
      return element("li", {}, said(term), busyButton("button icon small quiet", "×", remove, label));
    }));
  }
}
