import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { numberedLink } from "../tasks/task-numbers.js";

const SHOWS_WHO = "quorum.review.shows-names";

/**
 * @typedef {object} Heading
 * @property {string} title one sentence that says what is asked
 * @property {string} [sequel] another, in a lighter voice
 * @property {{id: number, number?: number}} [task] is linked to
 * @property {unknown} [facts] a few words after the link
 * @property {boolean} [offersWho] whether there are people whom "Show who" can reveal
 */

/** The line above a task that is being reviewed. People are hidden until asked for, so that they sway nobody. */
export class TaskHeading {
  #title;
  #dotsKey = element("p", { class: "caption dots-key" }, t("votes.dots-key"));
  #origin = element("p", { class: "caption", id: "origin" });
  /** @type {HTMLInputElement} */
  #who = element("input", { type: "checkbox", id: "show-who" });
  #whoLabel = element("label", { class: "check" }, this.#who, t("screen.show-who"));
  element = element("div", { class: "task-head", hidden: true });
  #project;

  /**
   * @param {{id: number}} project
   * @param {"h1" | "h3"} tag
   * @param {() => void} onToggle called when "Show who" is switched
   */
  constructor(project, tag, onToggle) {
    this.#title = element(tag, { class: "task-title", id: "question", "aria-live": "polite" });
    this.#project = project;
    this.#who.addEventListener("change", () => {
      if (this.#who.checked) localStorage.setItem(SHOWS_WHO, "");
      else localStorage.removeItem(SHOWS_WHO);
      onToggle();
    });
  }

  get showsWho() {
    return !this.element.hidden && !this.#whoLabel.hidden && this.#who.checked;
  }

  /** @param {Heading} [heading] none hides the line */
  show(heading) {
    this.element.hidden = !heading;
    if (!heading) return;
    const { title, sequel, task, facts, offersWho = false } = heading;
    this.element.replaceChildren(this.#title, this.#dotsKey, this.#origin, this.#whoLabel);
    this.say(title, sequel);
    const link = task && numberedLink(this.#project, task);
    this.#origin.replaceChildren(element("span", {}, link, link && facts ? " · " : null, facts));
    this.#whoLabel.hidden = !offersWho;
    this.#who.checked = localStorage.getItem(SHOWS_WHO) !== null;
  }

  /** @type {(title: string, sequel?: string) => void} changes only the sentences */
  say(title, sequel = "") {
    if (this.#title.textContent === `${title} ${sequel}`) return;
    this.#title.replaceChildren(title, " ", element("span", {}, sequel));
  }
}
