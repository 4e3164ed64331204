import { byId, element } from "../dom.js";
import { Notice } from "./notice.js";

/** @typedef {{load: () => Promise<boolean | void>}} View */

/**
 * A rarely used part of a page: a `details.folded-section` that is filled when it is first opened. The address names it
 * while it is open, so a link or a reload opens it and scrolls there.
 */
export class FoldedSection {
  #fold;
  #build;
  #notice;
  /** @type {Promise<void> | null} */
  #building = null;
  /** @type {View | void} */
  #view = undefined;

  /**
   * @param {string} id
   * @param {(notice: Notice) => Promise<View | void>} build fills the section, and may return what keeps it up to date
   */
  constructor(id, build) {
    const area = element("div", { class: "notice-area" });
    this.#fold = /** @type {HTMLDetailsElement} */ (byId(id));
    this.#fold.lastElementChild?.prepend(area);
    this.#fold.lastElementChild?.classList.add("waiting");
    this.#fold.hidden = false;
    this.#notice = new Notice(area);
    this.#build = build;
    this.#fold.addEventListener("toggle", () => this.#toggled());
    addEventListener("hashchange", () => this.#followAddress());
    this.#followAddress();
  }

  /** Reloads the section if it is open. */
  async load() {
    return this.#fold.open && this.#view?.load();
  }

  /** Opens the section and moves the focus there. */
  async open() {
    this.#fold.querySelector("summary")?.focus({ preventScroll: true });
    await this.#reveal();
  }

  get #isInAddress() {
    return location.hash === `#${this.#fold.id}`;
  }

  #followAddress() {
    if (this.#isInAddress) this.#reveal();
  }

  async #reveal() {
    this.#fold.open = true;
    await this.#buildOnce();
    this.#fold.scrollIntoView();
  }

  #toggled() {
    const { open, id } = this.#fold;
    if (open !== this.#isInAddress) history.replaceState(null, "", location.pathname + location.search + (open ? `#${id}` : ""));
    if (!open) return;
    if (this.#view) this.#notice.loading(() => this.load());
    else this.#buildOnce();
  }

  #buildOnce() {
    return (this.#building ??= this.#build(this.#notice).then(
      (view) => {
        this.#view = view;
        this.#fold.lastElementChild?.classList.remove("waiting");
      },
      (error) => this.#notice.showError(error, () => location.reload()),
    ));
  }
}
