/** The longest text, in characters, that gets each size. Longer ones are "long". */
const SIZES = { short: 160, medium: 500 };
/** Pixels for the buttons that follow an answer's controls. */
const ROOM_BELOW = 104;
/** Shares of the window's height: what the texts always get, and what they get beside a long list of labels. */
const MIN_SHARE = 0.25;
const SHARE_WITH_LONG_LIST = 0.45;

/** Sets a task's texts in a size that suits their length, and lets them scroll so that the choices stay in view. */
export class TextFit {
  #root;
  #texts;
  /** @type {number | undefined} */
  #task;

  /**
   * @param {HTMLElement} root holds the texts and the controls
   * @param {HTMLElement[]} texts
   */
  constructor(root, texts) {
    this.#root = root;
    this.#texts = texts;
    addEventListener("resize", () => this.#fit());
    document.fonts.addEventListener("loadingdone", () => this.#fit());
    root.addEventListener("keydown", (event) => this.#turnPage(event));
  }

  /**
   * Call this once the texts are in their elements.
   *
   * @param {number} task its id; the same task keeps its scroll position
   */
  show(task) {
    const length = this.#texts.reduce((sum, text) => sum + (text.textContent ?? "").length, 0);
    this.#root.dataset.length = Object.entries(SIZES).find(([, max]) => length <= max)?.[0] ?? "long";
    if (task !== this.#task) for (const text of this.#texts) text.scrollTop = 0;
    this.#task = task;
    // By then the page has arranged its other parts, and nothing is painted yet.
    requestAnimationFrame(() => this.#fit());
  }

  #fit() {
    const texts = this.#texts.filter((text) => text.offsetHeight > 0);
    const positions = texts.map((text) => text.scrollTop);
    for (const text of texts) limit(text, null);
    const heights = new Map(texts.map((text) => [text, text.offsetHeight]));
    const height = (/** @type {HTMLElement} */ text) => heights.get(text) ?? 0;
    let room = this.#room(texts.reduce((sum, text) => sum + height(text), 0));
    // A short text leaves the rest of its share to a longer one.
    [...texts].sort((a, b) => height(a) - height(b)).forEach((text, index) => {
      const share = room / (texts.length - index);
      if (height(text) > share + 1) limit(text, share);
      room -= Math.min(height(text), share);
    });
    texts.forEach((text, index) => (text.scrollTop = positions[index]));
  }

  /** @param {number} needed the height of the whole texts */
  #room(needed) {
    if (this.#root.querySelector(".label-list.long")) return SHARE_WITH_LONG_LIST * innerHeight;
    const scrolled = this.#root.closest("dialog")?.scrollTop ?? scrollY;
    const excess = this.#root.getBoundingClientRect().bottom + scrolled + ROOM_BELOW - innerHeight;
    return Math.max(needed - excess, MIN_SHARE * innerHeight);
  }

  /**
   * The focus is usually on a choice, where these keys would scroll the page instead.
   *
   * @param {KeyboardEvent} event
   */
  #turnPage(event) {
    if (!/^Page(Up|Down)$/.test(event.key) || event.ctrlKey) return;
    const step = event.key === "PageDown" ? 1 : -1;
    const text =
      step > 0
        ? this.#texts.find(({ scrollTop, scrollHeight, clientHeight }) => scrollHeight - clientHeight - scrollTop > 1)
        : this.#texts.filter(({ scrollTop }) => scrollTop > 0).pop();
    if (!text) return;
    event.preventDefault();
    text.scrollBy(0, step * 0.85 * text.clientHeight);
  }
}

/**
 * @param {HTMLElement} text
 * @param {number | null} height in pixels, or null for all that it needs
 */
function limit(text, height) {
  text.classList.toggle("scrolls", height !== null);
  text.style.maxHeight = height === null ? "" : `${Math.floor(height)}px`;
  // A text that is marked by keys has a role, and always takes the focus.
  if (text.hasAttribute("role")) return;
  if (height === null) text.removeAttribute("tabindex");
  else text.tabIndex = 0;
}
