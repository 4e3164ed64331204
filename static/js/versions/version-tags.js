import { confirmed } from "../ui/confirm.js";
import { element, renderIfChanged } from "../dom.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";

/** A version's tags, with controls to add, move and remove them. */
export class VersionTags {
  element;
  #api;
  #path;
  #name;
  #mayEdit;
  #reload;
  #form;
  #notice;
  #others = [];
  #list = element("ul", { class: "row tags", "aria-label": "Tags" });
  #summary = element("summary", {}, "Add a tag");

  constructor(api, path, name, mayEdit, reload) {
    this.#api = api;
    this.#path = path;
    this.#name = name;
    this.#mayEdit = mayEdit;
    this.#reload = reload;
    const id = `tag-${name}`;
    const form = element(
      "form",
      { class: "stack tight", novalidate: true, autocomplete: "off" },
      element(
        "div",
        { class: "field" },
        element("label", { for: id }, "Tag"),
        element("input", { class: "input", id, name: "tag", required: true, maxlength: 64, autocapitalize: "off" }),
        element("p", { class: "hint" }, `Another name for ${name} in commands and the API, such as production.`),
      ),
      element("div", { class: "row" }, element("button", { class: "button small" }, "Add tag")),
    );
    const notice = element("div", { class: "notice-area" });
    const editor = mayEdit && element("details", {}, this.#summary, form);
    this.#form = new Form(form, { submit: () => this.#add(form.elements.tag) });
    this.#notice = new Notice(notice);
    this.element = element("div", { class: "stack tight" }, this.#list, notice, editor);
  }

  show(version, others) {
    this.#others = others;
    this.#list.hidden = version.tags.length === 0;
    renderIfChanged(this.#list, version.tags, (tags) => tags.map((tag) => this.#item(tag)));
  }

  #item(tag) {
    const properties = { type: "button", "aria-label": `Remove tag ${tag}`, on: { click: () => this.#remove(tag) } };
    return element("li", { class: "badge" }, tag, this.#mayEdit && element("button", properties, "×"));
  }

  async #add(input) {
    // The submit button is disabled by now, and a dialog could not return the focus to it.
    input.focus();
    const tag = this.#form.text("tag");
    const tagged = this.#others.find((version) => version.tags.includes(tag));
    if (tagged) {
      const consequence = `Anything that uses this tag will get ${this.#name} instead of ${tagged.name}.`;
      if (!(await confirmed(`Move the tag ${tag}?`, [consequence], "Move tag"))) return;
    }
    await this.#api.post(`${this.#path}/versions/${this.#name}/tags`, { tag, move: tagged !== undefined });
    this.#form.clear();
    await this.#reload();
  }

  async #remove(tag) {
    this.#notice.clear();
    const consequence = `Anything that uses this tag will no longer find ${this.#name}.`;
    if (!(await confirmed(`Remove the tag ${tag}?`, [consequence], "Remove tag"))) return;
    try {
      await this.#api.delete(`${this.#path}/tags/${encodeURIComponent(tag)}`);
      await this.#reload();
      this.#summary.focus();
    } catch (error) {
      this.#notice.show("bad", error.message);
    }
  }
}
