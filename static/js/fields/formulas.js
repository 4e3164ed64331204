// TeX in Markdown. A formula is replaced by a number while the server renders the text, which would eat its
// backslashes. KaTeX then draws it with its own HTML and fonts, and adds MathML for screen readers. Browsers' own
// MathML would show another formula: Chromium drops line breaks, letter styles, boxes and cancellations.

import { element } from "../dom.js";
import { loadVendored } from "./vendor.js";

const MAX_FORMULAS = 500;
const CODE_OR_ADDRESS = /```[^]*?(?:```|$)|`[^`\n]*`|https?:\S+|\\[$\\]/;
const DELIMITED = /\$\$(?!\$)(?:\\[^]|[^$\\]|\$(?!\$)){1,2000}\$\$|\\\[[^]{1,2000}?\\\]|\\\([^]{1,2000}?\\\)/;
const ENVIRONMENT = /\\begin\{(?<name>[a-zA-Z]+\*?)\}[^]{1,2000}?\\end\{\k<name>\}/;
/**
 * Pandoc's rule, which leaves prices alone: one paragraph, no space inside the dollars, and no digit after them.
 * GSM8K has calculations there, as in `$<<2*3=6>>6`.
 */
const IN_DOLLARS = /(?<!\w)\$(?!\s)(?:\\.|[^$\n`\\]|\n(?![ \t\r>]*\n)){1,500}(?<!\s)\$(?!\w|<<)/;
/** Models often put spaces inside the dollars. A backslash shows that these are no prices. */
const IN_SPACED_DOLLARS = /(?<!\w)\$ [^$\n`\\]{0,500}\\.(?:\\.|[^$\n`\\]){0,500} \$(?!\w)/;
/** In `2*3*4`, Markdown would take the asterisks for emphasis. */
const TIMES = /(?<=[\w)])\*{1,2}(?=[\w(])/;
const FORMULA = [DELIMITED, ENVIRONMENT, IN_DOLLARS, IN_SPACED_DOLLARS, TIMES].map(({ source }) => source).join("|");
const PATTERN = new RegExp(`${CODE_OR_ADDRESS.source}|(${FORMULA})`, "g");
/** Words between dollars, without any sign of mathematics. */
const PROSE = /^\$(?=.*\s)(?=.*\p{L}{2})[\p{L}\d\s.,;$]+$/su;
const PLACEHOLDER = /\uE000(\d+)\uE001/;
/** Macros can expand without end. */
const DEFINES_MACRO = /\\([egx]?def|(future)?let|(re)?newcommand|providecommand)(?![a-z])/;
/** In TeX, a percent sign would hide the rest of its line. */
const HAS_COMMENT = /(?<!\\)(\\\\)*%/;

/** @param {string} source */
export function withoutFormulas(source) {
  /** @type {string[]} */
  const formulas = [];
  const text = PLACEHOLDER.test(source) ? source : source.replace(PATTERN, (match, formula, _name, start) =>
    formula && !PROSE.test(formula) && formulas.length < MAX_FORMULAS
      ? `\uE000${formulas.push(withoutQuoteMarks(formula, source, start)) - 1}\uE001`
      : match);
  return { text, formulas };
}

/**
 * In a block quote, each further line of a formula starts with marks that would be drawn as greater-than signs.
 *
 * @type {(formula: string, source: string, start: number) => string}
 */
function withoutQuoteMarks(formula, source, start) {
  const line = source.slice(source.lastIndexOf("\n", start) + 1, start);
  const depth = (/^[ \t>]{0,100}/.exec(line)?.[0] ?? "").split(">").length - 1;
  return depth === 0 ? formula : formula.replace(new RegExp(`\\n(?:[ \\t]*>){1,${depth}}`, "g"), "\n");
}

/**
 * Puts the formulas back. One that cannot be rendered stays as it was written.
 *
 * @type {(container: HTMLElement, source: string) => void}
 */
export function showFormulas(container, source) {
  const { formulas } = withoutFormulas(source);
  if (formulas.length === 0) return;
  for (const parent of [container, ...container.querySelectorAll("*")]) {
    const restore = parent.closest("code") ? String : rendered;
    for (const node of [...parent.childNodes].filter((child) => child instanceof Text)) {
      const parts = String(node.nodeValue).split(PLACEHOLDER);
      node.replaceWith(...parts.map((part, index) => (index % 2 === 0 ? part : restore(formulas[Number(part)] ?? part))));
    }
  }
}

/** @param {string} formula with its delimiters */
function rendered(formula) {
  if (formula.startsWith("*")) return formula;
  const edge = formula.startsWith("\\begin") ? 0 : /^\$[^$]/.test(formula) ? 1 : 2;
  const tex = formula.slice(edge, formula.length - edge);
  const options = { displayMode: /^(\$\$|\\\[|\\begin)/.test(formula), strict: false, maxSize: 20 };
  // A displayed formula scrolls where it is too wide, also by keyboard.
  const place = element("span", { class: "formula", dir: "ltr", tabindex: options.displayMode && 0 }, formula);
  if (DEFINES_MACRO.test(formula) || HAS_COMMENT.test(formula)) return place;
  Promise.all(["katex.js", "katex.css"].map(loadVendored))
    .then(() => place.replaceChildren(draw(tex, options)))
    .catch(() => (place.textContent = formula));
  return place;
}

/**
 * KaTeX gives a few nodes, such as the arrow of `\vec`, a style attribute, which the content security policy blocks.
 * Those styles are set through the CSS object model instead.
 *
 * @type {(tex: string, options: object) => HTMLElement}
 */
function draw(tex, options) {
  const tree = /** @type {any} */ (window).katex.__renderToDomTree(tex, options);
  for (const pending = [tree]; pending.length > 0; ) {
    const { attributes, children = [] } = pending.pop();
    pending.push(...children);
    if (!attributes?.style) continue;
    attributes["data-style"] = attributes.style;
    delete attributes.style;
  }
  const drawn = tree.toNode();
  for (const node of drawn.querySelectorAll("[data-style]")) node.style.cssText = node.dataset.style;
  return drawn;
}
