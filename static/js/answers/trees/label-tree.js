import { searchKey } from "../words.js";

/**
 * @typedef {object} TreeNode
 * @property {string} path its label, or "" for the root
 * @property {string} name the last level of that
 * @property {string} key its path for the search
 * @property {TreeNode} [parent]
 * @property {TreeNode[]} children
 */

/**
 * Whether a label is that node or lies below it.
 *
 * @type {(label: string, node: string) => boolean}
 */
export function isWithin(label, node) {
  return label === node || label.startsWith(`${node}/`);
}

/** Labels such as "Fluency/Grammar", with their ancestors. */
export class LabelTree {
  /** @type {WeakMap<string[], LabelTree>} */
  static #known = new WeakMap();

  /**
   * A question about each span has many inputs, which share one tree.
   *
   * @param {string[]} labels
   */
  static of(labels) {
    const tree = this.#known.get(labels) ?? new LabelTree(labels);
    this.#known.set(labels, tree);
    return tree;
  }

  /** @type {TreeNode} */
  root = { path: "", name: "", key: "", children: [] };
  /** @type {Map<string, TreeNode>} by path */
  nodes = new Map();

  /** @param {string[]} labels */
  constructor(labels) {
    for (const label of labels) this.#add(label);
  }

  /**
   * The nodes whose paths have every word. Those whose own name fits best come first.
   *
   * @param {string} query
   */
  search(query) {
    /** @type {string[]} */
    const words = searchKey(query).split(/[\s/]+/).filter(Boolean);
    const [whole, last] = [words.join(" "), words.at(-1) ?? ""];
    const found = [...this.nodes.values()].filter(({ key }) => words.every((word) => key.includes(word)));
    const ranked = found.map((node) => {
      const name = node.key.slice(node.key.lastIndexOf("/") + 1);
      const isExact = name === whole || node.key.replaceAll("/", " ") === whole;
      return { node, rank: [isExact, name.startsWith(last), name.includes(last), true].indexOf(true) };
    });
    return ranked.sort((a, b) => a.rank - b.rank).map(({ node }) => node);
  }

  /** @type {(path: string) => TreeNode} */
  #add(path) {
    const known = this.nodes.get(path);
    if (known) return known;
    const cut = path.lastIndexOf("/");
    const parent = cut < 0 ? this.root : this.#add(path.slice(0, cut));
    const node = { path, name: path.slice(cut + 1), key: searchKey(path), parent, children: [] };
    parent.children.push(node);
    this.nodes.set(path, node);
    return node;
  }
}
