import { element } from "../dom.js";
import { t, tNodes } from "../i18n/messages.js";
import { MOVE_ON_KEY, ROW_STEPS } from "../keys/actions.js";
import { isComposing } from "../keys/key-names.js";
import { isKeyFor } from "../keys/keymap.js";
import { groupLabels, MAX_CODED_LABELS } from "./label-codes.js";
import { digitBadge } from "./option.js";
import { searchKey } from "./words.js";

/** A project's labels, chosen by their digits or, in a long list, by a search. */
export class LabelList {
  element;
  /** Whether the list has a search field. */
  isLong;
  #search = element("input", {
    class: "input", type: "search", autocomplete: "off", dir: "auto",
    placeholder: t("answers.find-label"), "aria-label": t("answers.find-label"),
  });
  #status = element("p", { class: "muted", role: "status" });
  #groups;
  #items;
  #onChoose;
  /** The first of two digits, or "". */
  #firstDigit = "";
  /** The labels that the search finds, best first, and which of them Enter chooses. */
  #matches = [];
  #current = 0;

  /**
   * @param {string[]} labels
   * @param {object} options
   * @param {(item: {label: string, text: string, code: string | null, description?: string}) => Node} options.row
   * @param {(label: string) => void} options.onChoose called for digits and the search, but not for clicks
   * @param {Record<string, string>} [options.descriptions] by label
   * @param {boolean} [options.mayUseZero]
   */
  constructor(labels, { row, onChoose, descriptions = {}, mayUseZero = false }) {
    const described = new Map(Object.entries(descriptions));
    const nodeOf = (item) => row({ ...item, description: described.get(item.label) });
    this.#onChoose = onChoose;
    this.#groups = groupLabels(labels, mayUseZero).map((group) => {
      const items = group.items.map((item) => ({ ...item, key: searchKey(item.label), node: nodeOf(item) }));
      return { ...group, items, node: groupElement(group, items) };
    });
    this.#items = this.#groups.flatMap((group) => group.items);
    this.isLong = this.#items.some(({ code }) => code?.length !== 1);
    this.element = element(
      "div",
      { class: `label-list ${this.isLong ? "long dense" : "short"} ${this.hasDigits ? "" : "uncoded"}` },
      this.isLong && element("div", { class: "find-label" }, this.#search, this.#status),
      element("div", { class: "label-groups" }, this.#groups.map((group) => group.node)),
    );
    this.#search.addEventListener("input", () => this.#find());
    this.element.addEventListener("keydown", (event) => this.pressKey(event));
    this.#render();
  }

  get hasDigits() {
    return this.#items.length <= MAX_CODED_LABELS;
  }

  /** Whether the next digit continues something, and so is not free for another use. */
  get awaitsDigit() {
    return this.#firstDigit !== "" || this.#search.value !== "";
  }

  /** Ends the search, and forgets a first digit. */
  reset() {
    if (!this.awaitsDigit) return;
    this.#search.value = "";
    this.#find();
  }

  focus() {
    this.#search.focus({ preventScroll: true });
  }

  /** Takes a digit. Returns false if it is to be typed. */
  press(digit) {
    if (!this.hasDigits || this.#continuesSearch(digit)) return false;
    const item = this.#items.find(({ code }) => code === this.#firstDigit + digit);
    if (item) this.#choose(item);
    else {
      const startsGroup = this.#firstDigit === "" && this.#groups.some((group) => group.digit === digit);
      this.#firstDigit = startsGroup ? digit : "";
      this.#render();
    }
    return true;
  }

  /** Handles the keys of the search. A letter starts it, wherever in the list the focus is. */
  pressKey(event) {
    if (!this.isLong || isComposing(event) || event.ctrlKey || event.altKey || event.metaKey) return;
    const step = ROW_STEPS[event.key];
    const count = this.#matches.length;
    if (isKeyFor("leave", event) && this.awaitsDigit) this.reset();
    else if (event.key === MOVE_ON_KEY && this.#search.value.trim() !== "") {
      if (count > 0) this.#choose(this.#matches[this.#current]);
    } else if (step && count > 0) {
      this.#current = (this.#current + step + count) % count;
      this.#render();
    } else {
      if (/^\p{L}$/u.test(event.key) && !event.code.startsWith("Digit")) this.focus();
      return;
    }
    event.preventDefault();
  }

  /** Whether the digit belongs to the name that is being typed, as in "Vitamin B12". */
  #continuesSearch(digit) {
    const query = searchKey(this.#search.value).trimStart();
    const isTyping = document.activeElement === this.#search && query !== "" && this.#firstDigit === "";
    return isTyping && this.#items.some(({ key }) => key.includes(query + digit));
  }

  #choose({ label }) {
    this.reset();
    this.#onChoose(label);
  }

  #find() {
    const query = searchKey(this.#search.value).trim();
    const found = query === "" ? [] : this.#items.filter(({ key }) => key.includes(query));
    this.#matches = found.sort((a, b) => rank(a, query) - rank(b, query));
    this.#current = 0;
    this.#firstDigit = "";
    this.#render();
  }

  #render() {
    const isSearching = this.#search.value.trim() !== "";
    const matches = new Set(this.#matches);
    const current = this.#matches[this.#current];
    for (const item of this.#items) {
      item.node.classList.toggle("match", matches.has(item));
      item.node.classList.toggle("faded", isSearching && !matches.has(item));
      item.node.classList.toggle("current", item === current);
    }
    for (const { node, digit } of this.#groups) {
      node.classList.toggle("faded", this.#firstDigit !== "" && digit !== this.#firstDigit);
    }
    current?.node.scrollIntoView({ block: "nearest" });
    this.#status.replaceChildren(...this.#hint(isSearching, current));
  }

  #hint(isSearching, current) {
    if (current) return [t("answers.enter-chooses", { label: current.label })];
    if (isSearching) return [t("answers.no-label-found")];
    if (this.#firstDigit !== "") return [t("answers.second-digit", { digit: this.#firstDigit })];
    const [{ code, text } = {}] = this.#items;
    if (!code) return [];
    const digits = element("span", { class: "nowrap" }, [...code].map((digit) => element("kbd", {}, digit)));
    return [element("span", { class: "digits-hint" }, tNodes("answers.digits-hint", { digits, label: text }))];
  }
}

/** A label that equals the query comes first, then one that starts with it. */
function rank({ key, text }, query) {
  const name = searchKey(text);
  if (key === query || name === query) return 0;
  return name.startsWith(query) ? 1 : 2;
}

function groupElement({ name, digit }, items) {
  return element(
    "div",
    { class: "label-group", role: name && "group", "aria-label": name },
    name && element("p", { class: "group-name", "aria-hidden": "true" }, element("bdi", {}, name), digitBadge(digit)),
    items.map((item) => item.node),
  );
}
