import { element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { Form } from "../ui/form.js";
import { rowAction } from "../ui/row-action.js";
import { showToast } from "../ui/toast.js";
import { FormDraft } from "../ui/unsaved.js";

/** The controls that add, move and remove a version's tags. Hidden from users who may not. */
export class VersionTags {
  element;
  #api;
  #path;
  #name;
  #reload;
  #form;
  #draft;
  #input;
  #others = [];
  #list = element("ul", { "aria-label": t("tags.title") });

  constructor({ api, path, may }, name, reload) {
    this.#api = api;
    this.#path = path;
    this.#name = name;
    this.#reload = reload;
    const id = `tag-${name}`;
    const attributes = { id, name: "tag", required: true, maxlength: 64, autocapitalize: "off", dir: "ltr" };
    this.#input = element("input", { class: "input", ...attributes });
    const label = element("label", { for: id }, t("tags.tag"));
    const form = element(
      "form",
      { class: "stack tight", novalidate: true, autocomplete: "off" },
      element("div", { class: "field" }, label, this.#input, element("p", { class: "hint" }, t("tags.hint", { name }))),
      element("div", { class: "row" }, element("button", { class: "button" }, t("tags.add"))),
    );
    this.#form = new Form(form, { submit: () => this.#submit() });
    this.#draft = new FormDraft(form, id);
    const summary = element("summary", {}, t("tags.title"));
    this.element = element("details", { hidden: !may("curate") }, summary, form, this.#list);
  }

  show(version, others) {
    this.#others = others;
    this.#list.hidden = version.tags.length === 0;
    renderIfChanged(this.#list, version.tags, (tags) => tags.map((tag) => this.#item(tag)));
  }

  #item(tag) {
    const remove = rowAction(t("tags.remove"), t("tags.remove-named", { tag }), () => this.#remove(tag));
    return element("li", { class: "row" }, element("span", { class: "tag" }, tag), remove);
  }

  async #submit() {
    // The submit button is disabled by now, and a dialog could not return the focus to it.
    this.#input.focus();
    const tag = this.#form.text("tag");
    const tagged = this.#others.find((version) => version.tags.includes(tag));
    if (tagged) {
      const consequence = t("tags.move-text", { name: this.#name, previous: tagged.name });
      if (!(await confirmed(t("tags.move-title", { tag }), [consequence], t("tags.move")))) return;
    }
    await this.#add(tag, tagged !== undefined);
    this.#form.clear();
    this.#draft.markSaved();
  }

  async #add(tag, move) {
    await this.#api.post(`${this.#path}/versions/${this.#name}/tags`, { tag, move });
    await this.#reload();
  }

  async #remove(tag) {
    await this.#api.delete(`${this.#path}/tags/${encodeURIComponent(tag)}`);
    showToast(t("tags.removed", { tag, name: this.#name }), { undo: () => this.#add(tag, false) });
    await this.#reload();
    this.#input.focus();
  }
}
