import { element, uniqueID } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { MOVE_ON_KEY, PARENT_KEY, ROW_STEPS } from "../../keys/actions.js";
import { isComposing, keyOf } from "../../keys/key-names.js";
import { isKeyFor } from "../../keys/keymap.js";
import { chip } from "../chosen-labels.js";
import { byCodePoint, LabelSetAnswer } from "../label-set-answer.js";
import { digitBadge, labelText, question } from "../option.js";
import { isWithin, LabelTree } from "./label-tree.js";

/**
 * @typedef {import("./label-tree.js").TreeNode} TreeNode
 * @typedef {{node: TreeNode, text: string, code?: string, opens?: boolean}} Row
 */

const MAX_MATCHES = 50;

/** The input for a label in a tree. It shows one branch at a time, or what a search finds in all of them. */
export class TreeAnswer {
  parts;
  missingMessage = t("answers.missing.label");
  #tree;
  #descriptions;
  #options;
  #takesSeveral;
  #needsLeaves;
  /** Names that start with a digit need those keys for the search. */
  #hasDigits;
  #list = element("div", { class: "tree-rows", role: "listbox", id: uniqueID("tree"), tabindex: -1 });
  #search = element("input", {
    class: "input", type: "search", role: "combobox", autocomplete: "off", dir: "auto", "aria-controls": this.#list.id,
    placeholder: t("answers.find-label"), "aria-label": t("answers.find-label"),
  });
  #back = element("button", { class: "button quiet small tree-back", type: "button" });
  #status = element("p", { class: "note muted", role: "status" });
  #chips = element("div", { class: "chips", role: "group", "aria-label": t("answers.chosen"), "aria-live": "polite" });
  #branch;
  /** @type {Row[]} */
  #rows = [];
  /** The row that Enter takes, or -1. */
  #current = -1;
  /** @type {string[]} the root's path stands for "None fits" */
  #chosen = [];

  /**
   * @param {any} project
   * @param {{root: HTMLFieldSetElement, onChange: () => void, onChosen: () => void}} options
   */
  constructor(project, options) {
    this.#tree = LabelTree.of(project.labels);
    this.#branch = this.#tree.root;
    this.#descriptions = new Map(Object.entries(project.label_descriptions));
    this.#options = options;
    this.#takesSeveral = project.kind === "multilabel";
    this.#needsLeaves = Boolean(project.leaves);
    this.#hasDigits = ![...this.#tree.nodes.values()].some(({ name }) => /^\d/.test(name));
    this.#list.ariaLabel = project.question;
    this.#list.ariaMultiSelectable = this.#takesSeveral;
    this.#search.addEventListener("input", () => this.#draw());
    this.#search.addEventListener("click", () => this.#fold(false));
    this.#back.addEventListener("click", () => this.#open(this.#branch.parent));
    const on = {
      keydown: (/** @type {KeyboardEvent} */ event) => this.#pressKey(event),
      // After a tap, the focus would bring up a keyboard that covers the list.
      click: (/** @type {PointerEvent} */ { pointerType }) => pointerType === "touch" || this.focus(),
    };
    const controls = [element("div", { class: "tree-bar" }, this.#back, this.#search), this.#list, this.#status, this.#chips];
    this.parts = [question(project, "", element("div", { class: "label-tree dense", on }, controls))];
  }

  get value() {
    if (!this.#takesSeveral || this.#chosen.length === 0) return this.#chosen[0] ?? "";
    return JSON.stringify(this.#chosen.filter(Boolean).sort(byCodePoint));
  }

  /** @type {(task: unknown, value: string) => void} */
  show(task, value) {
    const labels = value && this.#takesSeveral ? LabelSetAnswer.labelsIn(value) : [value];
    this.#chosen = this.#takesSeveral && value === "[]" ? [""] : labels.filter((label) => this.#offers(label));
    this.#open();
    this.#fold(this.#isComplete);
  }

  focus() {
    this.#search.focus({ preventScroll: true });
  }

  /** @param {string} digit */
  press(digit) {
    if (!this.#hasDigits || this.#search.value !== "") return false;
    this.#take(this.#rows.find(({ code }) => code === digit));
    return true;
  }

  /** @param {string} label */
  #offers(label) {
    const node = this.#tree.nodes.get(label);
    return node !== undefined && !(this.#needsLeaves && node.children.length > 0);
  }

  /** A form with a tree for each span stays short if the answered ones are folded. */
  get #isComplete() {
    return !this.#takesSeveral && this.#chosen.length > 0;
  }

  /** @param {boolean} isFolded */
  #fold(isFolded) {
    this.#list.hidden = isFolded || this.#rows.length === 0;
    this.#search.ariaExpanded = !this.#list.hidden;
  }

  /** @param {KeyboardEvent} event */
  #pressKey(event) {
    if (event.target !== this.#search || isComposing(event)) return;
    const [key, count, isSearching] = [keyOf(event), this.#rows.length, this.#search.value !== ""];
    const [step, leaves] = [ROW_STEPS[key ?? ""], isKeyFor("leave", event)];
    if (step && count > 0) this.#point((Math.max(this.#current, step < 0 ? 0 : -1) + step + count) % count);
    else if (key === MOVE_ON_KEY && (isSearching || this.#current >= 0)) this.#take(this.#rows[this.#current]);
    else if (leaves && (isSearching || this.#current >= 0)) this.#open(this.#branch);
    else if ((leaves || key === PARENT_KEY) && !isSearching && this.#branch.parent) this.#open(this.#branch.parent);
    else return;
    event.preventDefault();
  }

  /** @param {Row} [row] */
  #take(row) {
    if (!row || this.#options.root.disabled) return;
    const { path } = row.node;
    if (row.opens) this.#open(row.node);
    else if (!this.#takesSeveral) {
      this.#commit([path], this.#tree.root);
      this.#options.onChosen();
    } else {
      // A label takes the place of its ancestors and descendants.
      const others = this.#chosen.filter((other) => path && other && !isWithin(other, path) && !isWithin(path, other));
      this.#commit(this.#chosen.includes(path) ? others : [...others, path], this.#branch);
    }
  }

  /** @type {(chosen: string[], branch: TreeNode) => void} */
  #commit(chosen, branch) {
    this.#chosen = chosen;
    this.#open(branch);
    this.#fold(this.#isComplete);
    this.#options.onChange();
  }

  #open(branch = this.#tree.root) {
    if (branch !== this.#branch) this.#list.scrollTop = 0;
    this.#branch = branch;
    this.#search.value = "";
    this.#draw();
  }

  /** @returns {Row[]} */
  #branchRows() {
    const branch = this.#branch;
    const rows = branch.children.map((node, index) => (
      { node, text: node.name, code: index < 9 ? String(index + 1) : "", opens: node.children.length > 0 }
    ));
    const text = branch.parent ? t("answers.tree.in-general", { label: branch.name }) : t("answers.none-fits");
    const isOffered = branch.parent ? this.#offers(branch.path) : this.#takesSeveral;
    return isOffered ? [...rows, { node: branch, text, code: "0" }] : rows;
  }

  #draw() {
    const found = this.#search.value.trim() === "" ? null : this.#tree.search(this.#search.value);
    const matches = found?.slice(0, MAX_MATCHES).map((node) => ({ node, text: node.path, opens: !this.#offers(node.path) }));
    this.#rows = matches ?? this.#branchRows();
    this.#list.replaceChildren(...this.#rows.map((row, index) => this.#rowElement(row, index)));
    this.#back.hidden = !this.#branch.parent;
    this.#back.replaceChildren(element("bdi", {}, this.#branch.name));
    this.#back.ariaLabel = t("answers.tree.leave", { label: this.#branch.name });
    const more = found && found.length > MAX_MATCHES ? t("answers.tree.more") : "";
    this.#status.textContent = found?.length === 0 ? t("answers.no-label-found") : more;
    this.#chips.replaceChildren(...this.#chosen.filter(Boolean).map((label) =>
      chip(label, () => this.#commit(this.#chosen.filter((other) => other !== label), this.#branch)),
    ));
    this.#point(found ? 0 : -1);
  }

  /** @type {(row: Row, index: number) => HTMLElement} */
  #rowElement(row, index) {
    const { node: { path }, text, code, opens } = row;
    const isChosen = this.#chosen.some((label) => (opens ? isWithin(label, path) : label === path));
    const properties = {
      class: `label-choice ${opens ? "branch" : ""}`, role: "option", id: `${this.#list.id}-row-${index}`,
      "aria-selected": String(isChosen), "aria-description": opens && t("answers.tree.opens"),
      on: { click: () => this.#take(row) },
    };
    const { content } = labelText({ text, description: this.#descriptions.get(path) });
    return element("div", properties, content, digitBadge(this.#hasDigits && code));
  }

  /** @param {number} index */
  #point(index) {
    const row = this.#list.children[index];
    this.#list.children[this.#current]?.classList.remove("current");
    this.#current = index;
    this.#fold(false);
    if (!row) return this.#search.removeAttribute("aria-activedescendant");
    this.#search.setAttribute("aria-activedescendant", row.id);
    row.classList.add("current");
    row.scrollIntoView({ block: "nearest" });
  }
}

/** The input for any number of labels in a tree. */
export class TreeSetAnswer extends TreeAnswer {
  static isJSON = true;
  static describe = LabelSetAnswer.describe;

  missingMessage = t("answers.missing.labels");
}
