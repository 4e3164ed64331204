import { element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { field } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { rowAction } from "../ui/row-action.js";
import { showToast } from "../ui/toast.js";

/** The controls that add, move and remove a version's tags. Hidden from users who may not. */
export class VersionTags {
  element;
  #page;
  #name;
  #reload;
  #form;
  #input;
  #others = [];
  #list = element("ul", { "aria-label": t("tags.title") });

  constructor(page, name, reload) {
    const { may } = page;
    this.#page = page;
    this.#name = name;
    this.#reload = reload;
    const id = `tag-${name}`;
    const attributes = { id, name: "tag", required: true, maxlength: 64, autocapitalize: "off", dir: "ltr" };
    this.#input = element("input", attributes);
    const content = [field(t("tags.tag"), this.#input, element("p", { class: "hint" }, t("tags.hint", { name })))];
    this.#form = buildForm(content, { action: t("tags.add"), draftName: id, submit: () => this.#submit() });
    const summary = element("summary", {}, t("tags.title"));
    this.element = element("details", { hidden: !may("curate") }, summary, this.#form.element, this.#list);
  }

  show(version, others) {
    this.#others = others;
    this.#list.hidden = version.tags.length === 0;
    renderIfChanged(this.#list, version.tags, (tags) => tags.map((tag) => this.#item(tag)));
  }

  #item(tag) {
    const remove = rowAction(t("tags.remove"), t("tags.remove-named", { tag }), () => this.#remove(tag));
    return element("li", { class: "row" }, element("span", { class: "badge" }, tag), remove);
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
    // The page shows the tag before the reload ends. By then, closing the dialog must not ask about unsaved input.
    this.#form.clear();
    this.#form.draft.markSaved();
    await this.#reload();
  }

  #add(tag, move) {
    return this.#page.api.post(`${this.#page.path}/versions/${this.#name}/tags`, { tag, move });
  }

  async #remove(tag) {
    await this.#page.api.delete(`${this.#page.path}/tags/${encodeURIComponent(tag)}`);
    showToast(t("tags.removed", { tag, name: this.#name }), { undo: () => this.#add(tag, false).then(this.#reload) });
    await this.#reload();
    this.#input.focus();
  }
}
