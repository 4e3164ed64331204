import { element, toolButton } from "../dom.js";
import { t } from "../i18n/messages.js";
import { ACTIONS } from "../keys/actions.js";
import { bindKey, keyHint } from "../keys/keys.js";
import { onPreferencesChange } from "../keys/preferences.js";
import { snippets } from "./snippets.js";

/** Buttons and keys that insert the project's tags and the person's snippets. */
export class TagBar {
  element = element("div", { class: "tag-bar", role: "group", "aria-label": t("answers.tags") });
  #root;
  #onInsert;
  #tags = [];
  #shown = "";
  #unbinders = [];

  /** @param {(text: string) => void} onInsert */
  constructor(root, onInsert) {
    this.#root = root;
    this.#onInsert = onInsert;
    onPreferencesChange(() => this.#render());
    this.#render();
  }

  showTags(tags) {
    this.#tags = tags;
    this.#render();
  }

  #render() {
    const entries = [
      ...this.#tags.map((text, index) => ({ action: `tag-${index + 1}`, text })),
      ...snippets().map((text, index) => ({ action: `snippet-${index + 1}`, text })),
    ];
    if (JSON.stringify(entries) === this.#shown) return;
    this.#shown = JSON.stringify(entries);
    for (const unbind of this.#unbinders) unbind();
    this.#unbinders = entries
      .filter(({ action }) => action in ACTIONS)
      .map(({ action, text }) => {
        const name = t("answers.insert", { text });
        return bindKey(action, () => this.#onInsert(text), { within: this.#root, name });
      });
    this.element.hidden = entries.length === 0;
    this.element.replaceChildren(...entries.map((entry) => this.#button(entry)));
  }

  #button({ action, text }) {
    const content = [element("bdi", { class: "said" }, text), action in ACTIONS && keyHint(action)];
    return toolButton("button quiet small", content, () => this.#onInsert(text));
  }
}
