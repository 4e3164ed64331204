import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindKey, keyHint } from "../keys/keys.js";
import { said } from "../ui/said.js";

/** The passages before and after a text task. It is folded at first, and stays as the user leaves it. */
export class TextContext {
  #api;
  #details;
  #passages = element("dl");
  #task = null;

  /** @param {HTMLDetailsElement} details an empty element, which is hidden while the task has no such passages */
  constructor(api, details) {
    this.#api = api;
    this.#details = details;
    details.classList.add("text-context");
    details.append(element("summary", {}, t("player.text-context"), " ", keyHint("context")), this.#passages);
    details.hidden = true;
    bindKey("context", () => details.toggleAttribute("open"), { within: details, when: () => !details.hidden });
  }

  /** Whether the task was cut from a longer text. */
  get isPassage() {
    return !this.#details.hidden;
  }

  /** @param {{id: number, audio: string | null, language?: string} | null} task */
  async show(task) {
    this.#task = task;
    this.#passages.replaceChildren();
    // The task can be done without its context, so it is no error if that is out of reach.
    const context = task && !task.audio ? await this.#api.get(`/tasks/${task.id}/context`).catch(() => null) : null;
    if (this.#task !== task) return;
    const passage = (neighbour, name) =>
      neighbour ? [element("dt", {}, name), said(neighbour.text.trim(), { language: task.language, tag: "dd" })] : [];
    this.#passages.replaceChildren(
      ...passage(context?.before, t("player.text-before")),
      ...passage(context?.after, t("player.text-after")),
    );
    this.#details.hidden = this.#passages.childElementCount === 0;
  }
}
