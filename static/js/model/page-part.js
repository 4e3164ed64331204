import { byId, element } from "../dom.js";

/** A part of the Model page that stands open while the page is about it, and in a fold at the end otherwise. */
export class PagePart {
  #content;
  #place = document.createComment("");
  #remark = element("span", { class: "muted" });
  #body = element("div");
  #fold;

  /**
   * @param {string} id of the content. The fold's is `ID-fold`, and the folds stand in the order of their creation.
   * @param {string} title of the fold
   * @param {() => void} [onOpen]
   */
  constructor(id, title, onOpen) {
    this.#content = byId(id);
    this.#content.before(this.#place);
    const summary = element("summary", {}, element("h2", {}, title), " ", this.#remark);
    const on = { toggle: () => this.#fold.open && onOpen?.() };
    this.#fold = /** @type {HTMLDetailsElement} */ (element("details", { id: `${id}-fold`, hidden: true, on }, summary, this.#body));
    byId("compare").before(this.#fold);
  }

  /** Whether the reader has the content before them. */
  get isOpen() {
    return this.#fold.hidden || this.#fold.open;
  }

  /** @type {(isFolded: boolean, remark?: string) => void} */
  show(isFolded, remark = "") {
    this.#remark.textContent = remark;
    if (this.#fold.hidden !== isFolded) return;
    this.#fold.hidden = !isFolded;
    this.#fold.open = false;
    if (isFolded) this.#body.append(this.#content);
    else this.#place.after(this.#content);
  }
}
